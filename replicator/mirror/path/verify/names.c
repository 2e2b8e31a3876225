// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Compares names and attributes, a directory at a time. The target is asked about each name that is
 * here, then for the names that it has. As with content, what differs is compared again while
 * nothing else changes.
 */
#include "mirror/path/verify/internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* With these differences a resync would overwrite or cut what the target has under the name. */
#define REPLACED (COMPARE_OTHER | COMPARE_SIZE | COMPARE_TARGET)

static bool open_dir(struct verify_job *job);
static bool read_dir(struct verify_job *job);
static bool ask_list(struct verify_job *job);
static bool check_list(struct verify_job *job);
static bool next_entry(struct verify_job *job);

static int add(struct store_inode ***list, uint32_t *len, uint32_t *cap, struct store_inode *inode)
{
	if (*len == *cap) {
		uint32_t more = *cap ? *cap * 2 : 64;
		struct store_inode **new = realloc(*list, more * sizeof(struct store_inode *));
		if (!new)
			return -ENOMEM;
		*list = new;
		*cap = more;
	}
	store_keep(inode);
	(*list)[(*len)++] = inode;
	return 0;
}

static void leave(struct verify *v, struct store_inode **at)
{
	stream_note_gone(v->path, *at);
	store_unkeep(*at);
	*at = NULL;
}

static void forget_subject(struct verify_names *n)
{
	if (n->subject)
		leave(n->job.v, &n->subject);
}

/* ---- the names that are here ---- */

bool verify_names_begin(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	if (add(&n->dirs, &n->dirs_len, &n->dirs_cap, store_root(job->v->path->store)) < 0)
		return false;
	job->next = open_dir;
	return true;
}

static int by_place(const void *a, const void *b)
{
	const struct store_inode *x = *(struct store_inode *const *)a,
				 *y = *(struct store_inode *const *)b;
	return x < y ? -1 : x > y;
}

/* A file with several names is compared once. */
static void begin_content(struct verify *v)
{
	uint32_t kept = 0;
	struct stat st;
	if (v->links)
		qsort(v->files, v->files_len, sizeof(struct store_inode *), by_place);
	for (uint32_t i = 0; i < v->files_len; i++) {
		if (!v->files[i]) /* left out */
			continue;
		if (kept == 0 || v->files[kept - 1] != v->files[i]) {
			v->files[kept++] = v->files[i];
			continue;
		}
		if (store_stat(v->files[i], &st) == 0)
			v->total -=
			    (uint64_t)st.st_size < v->total ? (uint64_t)st.st_size : v->total;
		store_unkeep(v->files[i]);
	}
	v->files_len = kept;
	for (unsigned i = 0; i < VERIFY_JOBS; i++)
		v->data[i].job.next = verify_data_take;
}

static void unread(struct verify *v, struct store_inode *dir, const char *name, int error)
{
	struct verify_finding *f = verify_found(v, FINDING_UNREAD, verify_name(v, dir, name));
	if (f)
		f->error = error;
}

static bool is_gone(int rc)
{
	return rc == -ENOENT || rc == -ESTALE;
}

static bool open_dir(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	if (n->at == n->dirs_len) {
		job->next = NULL;
		begin_content(job->v);
		return true;
	}
	struct store_inode *dir = n->dirs[n->at];
	int fd = -ENOENT;
	if (dir)
		fd = store_fd_at(dir, ".", O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0);
	n->dir = NULL;
	if (fd >= 0)
		n->dir = fdopendir(fd);
	if (fd >= 0 && !n->dir) {
		close(fd);
		return false; /* no memory */
	}
	if (n->dir) {
		job->next = read_dir;
		return true;
	}
	if (path_is_shortage(fd))
		return false;
	if (!is_gone(fd))
		unread(job->v, dir, "", fd);
	if (dir)
		leave(job->v, &n->dirs[n->at]);
	n->at++;
	return true;
}

