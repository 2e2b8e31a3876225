// SPDX-License-Identifier: GPL-2.0-or-later
/* Resolves names and tests addresses and ports for vmtwin setup. */
#include <netdb.h>
#include <unistd.h>

#include "crm-config/site/host/parts.h"
#include "crm-config/site/setup/setup.h"
#include "base/version.h"
#include "protocol/system/probe.h"

#define PORT_MS 5000

/* The address from which this host would send there. Nothing is sent. */
static bool find_source(const struct host_address *to, struct host_address *from)
{
	int fd = socket(to->addr.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return false;
	from->len = sizeof from->addr;
	bool found = connect(fd, (const struct sockaddr *)&to->addr, to->len) == 0 &&
		     getsockname(fd, (struct sockaddr *)&from->addr, &from->len) == 0;
	close(fd);
	return found;
}

bool setup_is_local(const char *name)
{
	struct host_address address;
	struct vt_witness w = {};
	if (host_resolve(name, &address) != 0)
		return false;
	w.addr = address.addr;
	w.addr_len = address.len;
	return host_loopback((struct sockaddr *)&w.addr) || vt_probe_own(&w, 1);
}

int setup_resolve(struct setup *s, const char *name, char out[HOST_ADDR_MAX])
{
	struct host_address address;
	int error = host_resolve(name, &address);
	if (error)
		return setup_fail(s,
				  "the name '%s' does not resolve (%s); correct it, or put it into "
				  "/etc/hosts on both hosts",
				  name, gai_strerror(error));
	host_address_text((struct sockaddr *)&address.addr, out);
	if (setup_is_local(out))
		return setup_fail(s,
				  "%s (%s) is this host itself, and must be another machine; "
				  "correct it, or /etc/hosts",
				  name, out);
	return 0;
}

int setup_own_address(struct setup *s, const char *towards, char out[HOST_ADDR_MAX])
{
	struct host_address to, from;
	if (host_resolve(towards, &to) != 0 || !find_source(&to, &from))
		return setup_fail(s, "this host has no route to %s; see `ip route`", towards);
	host_address_text((struct sockaddr *)&from.addr, out);
	return 0;
}

int setup_need_port(struct setup *s, const char *address, unsigned port, const char *advice)
{
	struct host_address to;
	enum host_port got = HOST_PORT_SILENT;
	if (host_resolve(address, &to) == 0) {
		const struct host_address any = {.addr.ss_family = to.addr.ss_family,
						 .len = to.len};
		got = host_try_port(&any, &to, (uint16_t)port, PORT_MS);
	}
	if (got == HOST_PORT_OPEN || (got == HOST_PORT_REFUSED && !advice))
		return 0;
	if (got == HOST_PORT_REFUSED)
		return setup_fail(s, "nothing listens on TCP port %u of %s; %s", port, address,
				  advice);
	return setup_fail(s,
			  "TCP port %u of %s does not answer: that machine is off, or a firewall "
			  "is in the way (" VT_MANUAL "guide/INSTALL.md lists the ports)",
			  port, address);
}
