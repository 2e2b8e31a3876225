/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The mirror's part of a view (view/view.h). It gives the view's server a moment at which nothing
 * changes, and from then on lets it save each range before that is overwritten. A server that is
 * slow or gone loses its view, and the change goes on (S13).
 */
#ifndef VMTWIN_MIRROR_PATH_VIEW_VIEWS_H
#define VMTWIN_MIRROR_PATH_VIEW_VIEWS_H

#include <stdbool.h>

#include "protocol/wire/viewmsg.h"

struct data_path;
struct path_op;
struct vs_inode;

/* Takes over the connection of a server. fit(ctx) is asked at the moment. */
void views_add(struct data_path *path, int fd, bool (*fit)(void *ctx), void *ctx);
/* From its return on, no server takes what it reads for its view's. */
void views_end(struct data_path *path, enum view_kind why);
/* For the hook `overwrites`, which is asked again when the wait is over. */
bool views_save(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res));
/* For the hook `alters`: a truncation waits until what it cuts off is saved. */
bool views_save_tail(struct path_op *op, const struct vs_inode *file);

#endif
