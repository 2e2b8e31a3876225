// SPDX-License-Identifier: GPL-2.0-or-later
/* A packet between master and worker. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/wmsg.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct wmsg_msg msg;
	static uint8_t out[WMSG_PACKET_MAX];
	int rc = wmsg_decode(&msg, data, size);
	require(rc == 0 || rc == -EBADMSG);
	if (rc < 0)
		return 0;
	int len = wmsg_encode(&msg, out);
	require(len == (int)size && memcmp(out, data, size) == 0);
	return 0;
}
