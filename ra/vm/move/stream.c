// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/stream.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "vm/running/qemu_proc.h"

/* libvirt's profiles for AppArmor let a QEMU make /run/libvirt/ANY/ANY.tunnelmigrate.dest.DOMAIN,
 * and no other file whose name is known before it runs. */
#define PLACE "/run/libvirt/vmtwin"
#define NAME "q.tunnelmigrate.dest."

/* SELinux's policy has no rule for such a socket. */
static bool selinux_enforces(void)
{
	char text[8];
	return vt_read_file("/sys/fs/selinux/enforce", text, sizeof text, NULL) == 0 &&
	       text[0] == '1';
}

static bool make_directory(const char *path, mode_t mode)
{
	mkdir(path, 0700);
	return chmod(path, mode) == 0;
}

/* Each VM may run as another user, so everybody may make a file there who knows the move's id. */
bool vm_stream_prepare(struct vm_stream *s, const char *domain, const char *move_id, bool receives)
{
	char directory[sizeof s->at.sun_path];
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	snprintf(directory, sizeof directory, PLACE "/%.16s", move_id);
	int len = snprintf(at.sun_path, sizeof at.sun_path, "%s/" NAME "%s", directory, domain);
	if ((size_t)len >= sizeof at.sun_path || selinux_enforces() ||
	    !make_directory(PLACE, 0711) || !make_directory(directory, receives ? 01733 : 0700))
		return false;
	s->at = at;
	return true;
}

bool vm_stream_is_used(const struct vm_stream *s)
{
	return s->at.sun_path[0] != '\0';
}

static bool always(void *)
{
	return true;
}

/* Whatever fails here, both QEMUs notice, and libvirt reports it. */
void vm_stream_receive(struct vm_stream *s, const char *domain)
{
	struct vt_fail ignored;
	struct vt_kv begun;
	struct ucred peer;
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (link_tunnel_receive(&s->tunnel, &begun, INT_MAX, &ignored) == 0 &&
	    connect(fd, (struct sockaddr *)&s->at, sizeof s->at) == 0 &&
	    getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer}) == 0 &&
	    peer.pid == qemu_proc_find(domain))
		link_tunnel_relay(&s->tunnel, fd, always, NULL, INT_MAX, &ignored);
	close(fd);
}

void vm_stream_end(struct vm_stream *s)
{
	link_tunnel_close(&s->tunnel);
	if (!vm_stream_is_used(s))
		return;
	unlink(s->at.sun_path);
	*strrchr(s->at.sun_path, '/') = '\0';
	rmdir(s->at.sun_path);
	*s = VM_NO_STREAM;
}
