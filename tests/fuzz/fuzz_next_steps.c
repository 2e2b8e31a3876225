// SPDX-License-Identifier: GPL-2.0-or-later
/* What vmtwind reads of crm_simulate's graph and report. */
#include "tests/fuzz/fuzz.h"

#include "base/conf/duration.h"
#include "cluster/master/fencing/next_steps.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct master_next_fencing f, any;
	char id[MASTER_NEXT_ID], *text = strndup((const char *)data, size);
	require(text != NULL);
	if (master_next_fences(text, 2, &f)) {
		require(master_next_fences(text, 0, &any));
		require(f.node[0] && f.delay_s <= VT_TIME_MAX_S && f.timeout_s <= VT_TIME_MAX_S);
	}
	if (master_next_starts_vm(text, "vm1", id))
		require(strstr(text, id) != NULL);
	(void)master_next_node_joins(text);
	(void)master_next_has_failed(text, "vm1");
	(void)master_next_is_stopping(text, "vm1");
	free(text);
	return 0;
}
