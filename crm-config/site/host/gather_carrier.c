// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Finds out whether a guest on a bridge or a network interface could reach anything outside its
 * host. The bridge's own carrier does not show that, because each running guest's tap device gives
 * it one.
 */
#include <fcntl.h>
#include <net/if.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "crm-config/site/host/parts.h"

/* Of a bridge's ports, only those of the highest rank are its uplinks. */
enum rank {
	RANK_GUEST,   /* a tap device */
	RANK_VIRTUAL, /* a veth, a tunnel, or the own port of an Open vSwitch */
	RANK_CABLE,   /* a network card, or a bond or VLAN on top of some */
};

static bool has_file(const char *interface_dir, const char *name)
{
	return access(VT_WORD("%s/%s", interface_dir, name), F_OK) == 0;
}

/*
 * Returns the number in the file, or -1 if it is unreadable, as is the carrier of a down interface.
 */
static long number_of(const char *interface_dir, const char *name)
{
	char text[32];
	if (vt_read_file(VT_WORD("%s/%s", interface_dir, name), text, sizeof text, NULL) != 0)
		return -1;
	return strtol(text, NULL, 0);
}

static enum rank rank_of(const char *interface_dir)
{
	if (has_file(interface_dir, "tun_flags"))
		return RANK_GUEST;
	VT_DIR_EACH (e, interface_dir)
		if (vt_word_in("device bonding", e.name) || strncmp(e.name, "lower_", 6) == 0)
			return RANK_CABLE;
	return RANK_VIRTUAL;
}

static enum host_uplink uplink_of_bridge(const char *net_dir, const char *ports_dir)
{
	bool has_port[RANK_CABLE + 1] = {false}, has_carrier[RANK_CABLE + 1] = {false};
	VT_DIR_EACH (port, ports_dir) {
		const char *dir = VT_WORD("%s/%s", net_dir, port.name);
		enum rank rank = rank_of(dir);
		has_port[rank] = true;
		has_carrier[rank] |= number_of(dir, "carrier") == 1;
	}
	enum rank uplinks = has_port[RANK_CABLE] ? RANK_CABLE : RANK_VIRTUAL;
	if (!has_port[uplinks])
		return HOST_UPLINK_NONE;
	if (!has_carrier[uplinks])
		return HOST_UPLINK_DEAD;
	return uplinks == RANK_CABLE ? HOST_UPLINK_WIRED : HOST_UPLINK_OTHER;
}

enum host_uplink host_uplink_of(const char *net_dir, const char *name)
{
	const char *dir = VT_WORD("%s/%s", net_dir, name);
	if (has_file(dir, "brif")) {
		enum host_uplink uplink = uplink_of_bridge(net_dir, VT_WORD("%s/brif", dir));
		bool is_off = !(number_of(dir, "flags") & IFF_UP);
		return is_off && uplink != HOST_UPLINK_NONE ? HOST_UPLINK_DEAD : uplink;
	}
	/* libvirt switches the card of a macvtap on itself. Until then its carrier is not known. */
	return rank_of(dir) != RANK_GUEST && number_of(dir, "carrier") == 0 ? HOST_UPLINK_DEAD
									    : HOST_UPLINK_OTHER;
}
