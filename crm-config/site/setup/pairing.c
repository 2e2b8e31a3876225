// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * How pcs on each host gets its login to the other one. hacluster's password gives root's power to
 * whoever reaches pcsd, so it is set only for that moment, and then locked. For a new pair it is a
 * code that one host makes and shows, or what a script gives. Hosts that share the cluster's key
 * derive it from that, and a host that replaces a lost one fetches the key over ssh.
 */
#include <crypt.h>
#include <glib.h>
#include <gnutls/crypto.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "crm-config/site/setup/setup.h"
#include "protocol/link/link.h"

#define ACCOUNT "hacluster"
#define CODE_LETTERS 16 /* 80 bits */
#define CODE_GROUP 4

/* ---- a new pair ------------------------------------------------------------------------------ */

static int make_code(struct setup *s)
{
	static const char letters[] = "23456789abcdefghijkmnpqrstuvwxyz"; /* none like another */
	uint8_t random[CODE_LETTERS];
	char *at = s->password;
	if (gnutls_rnd(GNUTLS_RND_KEY, random, sizeof random) < 0)
		return setup_fail(s, "GnuTLS gives no random numbers");
	for (int i = 0; i < CODE_LETTERS; i++) {
		if (i > 0 && i % CODE_GROUP == 0)
			*at++ = '-';
		*at++ = letters[random[i] % strlen(letters)];
	}
	*at = '\0';
	s->has_made_code = true;
	return 0;
}

static int ask_for_code(struct setup *s)
{
	printf("If you have not done so yet, run this on %s now. It ends with a code.\n", s->peer);
	setup_print_command(s);
	for (;;) {
		g_autofree char *code = (char *)setup_ask("Code that %s shows:", s->peer);
		if (!code)
			return setup_fail(s, "no code was given; run vmtwin setup on %s first",
					  s->peer);
		g_strlcpy(s->password, code, sizeof s->password);
		if (setup_inspect_peer(s) < 0)
			return -EINVAL;
		if (s->there != SETUP_UNKNOWN)
			return 0;
		printf("%s does not accept that. Each run of vmtwin setup there makes a new "
		       "code.\n",
		       s->peer);
	}
}

/* ---- beside a living host -------------------------------------------------------------------- */

#define PRINT_CONF "cat " VT_COROSYNC_CONF
static const char peers_conf[] = SETUP_SCRATCH "/peer.conf";

static int judge_peers_conf(struct setup *s)
{
	if (vt_read_file(peers_conf, s->peer_corosync, sizeof s->peer_corosync, &s->fail) < 0)
		return -EINVAL;
	return setup_judge_peer(s, s->peer_corosync[0]);
}

static int ask_whether_it_joins(struct setup *s)
{
	if (!setup_agrees(VT_WORD("Does %s have the cluster already, and this host replaces a lost "
				  "one?",
				  s->peer)))
		return 0;
	setup_ask_for_peers_account(s);
	if (setup_ssh(s, s->peer, PRINT_CONF " || true", NULL, peers_conf) < 0 ||
	    judge_peers_conf(s) < 0)
		return -EINVAL;
	if (s->there != SETUP_PAIR)
		return setup_fail(s, "%s has no cluster of these two hosts; answer n to make one",
				  s->peer);
	return 0;
}

/* Sets s->there to SETUP_PAIR if so. A script that joins has an ssh key for the living host. */
static int find_living_host(struct setup *s)
{
	if (isatty(STDIN_FILENO) && !(s->options.yes && s->options.password_file))
		return ask_whether_it_joins(s);
	if (!setup_ssh_unasked(s, s->peer, PRINT_CONF, peers_conf))
		return 0;
	return judge_peers_conf(s);
}

/* ---- the password ---------------------------------------------------------------------------- */

int setup_derive_password(struct setup *s, const char *authkey)
{
	uint8_t key[32];
	if (link_derive_key(key, authkey, (const uint8_t *)"vmtwin hacluster", &s->fail) < 0)
		return -EINVAL;
	g_autofree char *text = g_base64_encode(key, sizeof key);
	g_strlcpy(s->password, text, sizeof s->password);
	return 0;
}

static int find_first_password(struct setup *s)
{
	const char *file = s->options.password_file, *option = "--password-file FILE";
	if (file &&
	    (setup_secret(s, file, option, ACCOUNT, s->password) < 0 || setup_inspect_peer(s) < 0))
		return -EINVAL;
	if (s->there == SETUP_UNKNOWN && find_living_host(s) < 0)
		return -EINVAL;
	if (file || setup_joins(s))
		return 0;
	if (!isatty(STDIN_FILENO))
		return setup_fail(s,
				  "the hosts of a new pair need a common password; run this on a "
				  "terminal, or give %s",
				  option);
	if (s->options.dry_run)
		return 0;
	if (s->me == 0)
		return ask_for_code(s);
	return make_code(s);
}

int setup_find_password(struct setup *s)
{
	if (s->authorised || setup_exists(SETUP_JOINING))
		return 0;
	bool has_key = s->here == SETUP_PAIR || setup_exists(VT_AUTHKEY);
	/* pcs may have been killed when it had given out the keys, and no corosync.conf yet. */
	if (has_key && (setup_derive_password(s, VT_AUTHKEY) < 0 || setup_inspect_peer(s) < 0))
		return -EINVAL;
	if (s->here == SETUP_PAIR || s->there != SETUP_UNKNOWN)
		return 0;
	return find_first_password(s);
}

/* chpasswd gets a hash, because PAM would need more capabilities than an errand has. */
static int put_hash(struct setup *s, const char *hash)
{
	return setup_run(s, VT_WORD(ACCOUNT ":%s\n", hash),
			 ARGV("/usr/sbin/chpasswd", "--encrypted"));
}

int setup_set_password(struct setup *s)
{
	const char *salt = crypt_gensalt(NULL, 0, NULL, 0);
	const char *hash = salt ? crypt(s->password, salt) : NULL;
	if (!hash || hash[0] == '*')
		return setup_fail(s, "cannot hash a password: %s", strerror(errno));
	return put_hash(s, hash);
}

int setup_answer_open(struct setup *s)
{
	if (setup_derive_password(s, VT_AUTHKEY) < 0)
		return -EINVAL;
	return setup_set_password(s);
}

int setup_answer_lock(struct setup *s)
{
	return put_hash(s, "!");
}

int setup_lock_passwords(struct setup *s)
{
	if (setup_answer_lock(s) < 0)
		return -EIO;
	if (setup_errand(s, "setup-lock") != 0)
		return setup_fail(s, ACCOUNT " keeps its password on %s: %s", s->peer, s->output);
	return 0;
}
