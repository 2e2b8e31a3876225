// SPDX-License-Identifier: GPL-2.0-or-later
/* A message of the CPG group of errands. */
#include "tests/fuzz/fuzz.h"

#include "cluster/errand/lack.h"
#include "protocol/wire/errand.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static uint8_t out[ERRAND_PACKET_MAX];
	struct errand_msg msg;
	int rc = errand_decode(&msg, data, size);
	require(rc == 0 || rc == -EBADMSG || rc == -EPROTONOSUPPORT);
	if (rc < 0)
		return 0;
	require(strlen(lack_decode(msg.text).text) <= strlen(msg.text));
	int len = errand_encode(&msg, out);
	require(len == (int)size && memcmp(out, data, size) == 0);
	return 0;
}
