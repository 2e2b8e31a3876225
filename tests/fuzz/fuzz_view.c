// SPDX-License-Identifier: GPL-2.0-or-later
/* What a worker tells the server of a view. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/viewmsg.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t again[VIEW_MSG_SIZE];
	struct view_msg msg;
	if (view_msg_decode(&msg, data, size) < 0)
		return 0;
	view_msg_encode(&msg, again);
	require(size == sizeof again && memcmp(again, data, size) == 0);
	require(msg.kind < VIEW_KINDS && msg.offset + msg.length <= INT64_MAX);
	return 0;
}
