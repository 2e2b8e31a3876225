/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Secrets in the text of an errand. corosync's traffic need not be encrypted, and the group
 * haclient can read all messages. So they are encrypted with a key that is derived from the
 * cluster's.
 */
#ifndef VMTWIN_CLUSTER_ERRAND_SECRET_H
#define VMTWIN_CLUSTER_ERRAND_SECRET_H

/*
 * `authkey` is VT_AUTHKEY, except in tests. Both return a text that the caller frees with g_free(),
 * or NULL if the key cannot be read, or the text was not encrypted with it.
 */
char *errand_encrypt(const char *authkey, const char *plain);
char *errand_decrypt(const char *authkey, const char *encrypted);

#endif