static int look_up(struct store_inode *dir, const char *name, struct store_inode **inode,
		   struct stat *st)
{
	if (strcmp(name, ".") != 0)
		return store_lookup(dir->store, dir, name, inode, st);
	int rc = store_stat(dir, st);
	if (rc == 0)
		*inode = store_ref(dir);
	return rc;
}

/*
 * Adds one name of the directory to the next question. Returns 0, or a negative errno if memory or
 * descriptors are short.
 */
static int add_entry(struct verify_names *n, const char *name)
{
	struct verify *v = n->job.v;
	struct store_inode *dir = n->dirs[n->at], *inode;
	struct compare_entry *e = &n->entry[n->count];
	struct stat st;
	int rc = look_up(dir, name, &inode, &st);
	if (rc == 0) {
		rc = verify_describe(inode, &st, e);
		if (rc == 0) {
			strcpy(e->name, name);
			n->count++;
			v->names_seen++;
		}
		if (rc == 0 && S_ISDIR(st.st_mode) && inode != dir)
			rc = add(&n->dirs, &n->dirs_len, &n->dirs_cap, inode);
		else if (rc == 0 && S_ISREG(st.st_mode))
			rc = add(&v->files, &v->files_len, &v->files_cap, inode);
		if (rc == 0 && S_ISREG(st.st_mode)) {
			v->total += (uint64_t)st.st_size;
			v->links = v->links || st.st_nlink > 1;
		}
		store_unref(inode);
	}
	if (rc < 0 && !path_is_shortage(rc) && !is_gone(rc))
		unread(v, dir, name, rc);
	return path_is_shortage(rc) ? rc : 0;
}

static void names_answered(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	struct verify_names *n = (struct verify_names *)job;
	verify_rest(job->v, job->asked_ns);
	if (m->error == 0 && m->rest_len == n->count)
		memcpy(n->differs, m->rest, n->count);
	else
		memset(n->differs, COMPARE_MISSING, n->count);
	n->i = 0;
	verify_go_on(job, next_entry);
}

/*
 * Asks the target whether it has the `count` entries from `first` on, and whether they are equal.
 */
static void ask_names(struct verify_names *n, const struct compare_entry *first, uint32_t count,
		      verify_answered answered)
{
	uint8_t bytes[VERIFY_NAMES_MAX * COMPARE_ENTRY_MAX];
	struct vt_wbuf w;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	for (uint32_t i = 0; i < count; i++)
		compare_put_entry(&w, &first[i]);
	struct compare_msg question = {.rest = bytes, .rest_len = (uint32_t)w.len};
	verify_ask(&n->job, n->dirs[n->at], 0, &question, COMPARE_NAMES, answered);
}

static bool ask_chunk(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	if (verify_rests(job->v))
		return false;
	ask_names(n, n->entry, n->count, names_answered);
	return job->busy;
}

static bool read_dir(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	struct dirent *e = NULL;
	n->count = 0;
	while (n->count < VERIFY_NAMES_MAX) {
		errno = 0;
		e = readdir(n->dir);
		if (!e)
			break;
		bool self = strcmp(e->d_name, ".") == 0;
		/* A directory's own attributes are compared where its name is; the top has none. */
		if (strcmp(e->d_name, "..") == 0 || (self && n->at > 0))
			continue;
		int rc = add_entry(n, e->d_name);
		if (rc < 0) {
			verify_end(job->v, VERIFY_ENDED, "this host: %s", strerror(-rc));
			return false;
		}
	}
	if (!e && n->count < VERIFY_NAMES_MAX) {
		if (errno && !is_gone(-errno))
			unread(job->v, n->dirs[n->at], "", -errno);
		closedir(n->dir);
		n->dir = NULL;
	}
	n->list_next = 0;
	job->next = n->count ? ask_chunk : ask_list;
	return true;
}

/* ---- again, while nothing else changes ---- */

