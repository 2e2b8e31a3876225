// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The target's half of a verification. It compares when the question's turn has come among the
 * frames of the stream, answers, and changes nothing by itself. A read error is sent as the answer,
 * and does not make this copy count as failed.
 */
#include "mirror/path/space.h"
#include "mirror/path/verify/internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <xxhash.h>

#define LIST_MAX 512u		  /* names in one answer */
#define BYTES_AT (2 * PATH_GRAIN) /* in the buffer: an answer with a grain's bytes */

struct asked {
	uint8_t kind;
	uint64_t token, value;
	uint8_t hashes[PATH_BATCH_GRAINS * PATH_HASH_SIZE];
	uint32_t rest_len; /* in op->payload */
};

/* ---- what an inode is ---- */

/* Some attributes are not mirrored: labels of SELinux and IMA, and those that the mount refuses. */
static bool is_mirrored(const char *xattr)
{
	return strncmp(xattr, "security.", 9) != 0 && strncmp(xattr, "system.", 7) != 0;
}

/* Computes a checksum of the extended attributes that does not depend on their order. */
static int sum_xattrs(struct store_inode *inode, uint64_t *sum)
{
	char path[STORE_PROC_PATH], list[METAOP_VALUE_MAX];
	uint8_t value[METAOP_VALUE_MAX];
	*sum = 0;
	store_proc_path(inode, path);
	ssize_t n = listxattr(path, list, sizeof list);
	if (n < 0 && path_xattr_unread(errno))
		return -errno;
	for (ssize_t at = 0; at < n; at += (ssize_t)strlen(list + at) + 1) {
		const char *name = list + at;
		if (!is_mirrored(name))
			continue;
		ssize_t len = getxattr(path, name, value, sizeof value);
		if (len < 0 && path_xattr_unread(errno))
			return -errno;
		if (len >= 0)
			*sum += XXH3_64bits_withSeed(value, (size_t)len,
						     XXH3_64bits(name, strlen(name)));
	}
	return 0;
}

int verify_describe(struct store_inode *inode, const struct stat *st, struct compare_entry *e)
{
	char target[METAOP_TARGET_MAX + 1];
	e->absent = false;
	e->file = inode->id;
	e->mode = st->st_mode & (S_IFMT | 07777);
	e->uid = st->st_uid;
	e->gid = st->st_gid;
	e->size = S_ISREG(st->st_mode) ? (uint64_t)st->st_size : 0;
	e->target = 0;
	if (S_ISLNK(st->st_mode)) {
		ssize_t n = readlinkat(store_fd(inode), "", target, sizeof target);
		if (n < 0)
			return -errno;
		e->target = XXH3_64bits(target, (size_t)n);
	}
	return sum_xattrs(inode, &e->xattrs);
}

/* ---- answers ---- */

static void send_answer(struct path_op *op, int error, uint64_t value, uint8_t *payload,
			uint32_t rest_len)
{
	struct data_path *path = op->path;
	const struct asked *a = op->ctx;
	struct vt_wbuf w;
	struct frame_header h = {.type = FRAME_FOUND,
				 .flags = a->kind,
				 .length = COMPARE_HEAD + rest_len,
				 .file = op->file,
				 .offset = op->offset};
	if (a->kind == COMPARE_NAMES)
		value = COMPARE_RECORDS;
	vt_wbuf_init(&w, payload, COMPARE_HEAD);
	compare_put_head(&w,
			 &(struct compare_msg){.token = a->token, .error = error, .value = value});
	if (op->gen != path->gen || !path->connected)
		return;
	/* Acknowledge the earlier frames first, so that the source knows what has failed here. */
	stream_send_acks(path);
	link_send(path->link, &h, payload);
}

static void end(struct path_op *op)
{
	free(op->ctx);
	op->ctx = NULL;
	path_release_range(op);
	path_op_free(op);
}

static void answer_error(struct path_op *op, int error)
{
	uint8_t head[COMPARE_HEAD];
	send_answer(op, error, 0, head, 0);
	end(op);
}

