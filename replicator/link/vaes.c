// SPDX-License-Identifier: GPL-2.0-or-later
#include "link/vaes.h"

#ifdef VT_IPSEC_MB

#include <intel-ipsec-mb.h>
#include <stdlib.h>
#include <string.h>

#define NEEDED                                                                \
	(IMB_FEATURE_AVX512_SKX | IMB_FEATURE_VAES | IMB_FEATURE_VPCLMULQDQ | \
	 IMB_FEATURE_SELF_TEST_PASS)

struct tl_vaes {
	_Alignas(64) struct gcm_key_data key; /* the header says so only if LINUX is defined */
	struct gcm_context_data record;	      /* secret too, so it is wiped with the key */
};

/* The library's functions for this processor; kept until the process ends. */
static IMB_MGR *library;

/* NULL on a processor without these instructions: GnuTLS encrypts there. */
static IMB_MGR *open_library(void)
{
	IMB_MGR *m = __builtin_cpu_supports("vpclmulqdq") ? alloc_mb_mgr(0) : NULL;
	if (!m)
		return NULL;
	init_mb_mgr_auto(m, NULL);
	if (imb_get_errno(m) == 0 && (m->features & NEEDED) == NEEDED)
		return m;
	free_mb_mgr(m);
	return NULL;
}

/*
 * A call that the library refuses does nothing: the plaintext would be sent, and the next call
 * would work on a key or a record that was never set up.
 */
static bool was_done(void)
{
	return imb_get_errno(library) == 0;
}

struct tl_vaes *tl_vaes_new(const uint8_t key[TL_VAES_KEY])
{
	static bool tried;
	if (!tried)
		library = open_library();
	tried = true;
	struct tl_vaes *v = library ? aligned_alloc(_Alignof(struct tl_vaes), sizeof *v) : NULL;
	if (!v)
		return NULL;
	IMB_AES128_GCM_PRE(library, key, &v->key);
	if (was_done())
		return v;
	tl_vaes_free(v);
	return NULL;
}

void tl_vaes_free(struct tl_vaes *v)
{
	if (v)
		explicit_bzero(v, sizeof *v);
	free(v);
}

bool tl_vaes_seal(struct tl_vaes *v, const uint8_t nonce[TL_NONCE], uint8_t *record,
		  const uint8_t *data, size_t length, uint8_t last)
{
	uint8_t *body = record + TL_HEAD;
	IMB_AES128_GCM_INIT(library, &v->key, &v->record, nonce, record, TL_HEAD);
	if (!was_done())
		return false;
	IMB_AES128_GCM_ENC_UPDATE(library, &v->key, &v->record, body, data, length);
	if (!was_done())
		return false;
	IMB_AES128_GCM_ENC_UPDATE(library, &v->key, &v->record, body + length, &last, 1);
	if (!was_done())
		return false;
	IMB_AES128_GCM_ENC_FINALIZE(library, &v->key, &v->record, body + length + 1, TL_TAG);
	return was_done();
}

bool tl_vaes_open(struct tl_vaes *v, const uint8_t nonce[TL_NONCE], const uint8_t *record,
		  size_t length, uint8_t *to)
{
	const uint8_t *body = record + TL_HEAD;
	uint8_t tag[TL_TAG] = {0};
	IMB_AES128_GCM_DEC(library, &v->key, &v->record, to, body, length, nonce, record, TL_HEAD,
			   tag, TL_TAG);
	return was_done() && gnutls_memcmp(tag, body + length, TL_TAG) == 0; /* in constant time */
}

#else /* built without the library */

struct tl_vaes *tl_vaes_new(const uint8_t key[TL_VAES_KEY])
{
	(void)key;
	return NULL;
}

void tl_vaes_free(struct tl_vaes *v)
{
	(void)v;
}

bool tl_vaes_seal(struct tl_vaes *v, const uint8_t nonce[TL_NONCE], uint8_t *record,
		  const uint8_t *data, size_t length, uint8_t last)
{
	(void)v, (void)nonce, (void)record, (void)data, (void)length, (void)last;
	return false;
}

bool tl_vaes_open(struct tl_vaes *v, const uint8_t nonce[TL_NONCE], const uint8_t *record,
		  size_t length, uint8_t *to)
{
	(void)v, (void)nonce, (void)record, (void)length, (void)to;
	return false;
}

#endif
