// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Asks the other host's pcsd which cluster it has. pcs cannot do that without changing this host,
 * and not at all while Debian's own cluster is here.
 */
#include <curl/curl.h>

#include "crm-config/site/setup/setup.h"

#define ANSWER_S 60L
enum { HTTP_OK = 200, HTTP_NO_FILE = 400 };

/* Calls pcsd. Returns the HTTP status, or 0 on failure. The body is left in s->peer_corosync. */
static long call(struct setup *s, CURL *curl, const char *what)
{
	char url[HOST_ADDR_MAX + 64];
	const char *address = s->address[!s->me];
	bool six = strchr(address, ':');
	long status = 0;
	memset(s->peer_corosync, 0, sizeof s->peer_corosync);
	FILE *answer = fmemopen(s->peer_corosync, sizeof s->peer_corosync - 1, "w");
	if (!answer)
		return 0;
	snprintf(url, sizeof url, "https://%s%s%s:%d/remote/%s", six ? "[" : "", address,
		 six ? "]" : "", PCSD_PORT, what);
	curl_easy_setopt(curl, CURLOPT_URL, url);
	curl_easy_setopt(curl, CURLOPT_WRITEDATA, answer);
	if (curl_easy_perform(curl) == CURLE_OK)
		curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
	if (fclose(answer) == 0)
		return status;
	return 0;
}

int setup_judge_peer(struct setup *s, bool has_conf)
{
	static struct config_corosync conf; /* large */
	if (has_conf && config_corosync_parse(&conf, s->peer_corosync,
					      "the other host's corosync.conf", &s->fail) < 0)
		return -EINVAL;
	s->there = setup_judge_cluster(has_conf ? &conf : NULL, 0, s->self, s->peer);
	if (s->there == SETUP_FOREIGN)
		return setup_fail(s,
				  "%s belongs to the cluster '%s', which is not that of these two "
				  "hosts; see `pcs status` there",
				  s->peer, conf.name);
	return 0;
}

static int ask(struct setup *s, CURL *curl)
{
	char text[4 * SETUP_LINE_MAX], *password = curl_easy_escape(curl, s->password, 0);
	snprintf(text, sizeof text, "username=hacluster&password=%s", password ? password : "");
	curl_free(password);
	curl_easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, text);
	if (call(s, curl, "auth") != HTTP_OK || !s->peer_corosync[0])
		return 0;
	snprintf(text, sizeof text, "token=%.512s", s->peer_corosync);
	curl_easy_setopt(curl, CURLOPT_COOKIE, text);
	curl_easy_setopt(curl, CURLOPT_HTTPGET, 1L);
	long status = call(s, curl, "get_corosync_conf");
	if (status != HTTP_OK && status != HTTP_NO_FILE)
		return 0;
	return setup_judge_peer(s, status == HTTP_OK && s->peer_corosync[0]);
}

int setup_inspect_peer(struct setup *s)
{
	CURL *curl = curl_easy_init();
	if (!curl)
		return setup_fail(s, "out of memory");
	/* pcsd signs its own certificate, so pcs does not check it either. */
	curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L);
	curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L);
	curl_easy_setopt(curl, CURLOPT_PROXY, "");
	curl_easy_setopt(curl, CURLOPT_TIMEOUT, ANSWER_S);
	s->there = SETUP_UNKNOWN;
	int rc = ask(s, curl);
	curl_easy_cleanup(curl);
	return rc;
}
