// SPDX-License-Identifier: GPL-2.0-or-later
/* Any bytes as a job's record, and as a host's history. What is accepted is written the same. */
#include "tests/fuzz/fuzz.h"

#include <glib.h>

#include "vm/job/record.h"
#include "vm/unit/history.h"

static void decode(const char *text)
{
	static struct job_record record, again;
	char shown[VT_JOB_TEXT];
	struct unit_history history;
	if (unit_history_decode(&history, text))
		require(history.files <= UNIT_FILES_OUTSIDE);
	if (!job_record_decode(&record, text))
		return;
	require(strchr(vt_job_text(&record.job, "vm1", shown), '\n') == NULL);
	g_autofree char *written = job_record_encode(&record);
	require(job_record_decode(&again, written));
	require(again.job.phase == record.job.phase && strcmp(again.words, record.words) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size);
	decode(text);
	free(text);
	return 0;
}
