// SPDX-License-Identifier: GPL-2.0-or-later
/* A message of the CPG group of masters. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/group.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct group_msg msg;
	static uint8_t out[GROUP_PACKET_MAX];
	int rc = group_decode(&msg, data, size);
	require(rc == 0 || rc == -EBADMSG || rc == -EPROTONOSUPPORT);
	if (rc < 0)
		return 0;
	int len = group_encode(&msg, out);
	require(len == (int)size && memcmp(out, data, size) == 0);
	return 0;
}
