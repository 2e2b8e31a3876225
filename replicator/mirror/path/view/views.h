/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The mirror's side of a view (view/view.h), a copy-on-write snapshot. It gives the view's server a
 * moment at which nothing changes, and from then on lets it save each range before that is
 * overwritten. A server that is slow or gone loses its view, and the change proceeds (S13).
 */
#ifndef VMTWIN_MIRROR_PATH_VIEW_VIEWS_H
#define VMTWIN_MIRROR_PATH_VIEW_VIEWS_H

#include <stdbool.h>

#include "protocol/wire/viewmsg.h"

struct data_path;
struct path_op;
struct store_inode;

/*
 * Starts a view for the server connected to fd, and takes ownership of fd. At the moment of the
 * snapshot fit(ctx) is called; if it returns false, the view is refused. Failures are reported to
 * the server only.
 */
void views_add(struct data_path *path, int fd, bool (*fit)(void *ctx), void *ctx);
/*
 * Ends all views and sends their servers the reason. Once this has returned, no server treats what
 * it reads as part of its view.
 */
void views_end(struct data_path *path, enum view_kind why);
/*
 * Asks the views to save op's range before it is overwritten (hook `overwrites`). Returns false if
 * none needs it. Returns true if op must wait; afterwards the hook is asked again, and again(op, 0)
 * is called when nothing else has to be saved.
 */
bool views_save(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res));
/*
 * Asks the views to save what op cuts off, if it truncates file (hook `alters`). Returns true if op
 * must wait; it is then restarted.
 */
bool views_save_tail(struct path_op *op, const struct store_inode *file);

#endif
