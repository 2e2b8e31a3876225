// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Switches on a host that a fencing has left off. A BMC gets little time, because the VMs wait
 * meanwhile and fence_vmtwin can do without it. Pacemaker may thus abort a slow BMC's reboot
 * between "off" and "on".
 */
#include <poll.h>
#include <syslog.h>

#include "base/marks/site_down.h"
#include "crm-config/site/setup/setup.h"

#define GOES_OFF_MS 60000
#define POLL_MS 3000

/* Whoever has disabled the device, or replaced its reboot, does not want the host switched on. */
static bool is_in_use(const struct setup *s, const char *host)
{
	if (config_power_option(setup_bmc_of(s, host), "pcmk_reboot_action"))
		return false;
	for (const struct config_device *d = s->cib.device; d < s->cib.device + s->cib.devices; d++)
		if (!d->disabled && config_device_covers(d, host) &&
		    strcmp(d->agent, setup_bmc_of(s, host)->agent) == 0)
			return true;
	return false;
}

int setup_switch_on(struct setup *s, const char *host)
{
	if (setup_inspect_local(s) < 0)
		return -EINVAL;
	if (strcmp(host, s->peer) != 0 || !is_in_use(s, host))
		return 0;
	uint64_t end_ns = vt_boottime_in_ms(GOES_OFF_MS);
	enum setup_power power;
	while ((power = setup_bmc_do(s, host, "status")) != SETUP_OFF && vt_ms_until(end_ns) > 0 &&
	       setup_both_are_online(s) < 0)
		poll(NULL, 0, POLL_MS);
	if (power == SETUP_SILENT)
		syslog(LOG_NOTICE,
		       "the BMC of %s does not answer; if that host is off, switch it on by hand",
		       host);
	if (power != SETUP_OFF || vt_site_goes_down())
		return 0;
	bool on = setup_bmc_do(s, host, "on") == SETUP_ON;
	syslog(on ? LOG_NOTICE : LOG_ERR, "the fencing has left %s off; %s", host,
	       on ? "its BMC has switched it on"
		  : "its BMC does not switch it on, so do that by hand");
	return on ? 0 : -EIO;
}
