/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the parts of the check share. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_PARTS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_PARTS_H

#include <netinet/in.h>
#include <sys/socket.h>

#include "base/text/advice.h"
#include "base/os/distribution.h"
#include "vm/domain/image.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"
#include "crm-config/site/host/host.h"

/* ---- the verdict (check*.c): pure ---------------------------------------------------------- */

#define HC_LOAD_MODULE(name) \
	"`modprobe " name "`, and `echo " name " >/etc/modules-load.d/" name ".conf`"

struct hc_judge {
	const struct cf_facts *f;
	const struct hc_host *host;
	const struct hc_peer *peer;
	struct cf_findings *out;
	/* gets what keeps the domain from running here with all its data; NULL: not asked */
	struct vt_ready *ready;
	struct vt_ready *start; /* the same for what would make a start here fail */
};

/* "this host"; for readiness, which is shown on both hosts, its name. */
const char *hc_here(const struct hc_judge *j);
/* The unit's other host, for a command. */
const char *hc_other_host(const struct hc_judge *j, const struct vt_unitconf *u);
/* A finding that also concerns readiness. command helps on this host; "": none does. */
void hc_unready(const struct hc_judge *j, enum vt_ready_state state, enum vt_ready_cause cause,
		const char *command, const char *fmt, ...) __attribute__((format(printf, 5, 6)));
/* For j->start. hc_unready() does this itself for what the host lacks. */
void hc_no_start(const struct hc_judge *j, const char *command, const char *text);
/* The command that copies a file from the other host. */
const char *hc_fetch(const struct hc_judge *j, const struct vt_unitconf *u, const char *file,
		     char out[VT_READY_TEXT]);
/* The command that copies all layers of a disk into the unit while the VM runs, and switches to it.
 */
const char *hc_block_copy(const struct vt_unitconf *u, const struct hc_vdisk *d,
			  char out[VT_READY_TEXT]);

/* How many of the named units have a place in the tables. */
unsigned hc_units(const struct cf_facts *f);
/* Some named unit is vmtwin's to mirror; some is on DRBD. */
bool hc_has_mirror(const struct cf_facts *f);
bool hc_has_drbd(const struct cf_facts *f);
/* The named unit of that number with its keys of the cluster; NULL: f->model is. */
const struct cf_unit *hc_model_unit(const struct cf_facts *f, unsigned number);
/* Where the definition of the unit's domain is kept. */
#define HC_ALLOW_FUSE "setsebool -P virt_use_fusefs on"
#define HC_DEFINITION_MAX (VT_PATH_MAX + 160)
const char *hc_definition(const struct vt_unitconf *u, char out[HC_DEFINITION_MAX]);
/* "1.2.3-x" is at least major.minor. A text that begins with no number is. */
bool hc_version_at_least(const char *text, unsigned major, unsigned minor);

void hc_check_programs(const struct hc_judge *j);
void hc_check_clock(const struct hc_judge *j);
void hc_check_boot(const struct hc_judge *j);
void hc_check_security(const struct hc_judge *j);
void hc_check_names(const struct hc_judge *j);
void hc_check_paths(const struct hc_judge *j);
void hc_check_ports(const struct hc_judge *j);
void hc_check_disks(const struct hc_judge *j);
void hc_check_domains(const struct hc_judge *j);
void hc_check_domain(const struct hc_judge *j, unsigned number, const struct hc_domain *d);
void hc_check_vdisks(const struct hc_judge *j, unsigned number, const struct hc_domain *d);
void hc_check_needs(const struct hc_judge *j, const struct vt_unitconf *u,
		    const struct hc_domain *d);
/* Why the guest may be out of reach after a move, although it runs. NULL: there is no such reason.
 */
const char *hc_network_caveat(const struct hc_need *n, const char *domain, char out[VT_ADVICE_MAX]);
void hc_check_drbd(const struct hc_judge *j);
void hc_check_same(const struct hc_judge *j);
void hc_check_crypto(const struct hc_judge *j);

/* ---- finding out (gather*.c) ----------------------------------------------------------------- */

struct hc_ask {
	const struct cf_facts *f;
	const char *unit_dir, *corosync_path, *host_path;
	struct hc_host *host; /* in memory that the parts' processes share */
};

