// SPDX-License-Identifier: GPL-2.0-or-later
/* The nodes that vmtwind's helper tells. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/nodelist.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct vt_nodes nodes;
	static uint8_t out[VT_NODES_PACKET_MAX];
	int rc = vt_nodes_decode(&nodes, data, size);
	require(rc == 0 || rc == -EBADMSG);
	if (rc < 0)
		return 0;
	require(nodes.count <= VT_NODES_MAX);
	for (unsigned i = 0; i < nodes.count; i++)
		require(nodes.node[i].id != 0 && nodes.node[i].rings <= WMSG_RINGS);
	require(size > sizeof out ||
		(vt_nodes_encode(&nodes, out) == (int)size && memcmp(out, data, size) == 0));
	return 0;
}
