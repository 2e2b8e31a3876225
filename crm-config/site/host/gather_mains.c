// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/host/mains.h"

#include <string.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/paths.h"

#define ANSWER_MS 6000
#define POLICY "Power Restore Policy : "

/*
 * The policy "previous" is not enough: a host that its UPS shut down was off when the power failed.
 */
const char *host_mains_warning(const struct config_power *bmc, const char *host,
			       char out[VT_ADVICE_MAX])
{
	static const char *const flags[][2] = {{"ip", "-H"},
					       {"ipport", "-p"},
					       {"username", "-U"},
					       {"cipher", "-C"},
					       {"privlvl", "-L"}};
	const char *argv[16] = {config_power_option(bmc, "ipmitool_path"), "-Ilanplus", "chassis",
				"status"},
		   **word = argv + 4;
	char output[2048] = "";
	for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
		const char *value = config_power_option(bmc, flags[i][0]);
		if (!value)
			continue;
		word[0] = flags[i][1];
		word[1] = value;
		word += 2;
	}
	const struct vt_run how = {VT_CAPTURE, VT_DROP, .captured = output, .cap = sizeof output};
	bool answers = argv[0] && strncmp(argv[0], VT_BMC_DIR, strlen(VT_BMC_DIR)) == 0 &&
		       vt_run_with(argv, ANSWER_MS, &how) == 0;
	if (!answers || !(strstr(output, POLICY "always-off") || strstr(output, POLICY "previous")))
		return NULL;
	vt_message(out, VT_ADVICE_MAX,
		   "%s may stay off when the power returns, and the VMs would wait for it; change "
		   "that in its firmware, or run `ipmitool chassis policy always-on` there",
		   host);
	return out;
}