/* Each fills in its part; run in a process of its own, which is killed when its time is over. */
void hc_ask_system(const struct hc_ask *a, unsigned number);
/* Tries to bind a TCP socket. A name is not resolved, because that may take long. */
enum hc_truth hc_can_listen(const char *address, const char *port);
/* Tries whether the kernel gives a worker FUSE and io_uring, and reports the result. */
void hc_look_at_worker_needs(struct hc_system *s);
void hc_check_worker_needs(const struct hc_system *s, struct cf_findings *out);
void hc_ask_cluster(const struct hc_ask *a, unsigned number);
void hc_ask_names(const struct hc_ask *a, unsigned number);
void hc_ask_path(const struct hc_ask *a, unsigned number);
void hc_ask_disk(const struct hc_ask *a, unsigned number);
void hc_ask_drbd(const struct hc_ask *a, unsigned number);
void hc_ask_volume(const struct hc_ask *a, unsigned number);
void hc_ask_vms(const struct hc_ask *a, unsigned number);

/* libvirt on this host, and what it has told so far: that is asked once for all domains. */
struct hc_libvirt;
/* NULL: no memory. Also if libvirt does not answer: trouble then says why, else it is "". */
struct hc_libvirt *hc_libvirt_open(char *trouble, size_t cap);
void hc_libvirt_close(struct hc_libvirt *l);
/* libvirt still answers on that connection. */
bool hc_libvirt_lives(const struct hc_libvirt *l);
/* A virConnectPtr, or NULL. */
void *hc_libvirt_connection(const struct hc_libvirt *l);
/* What libvirt here knows of a domain. The texts are to be freed; NULL: it has none. */
void hc_libvirt_domain(struct hc_libvirt *l, const char *name, struct hc_domain *d,
		       char **persistent, char **live);
/* Networks, secrets, filters and pools of the domain, and its machine and CPU. */
void hc_libvirt_needs(struct hc_libvirt *l, const struct vt_unitconf *u, const struct def_vm *def,
		      struct hc_domain *d);
/* Versions, CPU, machine types and networks, as the other host compares them. */
void hc_libvirt_facts(struct hc_libvirt *l, struct hc_facts *own);

/*
 * All about the unit's domain, by the definition that would be started here, and by the live one.
 * config: the file that its resource names; "": the default.
 */
void hc_look_at_domain(struct hc_libvirt *l, const struct vt_unitconf *u, const char *config,
		       struct hc_domain *d);
/* Where the data of the disks is that def names. live: of the running VM; it is added. */
void hc_look_at_disks(const struct vt_unitconf *u, void *libvirt, const struct def_vm *def,
		      bool live, struct hc_domain *d);
/* Whether this host has the files and devices that the domain needs. */
void hc_look_at_needs(const struct vt_unitconf *u, struct hc_domain *d);
void hc_look_at_memory(struct hc_memory *m);
/* Counts the domain among those that would come, unless it runs here. */
void hc_memory_add(struct hc_memory *m, const struct hc_domain *d);
/* Its huge pages in m; NULL: this host has none of that size. */
const struct hc_pages *hc_pages_of(const struct hc_memory *m, const struct hc_domain *d);
/* The names of this host's network interfaces, as the other host compares them. */
void hc_list_interfaces(char *out, size_t cap);
/* Which of the programs that a domain may need are here, for the same purpose. */
void hc_list_programs(char *out, size_t cap);

/* Digests of what is configured; not in a process of its own. */
void hc_ask_digests(const struct hc_ask *a);

/* Its standard output; ends within 1.5 s. As vt_run. */
int hc_run(const char *program, const char *word1, const char *word2, char *out, size_t cap);
/* systemd starts it at boot; by the links that `systemctl enable` makes. name: "x.service". */
bool hc_wanted_at_boot(const char *name);

struct hc_address {
	struct sockaddr_storage addr;
	socklen_t len;
};

/* A name or an address in numbers. 0, or getaddrinfo's error. */
int hc_resolve(const char *text, struct hc_address *out);
/* Of the device that has this address. 0: it does not say. */
long hc_speed_mbit(const char *own_address);
bool hc_same_address(const struct sockaddr *a, const struct sockaddr *b);
bool hc_loopback(const struct sockaddr *a);
/* In numbers. */
void hc_address_text(const struct sockaddr *a, char out[HC_ADDR_MAX]);

/* Echo requests from own to other: how long answers take, and which size gets through. Fills sent,
 * answered, median_us, ping_error, mtu_passed; mtu must be known. */
