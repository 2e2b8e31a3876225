// SPDX-License-Identifier: GPL-2.0-or-later
/* One delivery: by sendmail, by libcurl, or by the administrator's command. Root's rights go first.
 */
#include "alert/alert.h"

#include <curl/curl.h>
#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "alarm/delivery.h"
#include "base/text/json_read.h"
#include "base/version.h"

#define ACCOUNT "vmtwin"
#define WEB_LIMIT_S (AL_DELIVERY_S - 15L)

static int refuse(const char *what, const char *why)
{
	fprintf(stderr, "%s: %s\n", what, why);
	return EXIT_FAILURE;
}

/* An installation from source may lack the account. */
static bool drop_privileges(void)
{
	const struct passwd *account = getpwnam(ACCOUNT);
	account = account ? account : getpwnam("nobody");
	if (!account || account->pw_uid == 0 || initgroups(account->pw_name, account->pw_gid) < 0 ||
	    setgid(account->pw_gid) < 0 || setuid(account->pw_uid) < 0 || chdir("/") < 0)
		return false;
	return clearenv() == 0 && setenv("PATH", "/usr/local/bin:/usr/bin:/bin", 1) == 0 &&
	       setenv("LANG", "C.UTF-8", 1) == 0 && setenv("HOME", account->pw_dir, 1) == 0 &&
	       setenv("USER", account->pw_name, 1) == 0 &&
	       setenv("LOGNAME", account->pw_name, 1) == 0;
}

static FILE *begin_input(void)
{
	int fd = memfd_create("message", MFD_CLOEXEC);
	return fd < 0 ? NULL : fdopen(fd, "w");
}

static int run_with(FILE *input, const char *const argv[])
{
	if (fflush(input) == 0 && dup2(fileno(input), STDIN_FILENO) >= 0 &&
	    lseek(STDIN_FILENO, 0, SEEK_SET) == 0)
		execv(argv[0], (char *const *)argv);
	int error = errno;
	fclose(input);
	if (error == ENOENT && strcmp(argv[0], VT_SENDMAIL) == 0)
		return refuse(VT_SENDMAIL " is missing",
			      "install a mail program, such as msmtp-mta");
	return refuse(argv[0], error == EACCES ? "the account " ACCOUNT
						 " may not run it, or reach it; put it into "
						 "/usr/local/bin, with mode 755"
					       : strerror(error));
}

static int by_mail(const char *to, const char *from, const struct json_object *message)
{
	FILE *input = begin_input();
	if (!input)
		return refuse(VT_SENDMAIL, strerror(errno));
	alert_put_mail(input, to, from, message);
	return run_with(input, from[0] ? (const char *const[]){VT_SENDMAIL, "-i", "-f", from, "--",
							       to, NULL}
				       : (const char *const[]){VT_SENDMAIL, "-i", "--", to, NULL});
}

static int by_command(const char *line, const struct json_object *message)
{
	char words[VT_TARGET_TEXT], *rest = NULL;
	const char *argv[VT_TARGET_TEXT / 2 + 1] = {NULL};
	snprintf(words, sizeof words, "%s", line);
	for (size_t i = 0; (argv[i] = strtok_r(i == 0 ? words : NULL, " \t", &rest)); i++)
		;
	FILE *input = argv[0] ? begin_input() : NULL;
	if (!input)
		return refuse("the command", strerror(errno));
	setenv("VMTWIN_KIND", vt_json_get_text(message, "kind"), 1);
	setenv("VMTWIN_SUBJECT", vt_json_get_text(message, "subject"), 1);
	fputs(vt_json_get_text(message, "text"), input);
	return run_with(input, argv);
}

static size_t drop_answer(char *bytes, size_t size, size_t count, void *ctx)
{
	(void)bytes;
	(void)ctx;
	return size * count;
}

/* A POST of the message, or else a GET. A redirection is a failure: it would lose the message. */
static int by_web(const char *url, struct json_object *message)
{
	char error[CURL_ERROR_SIZE] = "";
	long status = 0;
	CURL *curl = curl_easy_init();
	struct curl_slist *headers = curl_slist_append(NULL, "Content-Type: application/json");
	if (!curl || !headers)
		return refuse("libcurl", "out of memory");
	curl_easy_setopt(curl, CURLOPT_URL, url);
	curl_easy_setopt(curl, CURLOPT_USERAGENT, "vmtwin/" VT_VERSION);
	curl_easy_setopt(curl, CURLOPT_TIMEOUT, WEB_LIMIT_S);
	curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, error);
	curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, drop_answer);
	if (message) {
		curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
		curl_easy_setopt(curl, CURLOPT_POSTFIELDS, vt_json_line(message));
	}
	CURLcode rc = curl_easy_perform(curl);
	curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
	curl_easy_cleanup(curl);
	curl_slist_free_all(headers);
	if (rc != CURLE_OK)
		fprintf(stderr, "%s\n", error[0] ? error : curl_easy_strerror(rc));
	else if (status / 100 != 2)
		fprintf(stderr, "the server answered with status %ld\n", status);
	return rc == CURLE_OK && status / 100 == 2 ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* From then on, the file takes all output. */
static struct json_object *take_order(int fd)
{
	char path[32];
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	struct json_object *order = vt_json_load(path);
	if (ftruncate(fd, 0) == 0 && lseek(fd, 0, SEEK_SET) == 0 && dup2(fd, STDOUT_FILENO) >= 0 &&
	    dup2(fd, STDERR_FILENO) >= 0 && close(fd) == 0)
		return order;
	json_object_put(order);
	return NULL;
}

int alert_deliver(int fd)
{
	struct json_object *order = take_order(fd), *message = vt_json_get(order, "message");
	const char *to = vt_json_get_text(order, "to");
	int64_t kind = vt_json_get_number(order, "kind");
	int code = !order ? refuse("the order", "it cannot be read")
		   : !drop_privileges()
		       ? refuse("cannot change to the account " ACCOUNT, strerror(errno))
		   : kind == VT_TARGET_MAIL ? by_mail(to, vt_json_get_text(order, "from"), message)
		   : kind == VT_TARGET_WEBHOOK ? by_web(to, message)
					       : by_command(to, message);
	json_object_put(order);
	return code;
}
