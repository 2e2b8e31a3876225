// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Chooses the TLS algorithms of the link. The system's priorities cannot be used as they are: they
 * lack pre-shared keys, and may prefer a suite with SHA-384, while GnuTLS binds such keys to
 * SHA-256. A list of our own would override the system's policy. So the link offers the algorithms
 * that are in both.
 */
#include "protocol/link/policy.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#define PRIORITY_MAX 256
/* The key has 256 bits of its own and is used with a fresh (EC)DHE exchange each time. */
#define ALWAYS "NONE:+ECDHE-PSK:+DHE-PSK:+AEAD:+SHA256:+SIGN-ALL:+COMP-NULL"
#define CHOICES_MAX 4

/* At least one algorithm of each kind is needed. The best one comes first. */
static const struct kind {
	int (*allowed)(gnutls_priority_t, const unsigned **);
	struct choice {
		unsigned id;
		const char *word;
	} choice[CHOICES_MAX];
} kinds[] = {
    {gnutls_priority_protocol_list, {{GNUTLS_TLS1_3, "VERS-TLS1.3"}}},
    {gnutls_priority_cipher_list,
     {{GNUTLS_CIPHER_AES_128_GCM, "AES-128-GCM"},
      {GNUTLS_CIPHER_CHACHA20_POLY1305, "CHACHA20-POLY1305"}}},
    {gnutls_priority_group_list,
     {{GNUTLS_GROUP_X25519, "GROUP-X25519"},
      {GNUTLS_GROUP_SECP256R1, "GROUP-SECP256R1"},
      {GNUTLS_GROUP_SECP384R1, "GROUP-SECP384R1"}}},
};

/* Appends the allowed algorithms of this kind to `out`. Returns false if there is none. */
static bool add_allowed(gnutls_priority_t policy, const struct kind *kind, char out[PRIORITY_MAX])
{
	const unsigned *allowed = NULL;
	int count = kind->allowed(policy, &allowed);
	size_t before = strlen(out), len = before;
	for (const struct choice *c = kind->choice; c->word; c++) {
		int i = 0;
		while (i < count && allowed[i] != c->id)
			i++;
		if (i < count)
			len += (size_t)snprintf(out + len, PRIORITY_MAX - len, ":+%s", c->word);
	}
	return len > before;
}

int tls_policy_apply(gnutls_session_t session)
{
	char priority[PRIORITY_MAX] = ALWAYS;
	gnutls_priority_t policy;
	/* Fedora and its relatives have a policy of that name. Others change GnuTLS's default. */
	int rc = gnutls_priority_init(&policy, "@SYSTEM", NULL);
	if (rc != 0)
		rc = gnutls_priority_init(&policy, NULL, NULL);
	if (rc != 0)
		return rc == GNUTLS_E_MEMORY_ERROR ? -ENOMEM : -ENOTSUP;
	bool all_kinds_allowed = true;
	for (size_t i = 0; all_kinds_allowed && i < sizeof kinds / sizeof kinds[0]; i++)
		all_kinds_allowed = add_allowed(policy, &kinds[i], priority);
	gnutls_priority_deinit(policy);
	if (!all_kinds_allowed)
		return -ENOTSUP;
	rc = gnutls_priority_set_direct(session, priority, NULL);
	if (rc != 0)
		return rc == GNUTLS_E_MEMORY_ERROR ? -ENOMEM : -ENOTSUP;
	return 0;
}
