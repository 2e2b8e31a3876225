// SPDX-License-Identifier: GPL-2.0-or-later
/* Secrets in errands can be read only with the cluster's key, and only unchanged. */
#include "tests/unit/unit.h"

#include <glib.h>
#include <unistd.h>

#include "cluster/errand/secret.h"

static char *make_key(char filler)
{
	char *path = NULL;
	g_autofree char *bytes = g_strnfill(256, filler);
	int fd = g_file_open_tmp(NULL, &path, NULL);
	assert_int_equal(write(fd, bytes, 256), 256);
	close(fd);
	return path;
}

static void only_the_key_opens_it(void **)
{
	size_t length;
	g_autofree char *key = make_key('a');
	g_autofree char *other_key = make_key('b');
	g_autofree char *encrypted = errand_encrypt(key, "hush-hush");
	g_autofree char *again = errand_encrypt(key, "hush-hush");
	g_autofree char *plain = errand_decrypt(key, encrypted);
	g_autofree guchar *bytes = g_base64_decode(encrypted, &length);
	assert_string_equal(plain, "hush-hush");
	assert_string_not_equal(encrypted, again);
	assert_null(memmem(bytes, length, "hush", 4));
	assert_null(errand_decrypt(other_key, encrypted));
	for (size_t i = 0; i < length; i++) {
		g_autofree char *cut = g_base64_encode(bytes, i);
		bytes[i] ^= 1;
		g_autofree char *changed = g_base64_encode(bytes, length);
		bytes[i] ^= 1;
		assert_null(errand_decrypt(key, cut));
		assert_null(errand_decrypt(key, changed));
	}
	unlink(key);
	unlink(other_key);
	assert_null(errand_encrypt(key, "hush-hush"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(only_the_key_opens_it)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
