/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets g_autoptr() release libxml2's documents and libvirt's handles. Releasing a handle clears
 * libvirt's last error, so read that error before the handle's block ends.
 */
#ifndef VMTWIN_VM_FILES_AUTO_H
#define VMTWIN_VM_FILES_AUTO_H

#include <glib.h>
#include <libvirt/libvirt.h>
#include <libxml/tree.h>

G_DEFINE_AUTOPTR_CLEANUP_FUNC(xmlDoc, xmlFreeDoc);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(xmlBuffer, xmlBufferFree);

G_DEFINE_AUTOPTR_CLEANUP_FUNC(virConnect, virConnectClose);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(virDomain, virDomainFree);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(virDomainCheckpoint, virDomainCheckpointFree);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(virDomainSnapshot, virDomainSnapshotFree);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(virNetwork, virNetworkFree);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(virSecret, virSecretFree);

#endif