static uint32_t first_of(uint32_t len)
{
	return len > VERIFY_NAMES_MAX ? len - VERIFY_NAMES_MAX : 0;
}

/* Excludes inode from further comparison. What is below it differs too, and needs no findings. */
static void leave_out(struct verify *v, const struct store_inode *inode)
{
	struct verify_names *n = &v->names;
	uint32_t end = first_of(n->dirs_len);
	if (end <= n->at) /* that one is being read */
		end = n->at + 1;
	/* The inode was added with this chunk of names. */
	for (uint32_t i = n->dirs_len; i > end; i--)
		if (n->dirs[i - 1] == inode)
			leave(v, &n->dirs[i - 1]);
	end = first_of(v->files_len);
	for (uint32_t i = v->files_len; i > end; i--)
		if (v->files[i - 1] == inode)
			leave(v, &v->files[i - 1]);
}

static bool end_unread(struct verify_job *job)
{
	verify_end(job->v, VERIFY_ENDED, "%s cannot read its copy; check its disk", job->v->peer);
	return false;
}

static void again_answered(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	struct verify_names *n = (struct verify_names *)job;
	struct verify *v = job->v;
	uint8_t differs = m->error == 0 && m->rest_len == 1 ? m->rest[0] : COMPARE_MISSING;
	bool unreadable = m->error && !is_gone(m->error);
	const char *name = n->entry[n->i].name;
	/* The stream would have ended without the unit's directory there. */
	if (differs & (COMPARE_MISSING | COMPARE_OTHER) && strcmp(name, ".") == 0) {
		verify_for_resync(job, &(struct verify_aside){.then = end_unread});
		return;
	}
	struct verify_aside aside = {.name = name, .then = next_entry};
	enum verify_what what = FINDING_ATTRIBUTES;
	if (unreadable)
		what = FINDING_UNREADABLE;
	else if (differs & COMPARE_MISSING)
		what = FINDING_MISSING;
	if (differs) {
		const char *last = strcmp(name, ".") == 0 ? "" : name;
		aside.finding = verify_found(v, what, verify_name(v, n->dirs[n->at], last));
	}
	if (aside.finding) {
		aside.finding->differs = differs;
		aside.finding->error = unreadable ? m->error : 0;
	}
	if (differs & REPLACED)
		aside.inode = n->dirs[n->at];
	if (differs & (COMPARE_MISSING | REPLACED))
		leave_out(v, n->subject);
	forget_subject(n);
	n->i++;
	if (differs)
		verify_for_resync(job, &aside);
	else
		verify_go_on(job, next_entry);
}

/* Nothing else runs here, and the question is a barrier there. */
static void again_start(struct path_op *op)
{
	struct verify_names *n = (struct verify_names *)verify_job_of(op);
	struct store_inode *inode;
	struct stat st;
	if (verify_runs(&n->job)) {
		struct compare_entry *e = &n->entry[n->i];
		int rc = look_up(n->dirs[n->at], e->name, &inode, &st);
		if (rc == 0) {
			rc = verify_describe(inode, &st, e);
			forget_subject(n);
			store_keep(inode);
			n->subject = inode;
			store_unref(inode);
		}
		if (rc == 0)
			ask_names(n, e, 1, again_answered);
		else
			n->i++; /* gone meanwhile */
		if (rc < 0)
			n->job.busy = false;
	}
	verify_op_end(op);
	if (verify_runs(&n->job) && !n->job.busy)
		verify_go_on(&n->job, next_entry);
}

static bool next_entry(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	while (n->i < n->count && n->differs[n->i] == 0)
		n->i++;
	if (n->i == n->count) {
		job->next = n->dir ? read_dir : ask_list;
		return true;
	}
	struct path_op *op = verify_op(job, n->dirs[n->at]);
	if (!op)
		return false;
	op->start = again_start;
	path_wait_all(op);
	return true;
}