static void compare(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	const struct asked *a = op->ctx;
	uint8_t mine[PATH_HASH_SIZE], *answer = op->buf->mem + PATH_BATCH;
	uint64_t differ = 0;
	uint32_t rest_len = 0;
	if (res < 0) {
		if (a->kind == COMPARE_BYTES)
			path_read_failed(path, op->inode, op->offset, op->length, res,
					 UNREAD_OVERWRITTEN);
		answer_error(op, res);
		path_pump(path);
		return;
	}
	memset(op->buf->mem + res, 0, (size_t)op->length - (size_t)res);
	for (uint64_t i = 0; i < op->length / PATH_GRAIN; i++) {
		batch_grain_hash(op->buf->mem + i * PATH_GRAIN, mine);
		if (memcmp(mine, a->hashes + i * PATH_HASH_SIZE, PATH_HASH_SIZE) != 0)
			differ |= 1ull << i;
	}
	if (a->kind == COMPARE_BYTES && differ) {
		answer = op->buf->mem + BYTES_AT;
		memcpy(answer + COMPARE_HEAD, op->buf->mem, PATH_GRAIN);
		rest_len = PATH_GRAIN;
	}
	send_answer(op, 0, differ, answer, rest_len);
	end(op);
	path_pump(path);
}

static void find_data(struct path_op *op)
{
	uint8_t head[COMPARE_HEAD];
	send_answer(op, 0, space_next_data(op->inode, op->offset), head, 0);
	end(op);
}

/* Compares an entry. Returns an enum compare_differs, or a negative errno if it is unreadable. */
static int judge(struct store_inode *dir, const struct compare_entry *theirs)
{
	struct store_inode *inode = NULL;
	struct compare_entry mine;
	struct stat st;
	bool self = strcmp(theirs->name, ".") == 0;
	int rc;
	if (self)
		rc = store_stat(dir, &st);
	else
		rc = store_lookup(dir->store, dir, theirs->name, &inode, &st);
	if (rc == 0 && !theirs->absent) {
		rc = verify_describe(self ? dir : inode, &st, &mine);
		if (rc == 0)
			rc = compare_differs(&mine, theirs);
	} else if (rc == 0 || rc == -ENOENT) {
		rc = (rc == 0) == theirs->absent ? COMPARE_MISSING : 0;
	}
	store_unref(inode);
	return rc;
}

static void compare_names(struct path_op *op, struct store_inode *dir)
{
	const struct asked *a = op->ctx;
	uint8_t answer[COMPARE_HEAD + VERIFY_NAMES_MAX];
	uint32_t count = 0;
	struct compare_entry theirs;
	struct vt_rbuf r;
	vt_rbuf_init(&r, op->payload, a->rest_len);
	while (vt_rbuf_left(&r) > 0) {
		if (count == VERIFY_NAMES_MAX || compare_get_entry(&theirs, &r) < 0) {
			answer_error(op, -EBADMSG);
			return;
		}
		int differs = judge(dir, &theirs);
		if (differs < 0) {
			answer_error(op, differs);
			return;
		}
		answer[COMPARE_HEAD + count++] = (uint8_t)differs;
	}
	send_answer(op, 0, 0, answer, count);
	end(op);
}

/*
 * Lists as many names as fit into one answer. The position at which the list continues is the
 * directory's own cookie, which stays valid when the directory is opened again.
 */
static void list_names(struct path_op *op, struct store_inode *dir)
{
	const struct asked *a = op->ctx;
	uint8_t answer[COMPARE_HEAD + LIST_MAX * 64u];
	struct dirent *e;
	struct vt_wbuf w;
	uint64_t next = 0;
	int fd = store_fd_at(dir, ".", O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0);
	if (fd < 0) {
		answer_error(op, fd);
		return;
	}
	DIR *d = fdopendir(fd);
	if (!d) {
		close(fd);
		answer_error(op, -ENOMEM);
		return;
	}
	if (a->value)
		seekdir(d, (long)a->value);
	vt_wbuf_init(&w, answer + COMPARE_HEAD, sizeof answer - COMPARE_HEAD);
	for (;;) {
		errno = 0;
		e = readdir(d);
		if (!e)
			break;
		if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
			vt_put_str(&w, e->d_name);
		next = (uint64_t)telldir(d);
		if (w.cap - w.len < METAOP_NAME_MAX + 2u)
			break;
	}
	int error = e ? 0 : -errno;
	closedir(d);
	send_answer(op, error, e ? next : 0, answer, (uint32_t)w.len);
	end(op);
}

static void aside_done(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	const struct asked *a = op->ctx;
	uint8_t head[COMPARE_HEAD];
	send_answer(op, res, a->value, head, 0);
	end(op);
	path_pump(path);
}

static void set_aside(struct path_op *op)
{
	const struct asked *a = op->ctx;
	const struct compare_msg m = {.value = a->value,
				      .rest = op->payload,
				      .rest_len = a->rest_len};
	int rc;
	if (a->kind == COMPARE_KEEP)
		rc = verify_keep(op, &m, aside_done);
	else
		rc = verify_set_aside(op, &m, aside_done);
	if (rc < 0)
		answer_error(op, rc);
	else
		path_release_range(op); /* the guest's writes need not wait for its flushes */
}

