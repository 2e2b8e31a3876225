/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What people type who come from Proxmox, virsh or systemd, and what vmtwin suggests for it. No
 * word leads to a dangerous command.
 */
#ifndef VMTWIN_COMMANDS_SYNONYMS_H
#define VMTWIN_COMMANDS_SYNONYMS_H

#include "base/command.h"

static const struct vt_synonym command_synonyms[] = {
    {"list ls ps top vms show info stat state dominfo domstate pending nodes", "status"},
    {"logs journal history events tasks", "log"},
    {"boot up poweron enable autostart", "start"},
    {"poweroff kill halt down off disable", "stop"},
    {"reboot reset", "restart"},
    {"vnc spice viewer display domdisplay vncdisplay vncproxy", "screen"},
    {"console terminal serial", "screen --serial"},
    {"migrate relocate failover switchover", "move"},
    {"config configure setmem setmaxmem setvcpus change-media", "set"},
    {"install virt-install define", "new"},
    {"copy cp virt-clone template", "clone"},
    {"virt-xml attach-device attach-interface", "edit"},
    {"attach-disk", "add-disk"},
    {"domrename mv", "rename"},
    {"resize blockresize", "grow-disk"},
    {"snap snapshot-create snapshot-create-as", "snapshot"},
    {"snapshots listsnapshot snapshot-list delsnapshot snapshot-delete rollback snapshot-revert",
     "snapshot --list"},
    {"vzdump dump", "backup"},
    {"backups qmrestore", "backup --list"},
    {"maintenance drain evacuate", "standby"},
    {"upgrade", "update"},
    {"version", "--version"},
    {"rm del remove undefine detach-disk unlink", NULL},
    {},
};

#endif
