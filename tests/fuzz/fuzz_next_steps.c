// SPDX-License-Identifier: GPL-2.0-or-later
/* What vmtwind reads of crm_simulate's graph and report. */
#include "tests/fuzz/fuzz.h"

#include "base/next_steps.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct vt_next_fencing f, any;
	char id[VT_NEXT_ID], *text = strndup((const char *)data, size);
	require(text != NULL);
	if (vt_next_fences(text, 2, &f)) {
		require(vt_next_fences(text, 0, &any));
		require(f.node[0] && f.delay_s <= VT_NEXT_MAX_S && f.timeout_s <= VT_NEXT_MAX_S);
	}
	if (vt_next_starts_vm(text, "vm1", id))
		require(strstr(text, id) != NULL);
	(void)vt_next_node_joins(text);
	(void)vt_next_has_failed(text, "vm1");
	(void)vt_next_is_stopping(text, "vm1");
	free(text);
	return 0;
}
