// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/state.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/paths.h"

#define PATH VT_STATE_DIR "/" VT_STATE_FILE

struct json_object *vt_state_load(struct vt_fail *fail)
{
	struct json_object *state = vt_json_load(PATH);
	if (!state)
		vt_fail(fail, -errno,
			"cannot read " PATH ": %s; run `systemctl restart vmtwin-watch`",
			strerror(errno));
	return state;
}

static long long age_s(const struct json_object *state, const char *key)
{
	return llabs(time(NULL) - vt_json_get_number(state, key));
}

bool vt_state_is_fresh(const struct json_object *state, struct vt_fail *fail)
{
	if (age_s(state, "written") > VT_STATE_OLD_S)
		vt_fail(fail, -ESTALE,
			"the state is %lld s old; run `systemctl restart vmtwin-watch`",
			age_s(state, "written"));
	else if (age_s(state, "time") > VT_STATE_OLD_S)
		vt_fail(fail, -ECONNREFUSED,
			"vmtwind does not answer; run `systemctl restart vmtwind`");
	else
		return true;
	return false;
}

bool vt_state_is_kept(void)
{
	struct json_object *state = vt_state_load(NULL);
	bool kept = age_s(state, "written") <= VT_STATE_OLD_S;
	json_object_put(state);
	return kept;
}
