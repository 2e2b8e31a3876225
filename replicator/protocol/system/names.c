// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/system/names.h"

#include <errno.h>
#include <netdb.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "protocol/wire/wmsg.h"

struct name {
	struct vt_names *all;
	char text[VT_HOST_NAME_MAX + 1];
	enum vt_family family;
	char ip[WMSG_ADDR_MAX];
	int error;
	bool asking;
};

struct vt_names {
	pthread_mutex_t lock;
	vt_names_find find;
	int event_fd;
	unsigned count;
	struct name name[VT_NAMES_MAX];
};

/*
 * Returns the first address of the preferred family. If there is none, returns the first of the
 * other family if that is allowed, and NULL otherwise.
 */
static const struct addrinfo *choose(const struct addrinfo *found, enum vt_family family)
{
	int wanted = family == VT_FOUR_SIX || family == VT_FOUR ? AF_INET : AF_INET6;
	for (const struct addrinfo *a = found; a; a = a->ai_next)
		if (a->ai_family == wanted)
			return a;
	return family == VT_FOUR || family == VT_SIX ? NULL : found;
}

static int required_family(enum vt_family family)
{
	if (family == VT_FOUR)
		return AF_INET;
	if (family == VT_SIX)
		return AF_INET6;
	return AF_UNSPEC;
}

int vt_names_getaddrinfo(const char *name, enum vt_family family, char *ip, size_t cap)
{
	const struct addrinfo hints = {
	    .ai_family = required_family(family),
	    .ai_socktype = SOCK_DGRAM, /* as corosync asks */
	    .ai_protocol = IPPROTO_UDP,
	};
	struct addrinfo *found = NULL;
	int rc = getaddrinfo(name, NULL, &hints, &found);
	if (rc != 0)
		return rc;
	const struct addrinfo *a = choose(found, family);
	if (a)
		rc = getnameinfo(a->ai_addr, a->ai_addrlen, ip, (socklen_t)cap, NULL, 0,
				 NI_NUMERICHOST);
	else
		rc = EAI_NONAME;
	freeaddrinfo(found);
	return rc;
}

int vt_names_open(struct vt_names **out, vt_names_find find)
{
	struct vt_names *names = calloc(1, sizeof *names);
	if (!names)
		return -ENOMEM;
	names->find = find ? find : vt_names_getaddrinfo;
	names->event_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (names->event_fd < 0) {
		int rc = -errno;
		free(names);
		return rc;
	}
	pthread_mutex_init(&names->lock, NULL);
	*out = names;
	return 0;
}

int vt_names_fd(const struct vt_names *names)
{
	return names->event_fd;
}

void vt_names_hear(struct vt_names *names)
{
	uint64_t times;
	ssize_t ignored = read(names->event_fd, &times, sizeof times);
	(void)ignored;
}

static void *ask(void *arg)
{
	struct name *name = arg;
	struct vt_names *all = name->all;
	char text[sizeof name->text], ip[WMSG_ADDR_MAX] = "";
	const uint64_t once = 1;
	pthread_mutex_lock(&all->lock);
	memcpy(text, name->text, sizeof text);
	enum vt_family family = name->family;
	pthread_mutex_unlock(&all->lock);
	int rc = all->find(text, family, ip, sizeof ip);
	pthread_mutex_lock(&all->lock);
	bool changed = rc != name->error || (rc == 0 && strcmp(ip, name->ip) != 0);
	name->error = rc;
	if (rc == 0) /* a failed lookup keeps the last address */
		memcpy(name->ip, ip, sizeof name->ip);
	name->asking = false;
	pthread_mutex_unlock(&all->lock);
	if (changed) {
		ssize_t ignored = write(all->event_fd, &once, sizeof once);
		(void)ignored;
	}
	return NULL;
}

/*
 * Returns the entry for a name, and creates it if `make` is true. Returns NULL if there is none and
 * none was created. The caller holds the lock.
 */
static struct name *find_entry(struct vt_names *names, const char *text, bool make)
{
	for (unsigned i = 0; i < names->count; i++)
		if (strcmp(names->name[i].text, text) == 0)
			return &names->name[i];
	if (!make || names->count == VT_NAMES_MAX || strlen(text) > VT_HOST_NAME_MAX)
		return NULL;
	struct name *name = &names->name[names->count++];
	name->all = names;
	memcpy(name->text, text, strlen(text) + 1);
	return name;
}

void vt_names_ask(struct vt_names *names, const char *text, enum vt_family family)
{
	pthread_t thread;
	pthread_attr_t attr;
	pthread_mutex_lock(&names->lock);
	struct name *name = find_entry(names, text, true);
	bool begin = name && !name->asking;
	if (begin) {
		name->asking = true;
		name->family = family;
	}
	pthread_mutex_unlock(&names->lock);
	if (!begin)
		return;
	pthread_attr_init(&attr);
	pthread_attr_setdetachstate(&attr, PTHREAD_CREATE_DETACHED);
	if (pthread_create(&thread, &attr, ask, name) != 0) {
		pthread_mutex_lock(&names->lock);
		name->asking = false; /* the next request tries again */
		pthread_mutex_unlock(&names->lock);
	}
	pthread_attr_destroy(&attr);
}

void vt_names_get(struct vt_names *names, const char *text, char *ip, size_t cap, int *error)
{
	pthread_mutex_lock(&names->lock);
	const struct name *name = find_entry(names, text, false);
	snprintf(ip, cap, "%s", name ? name->ip : "");
	*error = name ? name->error : 0;
	pthread_mutex_unlock(&names->lock);
}
