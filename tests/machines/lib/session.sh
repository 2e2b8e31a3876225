# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# All that a scenario can use: the lab's words, on these machines. To be sourced in a session's namespaces.

# shellcheck source=SCRIPTDIR/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"
export VMTWIN_LAB_DIR=$machines_base
# shellcheck source=SCRIPTDIR/../../lab/lib/test.sh
. "$machines_home/../lab/lib/test.sh"
# shellcheck source=SCRIPTDIR/../../lib/bmc.sh
. "$machines_home/../lib/bmc.sh"
# shellcheck source=SCRIPTDIR/../../lib/account.sh
. "$machines_home/../lib/account.sh"
for part in tree product next machine power typing measure vm topic setup site office page; do
	# shellcheck source=/dev/null
	. "$machines_home/lib/$part.sh"
done
lab() { echo "these are machines, not the lab: there is no 'lab $1'" >&2; return 1; }