void hc_ping(struct hc_path *p, const struct hc_address *own, const struct hc_address *other);
/* What becomes of a connection to that port there, within limit_ms. */
enum hc_port hc_try_port(const struct hc_address *own, const struct hc_address *other,
			 uint16_t port, int limit_ms);

/* ---- pure parsers of what is read ------------------------------------------------------------ */

/* A domain's XML, as libvirt or a file has it. 0 or -EINVAL with fail. */
int hc_domain_parse(struct hc_domain *d, const char *xml, struct vt_fail *fail);
/* Adds to what the domain needs, once; a name that is empty or too long is passed over. of: the
 * disk, or "". NULL: it was not added. */
struct hc_need *hc_need_add(struct hc_domain *d, enum def_need_kind kind, const char *of,
			    const char *name);
/* The guest keeps data in such a thing. */
bool hc_need_has_data(enum def_need_kind kind);
/* Adds what the running VM risks, whatever its definition says. xml NULL: libvirt gave none. */
void hc_domain_add_live(struct hc_domain *d, const char *xml);
/* Adds a word to a list of words; what doesn't fit becomes " ...". False: so it was, now or
 * before. */
bool hc_word_add(char *list, size_t cap, const char *word);
/* The list has the word, or ends with "..." and may have it. */
bool hc_word_in(const char *list, const char *word);
/* virConnectGetCapabilities(): vendor and model of the CPU, machine types of the host's own
 * architecture. 0 or -EINVAL. */
int hc_capabilities_parse(struct hc_facts *facts, const char *xml, const char *arch);
/* What `nft list ruleset` prints: a packet that comes in may be dropped or rejected by a rule or by
 * a chain's policy. */
bool hc_nft_filters(const char *ruleset);
/* The line of mountinfo(5) that path is on: type and whether an option switches barriers off.
 * False: none. */
bool hc_mount_of(const char *mountinfo, const char *path, char type[HC_TYPE_MAX], bool *no_barrier);
/* What `drbdsetup status --verbose` prints, of DRBD 8.4 or 9. */
void hc_status_parse(struct hc_drbd *d, const char *text);
/* The last whole 4 KiB of a device: where DRBD's internal metadata has its head. */
enum hc_meta hc_meta_of(const uint8_t block[HC_META_BYTES]);
/* Of /proc/swaps: the device is one. */
bool hc_is_swap(const char *swaps, const char *device);
/* Where mountinfo(5) has the device mounted, into out; false: nowhere. */
bool hc_mounted_at(const char *mountinfo, unsigned major, unsigned minor, char *out, size_t cap);
/* The first line of a program's complaints that is one, of drbdadm: not modinfo's. */
void hc_complaint(const char *text, char *out, size_t cap);
/* The median; values are sorted. 0 for none. */
uint32_t hc_median(uint32_t *values, unsigned count);
/* The version in "Pacemaker 2.1.5-1" or "version '3.1.7'": from the first digit on. "": there is
 * none. */
void hc_version_of(const char *text, char out[HC_VERSION_MAX]);
/* The last line of a shell script that sets the variable gives it this value; before: none does. */
bool hc_script_sets(const char *text, const char *variable, const char *value, bool before);

/* check_working.c */
/* subject: "bridge of domain vm1" */
void hc_check_working(const struct hc_judge *j, const struct vt_unitconf *u,
		      const struct hc_need *n, const char *subject);
void hc_check_answers(const struct hc_judge *j, const struct vt_unitconf *u,
		      const struct hc_domain *d);
void hc_check_doubts(const struct hc_judge *j, const struct vt_unitconf *u,
		     const struct hc_domain *d);
/* Readiness only passes this host's zone on, and vmtwind compares it with the other one's. */
void hc_check_zone(const struct hc_judge *j, const struct vt_unitconf *u,
		   const struct hc_domain *d);
/* Describes a need of d if it is a doubt that nobody has tried. Returns out, or else NULL. */
const char *hc_doubt_text(const struct hc_domain *d, const struct hc_need *doubt,
			  const char *domain, char out[VT_READY_TEXT]);

/* gather_carrier.c: tells how a bridge or an interface leads out of the host. net_dir is
 * /sys/class/net. */
enum hc_uplink hc_uplink_of(const char *net_dir, const char *name);

/* domain.c: adds a need DEF_DOUBT, as vm/domain/kinds.h describes it. */
void hc_doubt_add(struct hc_domain *d, const struct def_vm *def, const char *name,
		  const char *reason);

#endif
