// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Sends a webhook or a heartbeat with libcurl. A redirection is a failure, because it would lose
 * the message.
 */
#include "monitoring/alert/alert.h"

#include <curl/curl.h>
#include <string.h>
#include <sys/param.h>

#include "base/text/text.h"
#include "base/version.h"

#define WEB_LIMIT_MS 30000

static size_t keep_answer(char *bytes, size_t size, size_t count, void *ctx)
{
	char *answer = ctx;
	strncat(answer, bytes, MIN(size * count, ALERT_ANSWER_READ - 1 - strlen(answer)));
	return size * count;
}

static enum alert_result read_answer(CURL *curl, const struct alert_order *order, char *body,
				     struct alarm_receipt *receipt)
{
	char text[ALERT_ANSWER_READ + 64];
	long status = 0;
	curl_off_t pause_s = 0;
	curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
	curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &pause_s);
	for (size_t len = strlen(body); len > 0 && strchr("\r\n ", body[len - 1]);)
		body[--len] = '\0';
	alert_redact_url(body, order->to);
	alert_redact_url(body, order->proxy);
	snprintf(text, sizeof text, "the server answered with status %ld%s%s", status,
		 body[0] ? ": " : "", body);
	vt_text_line(receipt->answer, sizeof receipt->answer, text);
	enum alert_result result = alert_of_status(status);
	if (result == ALERT_DELIVERED || pause_s <= 0)
		return result;
	receipt->retry_after_s = pause_s;
	return ALERT_FAILED;
}

enum alert_result alert_by_web(const struct alert_order *order, struct json_object *message,
			       struct alarm_receipt *receipt)
{
	char error[CURL_ERROR_SIZE] = "", body[ALERT_ANSWER_READ] = "";
	CURL *curl = curl_easy_init();
	struct curl_slist *headers = curl_slist_append(NULL, "Content-Type: application/json");
	CURLcode rc = CURLE_OUT_OF_MEMORY;
	enum alert_result result = ALERT_FAILED;
	if (curl && headers) {
		curl_easy_setopt(curl, CURLOPT_URL, order->to);
		curl_easy_setopt(curl, CURLOPT_PROXY, order->proxy);
		curl_easy_setopt(curl, CURLOPT_NOPROXY, order->no_proxy);
		curl_easy_setopt(curl, CURLOPT_USERAGENT, "vmtwin/" VT_VERSION);
		curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS,
				 (long)MIN(vt_ms_until(order->end_ns) + 1, WEB_LIMIT_MS));
		curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, error);
		curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, keep_answer);
		curl_easy_setopt(curl, CURLOPT_WRITEDATA, body);
		if (message) {
			curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
			curl_easy_setopt(curl, CURLOPT_POSTFIELDS, vt_json_line(message));
		}
		rc = curl_easy_perform(curl);
	}
	if (rc == CURLE_OK) {
		result = read_answer(curl, order, body, receipt);
	} else {
		if (rc == CURLE_COULDNT_RESOLVE_PROXY) /* these may quote the proxy's whole URL */
			alert_redact_url(error, order->proxy);
		vt_text_line(receipt->answer, sizeof receipt->answer,
			     error[0] ? error : curl_easy_strerror(rc));
	}
	curl_easy_cleanup(curl);
	curl_slist_free_all(headers);
	return result;
}
