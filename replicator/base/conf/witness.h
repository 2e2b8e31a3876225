/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A witness is an address that a host probes to find out whether it is the one that is cut off, in
 * a cluster of two without a quorum device. This file parses the list of witnesses
 * (vmtwind.conf(5)) and the reports of the prober (cluster/witness). Does no I/O.
 */
#ifndef VMTWIN_BASE_CONF_WITNESS_H
#define VMTWIN_BASE_CONF_WITNESS_H

#include <netinet/in.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "base/log.h"

#define VT_WITNESSES_MAX 8
#define VT_WITNESS_TEXT 64
#define VT_WITNESS_LINE_MAX 64

enum vt_witness_kind { VT_WITNESS_PING, VT_WITNESS_TCP };

struct vt_witness {
	enum vt_witness_kind kind;
	struct sockaddr_storage addr; /* IPv4 or IPv6; the port is 0 for ping */
	socklen_t addr_len;
	/* as written: "ping:192.0.2.1", "tcp:192.0.2.1:443", "tcp:[2001:db8::1]:443" */
	char text[VT_WITNESS_TEXT];
};

struct vt_witness_conf {
	unsigned count; /* 0: none */
	bool all;	/* each of them must answer; else any one will do */
	struct vt_witness witness[VT_WITNESSES_MAX];
};

/* One round of the prober. */
struct vt_witness_report {
	/* CLOCK_BOOTTIME before the round's first packet. An answer is proof for that moment. */
	uint64_t sent_ns;
	/* Bit i is set if witness i has answered. */
	uint32_t answered;
};

/*
 * Parses "ping:ADDRESS" or "tcp:ADDRESS:PORT" into *w. Returns 0, or -EINVAL with a message in
 * fail. The address must be numeric, because a name needs a name server, which may be cut off too.
 * Loopback, multicast and similar addresses are refused.
 */
int vt_witness_parse(struct vt_witness *w, const char *text, struct vt_fail *fail);
/* Returns true if the witness has this IP address, ignoring ports. A NULL addr gives false. */
bool vt_witness_has_address(const struct vt_witness *w, const struct sockaddr *addr);
/* Returns true if address is the witness's numeric address in any spelling; false for a name. */
bool vt_witness_has_text(const struct vt_witness *w, const char *address);
/*
 * Parses a list of witnesses, separated by spaces, into conf; conf->all is left unchanged. Returns
 * 0, or -EINVAL with a message in fail, also for an empty list or a duplicate.
 */
int vt_witness_list_parse(struct vt_witness_conf *conf, const char *value, struct vt_fail *fail);
/*
 * Returns true if the bits in answered satisfy the configuration: all witnesses, or any one.
 * Returns false if none is configured.
 */
bool vt_witness_reached(const struct vt_witness_conf *conf, uint32_t answered);

/*
 * Writes the report as "witness SENT_NS ANSWERED\n" to line, which has VT_WITNESS_LINE_MAX bytes.
 * Returns its length.
 */
size_t vt_witness_format(const struct vt_witness_report *report, char *line);
/* Parses a line of vt_witness_format(), with its newline, into *report. Returns 0, or -EBADMSG. */
int vt_witness_report_parse(struct vt_witness_report *report, const char *line, size_t len);

#define VT_ECHO_HEADER 8 /* bytes of ICMP and ICMPv6 alike: type, code, checksum, id, number */
/*
 * Returns the checksum (RFC 1071) of an ICMP packet whose checksum field is still 0. The caller
 * stores it with the high byte first.
 */
uint16_t vt_echo_checksum(const uint8_t *data, size_t len);
/*
 * Returns true if the packet is the reply to the echo request with this payload. six selects
 * ICMPv6. ip_header says that the packet begins with an IPv4 header, as on raw sockets.
 */
bool vt_witness_echo_reply(const uint8_t *data, size_t len, bool six, bool ip_header,
			   uint64_t payload);

#endif
