# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A host gets a larger disk for its images, and a symbolic link in the old place leads there. The messages name the link, and the bind
# mount that they recommend works.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
images=${vm_dir%/*}

host=$(vm_host)
second=$(other "$host")
need "$second is in standby" on "$host" timeout 120 vmtwin standby "$second"
need "its images move" on "$second" bash -ec 'cp -a "$1" /srv/images; mv "$1" "$1.old"; ln -s /srv/images "$1"; sync -f /srv' - "$images"
check "check names the link" says fail "$images is a symbolic link" on "$second" timeout 120 vmtwin check vm1
check "so does unstandby" says 1 "$images is a symbolic link.*bind-mount /srv/images" on "$host" timeout 120 vmtwin unstandby "$second"
need "a bind mount replaces it" on "$second" bash -ec 'rm "$1"; mkdir "$1"; mount --bind /srv/images "$1"' - "$images"
need "unstandby needs no cleanup" on "$host" timeout 120 vmtwin unstandby "$second"
need "the VM moves there" on "$host" timeout 120 vmtwin move vm1
check "both hosts are green" becomes_green 30
check "it goes on" goes_on 10
