/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * AES-128-GCM by the library intel-ipsec-mb. It uses the vector instructions for AES (VAES) of
 * newer processors of Intel and AMD, which GnuTLS does not. For cipher.c, and for one thread.
 */
#ifndef VMTWIN_LINK_VAES_H
#define VMTWIN_LINK_VAES_H

#include "link/cipher.h"

#define TL_VAES_KEY 16

/* NULL: not with this build or this processor, or out of memory. */
struct tl_vaes *tl_vaes_new(const uint8_t key[TL_VAES_KEY]);
void tl_vaes_free(struct tl_vaes *v); /* NULL is fine */
/* As tl_cipher_seal and tl_cipher_open. False: it failed. */
bool tl_vaes_seal(struct tl_vaes *v, const uint8_t nonce[TL_NONCE], uint8_t *record,
		  const uint8_t *data, size_t length, uint8_t last);
bool tl_vaes_open(struct tl_vaes *v, const uint8_t nonce[TL_NONCE], const uint8_t *record,
		  size_t length, uint8_t *to);

#endif
