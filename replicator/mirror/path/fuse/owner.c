// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Owners in a live move. Each host's libvirt gives the files to its own accounts for QEMU and
 * swtpm, whose numbers may differ, and takes them back when its QEMU ends: the other host's could
 * not open them any more. So the host that has the role refuses that. On the other one the new
 * owner is only shown, until the file gets a real one, or the VM is not there any more.
 */
#include <errno.h>

#include "mirror/path/fuse/internal.h"

static struct front_owner *find(struct front *front, const struct store_inode *inode)
{
	for (struct front_owner *o = front->owner; o < front->owner + front->owners; o++)
		if (o->inode == inode)
			return o;
	return NULL;
}

static void forget(struct front *front, struct front_owner *o)
{
	store_unref(o->inode);
	*o = front->owner[--front->owners];
}

void front_forget_owners(struct front *front)
{
	while (front->owners > 0)
		forget(front, front->owner);
}

void front_show_owner(struct front *front, const struct store_inode *inode, struct stat *st)
{
	const struct front_owner *o = find(front, inode);
	if (!o)
		return;
	st->st_uid = o->uid;
	st->st_gid = o->gid;
}

int front_stat(struct front *front, struct store_inode *inode, struct stat *st)
{
	int rc = store_stat(inode, st);
	front_show_owner(front, inode, st);
	return rc;
}

static int show_instead(struct front *front, struct store_inode *inode, uid_t uid, gid_t gid)
{
	struct front_owner *o = find(front, inode);
	if (front_is_writable(front->path) || (!o && front->owners == FRONT_OWNERS_MAX))
		return -EROFS;
	if (!o) {
		o = &front->owner[front->owners++];
		*o = (struct front_owner){.inode = store_ref(inode)};
	}
	o->uid = uid;
	o->gid = gid;
	return 0;
}

int front_change_owner(struct front *front, struct store_inode *inode, struct metaop_op *m)
{
	const uint32_t both = METAOP_SET_UID | METAOP_SET_GID;
	struct front_owner *shown = NULL;
	if (m->flags & both)
		shown = find(front, inode);
	bool moves = front->path->move.under_way;
	struct stat st;
	if (!moves && !shown)
		return 0;
	int rc = front_stat(front, inode, &st);
	if (rc < 0)
		return rc;
	m->uid = m->flags & METAOP_SET_UID ? m->uid : st.st_uid;
	m->gid = m->flags & METAOP_SET_GID ? m->gid : st.st_gid;
	if (!moves) {
		forget(front, shown);
		m->flags |= both;
		return 0;
	}
	m->flags &= ~both;
	if (m->mode == (st.st_mode & 07777))
		m->flags &= ~(uint32_t)METAOP_SET_MODE;
	bool same = m->uid == st.st_uid && m->gid == st.st_gid;
	if (same)
		return 0;
	return show_instead(front, inode, m->uid, m->gid);
}