/* This needs no place in the stream, because the source reports a repair only after flushing it. */
static void record_state(struct path_op *op)
{
	const struct path_events *events = &op->path->events;
	const struct asked *a = op->ctx;
	bool recorded = events->flawed(events->ctx, a->value == COMPARE_FLAWED);
	answer_error(op, recorded ? 0 : -EAGAIN);
}

/* ---- questions ---- */

static void start(struct path_op *op)
{
	const struct asked *a = op->ctx;
	struct store_inode *inode = NULL;
	if (op->file)
		inode = store_by_id(op->path->store, op->file);
	if (op->gen != op->path->gen) { /* its stream has ended */
		end(op);
		return;
	}
	bool dir = a->kind == COMPARE_NAMES || a->kind == COMPARE_LIST;
	if (!inode ||
	    (a->kind != COMPARE_ASIDE && (dir ? !S_ISDIR(inode->mode) : !S_ISREG(inode->mode)))) {
		answer_error(op, -ESTALE);
		return;
	}
	if (!op->inode)
		op->inode = store_ref(inode);
	if (a->kind == COMPARE_NAMES)
		compare_names(op, inode);
	else if (a->kind == COMPARE_LIST)
		list_names(op, inode);
	else if (a->kind == COMPARE_HOLE)
		find_data(op);
	else if (a->kind == COMPARE_ASIDE || a->kind == COMPARE_KEEP)
		set_aside(op);
	else
		local_read(op, compare);
}

/* Decodes a question. Returns 0, or -EBADMSG if it is malformed. */
static int parse(struct path_op *op, struct asked *a, const struct frame_header *h,
		 const struct pool_buf *payload)
{
	struct compare_msg m;
	if (compare_get(&m, payload ? payload->data : NULL, h->length) < 0)
		return -EBADMSG;
	*a = (struct asked){.kind = h->flags, .token = m.token, .value = m.value};
	op->file = h->file;
	op->offset = h->offset;
	op->payload = m.rest;
	a->rest_len = m.rest_len;
	uint32_t grains = m.rest_len / PATH_HASH_SIZE, max_grains = PATH_BATCH_GRAINS;
	switch (h->flags) {
	case COMPARE_BYTES:
		max_grains = 1;
		[[fallthrough]];
	case COMPARE_GRAINS:
		if (m.rest_len % PATH_HASH_SIZE || grains == 0 || grains > max_grains ||
		    h->offset % PATH_GRAIN)
			return -EBADMSG;
		memcpy(a->hashes, m.rest, m.rest_len); /* the buffer is read into */
		op->length = (uint64_t)grains * PATH_GRAIN;
		break;
	case COMPARE_HOLE:
		op->length = m.value;
		break;
	case COMPARE_NAMES:
	case COMPARE_LIST:
	case COMPARE_ASIDE:
	case COMPARE_KEEP:
		break;
	case COMPARE_STATE:
		if (m.value != COMPARE_FLAWED && m.value != COMPARE_REPAIRED)
			return -EBADMSG;
		break;
	default:
		return -EBADMSG;
	}
	return h->offset > INT64_MAX || op->length > INT64_MAX - h->offset ? -EBADMSG : 0;
}

void verify_asked(struct data_path *path, const struct frame_header *h, struct pool_buf *payload)
{
	if (path->role != STREAM_TARGET || path->broken) {
		pool_put(payload);
		return;
	}
	struct path_op *op = path_op_get(path);
	struct asked *a = malloc(sizeof *a);
	if (!op || !a) { /* the source's question times out */
		free(a);
		if (op)
			path_op_free(op);
		pool_put(payload);
		return;
	}
	op->buf = payload;
	op->ctx = a;
	if (parse(op, a, h, payload) < 0) {
		end(op);
		path_break_stream(path, "a question of the peer is malformed (kind %u)", h->flags);
		return;
	}
	if (a->kind == COMPARE_STATE) {
		record_state(op);
		return;
	}
	op->start = start;
	struct store_inode *inode = NULL;
	if (op->length)
		inode = store_by_id(path->store, op->file);
	if (inode) {
		op->inode = store_ref(inode);
		path_wait_range(op, path_key(inode), op->offset, op->length);
	} else {
		path_wait_all(op);
	}
	path_pump(path);
}