/* ---- the names that are there ---- */

static void forget_list(struct verify_names *n)
{
	pool_put(n->list);
	n->list = NULL;
}

static void list_answered(struct verify_job *job, const struct compare_msg *m,
			  struct pool_buf *payload)
{
	struct verify_names *n = (struct verify_names *)job;
	forget_list(n);
	n->list_next = m->error ? 0 : m->value;
	n->list = pool_ref(payload);
	vt_rbuf_init(&n->list_left, m->rest, m->error ? 0 : m->rest_len);
	if (!m->error || is_gone(m->error)) {
		verify_go_on(job, check_list);
		return;
	}
	struct verify_finding *f =
	    verify_found(job->v, FINDING_UNREADABLE, verify_name(job->v, n->dirs[n->at], ""));
	if (f)
		f->error = m->error;
	verify_for_resync(job, &(struct verify_aside){.then = check_list});
}

static bool ask_list(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	struct compare_msg question = {.value = n->list_next};
	verify_ask(job, n->dirs[n->at], 0, &question, COMPARE_LIST, list_answered);
	return job->busy;
}

/* Returns true if the directory exists and has no such name. */
static bool is_absent(struct store_inode *dir, const char *name)
{
	struct stat st;
	if (store_stat(dir, &st) < 0 || st.st_nlink == 0)
		return false;
	return fstatat(store_fd(dir), name, &st, AT_SYMLINK_NOFOLLOW) < 0 && errno == ENOENT;
}

static void extra_answered(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	struct verify_names *n = (struct verify_names *)job;
	/* A name that the target cannot read counts as present there. */
	if (m->error ? is_gone(m->error) : m->rest_len != 1 || !m->rest[0]) {
		verify_go_on(job, check_list);
		return;
	}
	struct verify_aside aside = {.inode = n->dirs[n->at],
				     .name = n->extra.name,
				     .then = check_list};
	aside.finding =
	    verify_found(job->v, FINDING_EXTRA, verify_name(job->v, n->dirs[n->at], n->extra.name));
	verify_for_resync(job, &aside);
}

static void extra_start(struct path_op *op)
{
	struct verify_names *n = (struct verify_names *)verify_job_of(op);
	bool absent = verify_runs(&n->job) && is_absent(n->dirs[n->at], n->extra.name);
	if (absent)
		ask_names(n, &n->extra, 1, extra_answered);
	verify_op_end(op);
	if (verify_runs(&n->job) && !absent)
		verify_go_on(&n->job, check_list);
}

static bool ask_extra(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	struct path_op *op = verify_op(job, n->dirs[n->at]);
	if (!op)
		return false;
	op->start = extra_start;
	path_wait_all(op);
	return true;
}

static bool check_list(struct verify_job *job)
{
	struct verify_names *n = (struct verify_names *)job;
	while (vt_rbuf_left(&n->list_left) > 0) {
		n->extra = (struct compare_entry){.absent = true};
		vt_get_str(&n->list_left, n->extra.name, sizeof n->extra.name);
		if (n->list_left.failed || !metaop_name_ok(n->extra.name))
			break;
		if (is_absent(n->dirs[n->at], n->extra.name)) {
			job->next = ask_extra;
			return true;
		}
	}
	forget_list(n);
	job->next = ask_list;
	if (n->list_next == 0) {
		leave(job->v, &n->dirs[n->at++]);
		job->next = open_dir;
	}
	return true;
}

void verify_names_end(struct verify *v)
{
	struct verify_names *n = &v->names;
	forget_list(n);
	forget_subject(n);
	if (n->dir)
		closedir(n->dir);
	for (uint32_t i = n->at; i < n->dirs_len; i++)
		if (n->dirs[i])
			leave(v, &n->dirs[i]);
	free(n->dirs);
	n->dirs = NULL;
	n->dir = NULL;
	n->dirs_len = n->at = 0;
}
