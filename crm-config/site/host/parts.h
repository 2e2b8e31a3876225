/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Internals of the host check: its evaluation, its gathering of facts, and its parsers. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_PARTS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_PARTS_H

#include <netinet/in.h>
#include <sys/socket.h>

#include "base/text/advice.h"
#include "base/os/distribution.h"
#include "vm/files/image.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"
#include "crm-config/site/host/host.h"

/* ---- the verdict (check*.c): pure ---------------------------------------------------------- */

#define HC_LOAD_MODULE(name) \
	"`modprobe " name "`, and `echo " name " >/etc/modules-load.d/" name ".conf`"

/* The inputs and outputs of an evaluation. Each hc_check_*() adds its findings to out. */
struct hc_judge {
	const struct cf_facts *f;
	const struct hc_host *host;
	const struct hc_peer *peer;
	struct cf_findings *out;
	/* Collects what keeps the domain from running here with all its data; may be NULL. */
	struct vt_ready *ready;
	/* Collects what would make a start on this host fail; may be NULL. */
	struct vt_ready *start;
};

/* Returns "this host", or the host's name if j->ready is set, since both hosts show readiness. */
const char *hc_here(const struct hc_judge *j);
/* Returns the name of the unit's other host. */
const char *hc_other_host(const struct hc_judge *j, const struct vt_unitconf *u);
/*
 * Adds a printf-formatted finding to j->out, and records it in j->ready if that is set. It is an
 * error if state is VT_READY_NO and cause is not VT_READY_DATA, else a warning. command is the
 * remedy to run on this host, or "".
 */
void hc_report_unready(const struct hc_judge *j, enum vt_ready_state state,
		       enum vt_ready_cause cause, const char *command, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));
/*
 * Records in j->start, if that is set, why the VM cannot start here. hc_report_unready() does this
 * itself for what the host lacks.
 */
void hc_record_start_obstacle(const struct hc_judge *j, const char *command, const char *text);
/*
 * Returns the shell command, built in out, that copies file from the unit's other host, or "" if
 * file is not an absolute path.
 */
const char *hc_fetch_command(const struct hc_judge *j, const struct vt_unitconf *u,
			     const char *file, char out[VT_READY_TEXT]);
/*
 * Returns the shell command, built in out, that copies all layers of the disk into the unit while
 * the VM runs, and switches to the copy.
 */
const char *hc_block_copy_command(const struct vt_unitconf *u, const struct hc_vdisk *d,
				  char out[VT_READY_TEXT]);

/* Returns the number of named units, limited to the size of the tables (VT_UNITS_MAX). */
unsigned hc_units(const struct cf_facts *f);
/* Returns true if vmtwin mirrors any named unit, or if no unit is named. */
bool hc_has_mirror(const struct cf_facts *f);
/* Returns true if any named unit is on DRBD. */
bool hc_has_drbd(const struct cf_facts *f);
/* Returns the model's entry for f->unit[number], or NULL if f->model is NULL or lacks it. */
const struct cf_unit *hc_model_unit(const struct cf_facts *f, unsigned number);
/* The command that makes SELinux allow VMs to use files on FUSE. */
#define HC_ALLOW_FUSE "setsebool -P virt_use_fusefs on"
#define HC_DEFINITION_MAX (VT_PATH_MAX + 160)
/* Writes the path of the XML definition of the unit's domain to out. Returns out. */
const char *hc_definition(const struct vt_unitconf *u, char out[HC_DEFINITION_MAX]);
/* Returns true if a version such as "1.2.3-x" is at least major.minor, or begins with no number. */
bool hc_version_at_least(const char *text, unsigned major, unsigned minor);

/* Checks program versions, the cluster's daemons and workers, and the kernel's features. */
void hc_check_programs(const struct hc_judge *j);
/* Checks that the clock is synchronised, and close to the other host's. */
void hc_check_clock(const struct hc_judge *j);
/* Checks which services start at boot, and that the configured watchdog exists. */
void hc_check_boot(const struct hc_judge *j);
/* Checks that SELinux and AppArmor let VMs use the units' files. */
void hc_check_security(const struct hc_judge *j);
/* Checks that this host is a node of the cluster, and how the hosts' names resolve. */
void hc_check_names(const struct hc_judge *j);
/* Checks each ring to the other host: link, route, pings, latency, MTU and speed. */
void hc_check_paths(const struct hc_judge *j);
/* Checks that no firewall blocks the units' data ports. */
void hc_check_ports(const struct hc_judge *j);
/* Checks the file system of each unit's store: type, free space, features and flush time. */
void hc_check_disks(const struct hc_judge *j);
/* Checks that libvirt answers, and runs hc_check_domain() for each named unit. */
void hc_check_domains(const struct hc_judge *j);
/* Checks that d, the domain of j->f->unit[number], could run here with all its data. */
void hc_check_domain(const struct hc_judge *j, unsigned number, const struct hc_domain *d);
/* Checks that the disks of d, the domain of j->f->unit[number], exist and are mirrored safely. */
void hc_check_vdisks(const struct hc_judge *j, unsigned number, const struct hc_domain *d);
/* Checks that the hosts have what domain d needs besides its disks. */
void hc_check_needs(const struct hc_judge *j, const struct vt_unitconf *u,
		    const struct hc_domain *d);
/*
 * If the guest may be unreachable over network n after a move, writes the reason to out and returns
 * out. Returns NULL otherwise.
 */
const char *hc_network_caveat(const struct hc_need *n, const char *domain, char out[VT_ADVICE_MAX]);
/* Checks DRBD's module and tools, and the file, volume and state of each unit on DRBD. */
void hc_check_drbd(const struct hc_judge *j);
/* Checks that the other host has the same configuration files, if its facts are given. */
void hc_check_same(const struct hc_judge *j);
/* Checks that corosync's messages are encrypted and signed. */
void hc_check_crypto(const struct hc_judge *j);

/* ---- finding out (gather*.c) ----------------------------------------------------------------- */

/*
 * The context of the hc_ask_*() functions. Each of them fills in its part of host, and runs in a
 * child process that is killed at its time limit. Their parameter `number` is ignored unless
 * described.
 */
struct hc_ask {
	const struct cf_facts *f;
	const char *unit_dir, *corosync_path, *host_path;
	struct hc_host *host; /* in memory that the parts' processes share */
};

/* Fills in a->host->system (kernel, clock, services, security), and the programs' versions. */
void hc_ask_system(const struct hc_ask *a, unsigned number);
/*
 * Tries to bind a TCP socket to a numeric address; port may be NULL. Returns HC_YES, HC_NO if the
 * address is not local or the port is in use, or HC_UNKNOWN. Names are not resolved, because that
 * may take long.
 */
enum hc_tristate hc_can_listen(const char *address, const char *port);
/* Tests whether the kernel gives a worker FUSE and io_uring, and stores the results in s. */
void hc_inspect_worker_needs(struct hc_system *s);
/* Adds findings to out for the results of hc_inspect_worker_needs(). */
void hc_check_worker_needs(const struct hc_system *s, struct cf_findings *out);
/* Fills in a->host->cluster by querying corosync, vmtwind and dpkg. */
void hc_ask_cluster(const struct hc_ask *a, unsigned number);
/* Resolves the host names in a->host->names. */
void hc_ask_names(const struct hc_ask *a, unsigned number);
/* Tests the network path a->host->path[number], and stores the results there. */
void hc_ask_path(const struct hc_ask *a, unsigned number);
/* Tests the file system of that unit's store, and fills in a->host->disk[number]. */
void hc_ask_disk(const struct hc_ask *a, unsigned number);
/* Fills in a->host->drbd with DRBD's programs and running resources. */
void hc_ask_drbd(const struct hc_ask *a, unsigned number);
/* Inspects that unit's DRBD files and backing device, and fills in a->host->volume[number]. */
void hc_ask_volume(const struct hc_ask *a, unsigned number);
/* Fills in a->host->vms with the host's memory and each named unit's domain. */
void hc_ask_vms(const struct hc_ask *a, unsigned number);

/* A connection to this host's libvirt. It caches answers, so that they serve all domains. */
struct hc_libvirt;
/*
 * Connects to libvirt. Returns a handle for hc_libvirt_close(), or NULL if memory runs out. A
 * handle is returned even if libvirt does not answer; trouble then has the reason, else "".
 */
struct hc_libvirt *hc_libvirt_open(char *problem, size_t cap);
void hc_libvirt_close(struct hc_libvirt *l);
/* Returns true if libvirt still answers on this connection. */
bool hc_libvirt_lives(const struct hc_libvirt *l);
/* Returns the virConnectPtr, which l still owns, or NULL if the connection failed. */
void *hc_libvirt_connection(const struct hc_libvirt *l);
/*
 * Sets d->autostart and d->running for the domain called name, and returns its persistent and its
 * live XML. The caller frees both strings; each is NULL if libvirt has none.
 */
void hc_libvirt_domain(struct hc_libvirt *l, const char *name, struct hc_domain *d,
		       char **persistent, char **live);
/*
 * Records in d whether libvirt has the domain's networks, secrets, filters and pools, supports its
 * machine and CPU, and has another VM with its name or UUID.
 */
void hc_libvirt_needs(struct hc_libvirt *l, const struct vt_unitconf *u, const struct def_vm *def,
		      struct hc_domain *d);
/* Stores libvirt's and QEMU's versions, the CPU, machine types and active networks in own. */
void hc_libvirt_facts(struct hc_libvirt *l, struct hc_facts *own);

/*
 * Fills in d for the unit's domain, from the definition that would be started here and from the
 * live one. config is the file that its resource names, or "" for the default.
 */
void hc_inspect_domain(struct hc_libvirt *l, const struct vt_unitconf *u, const char *config,
		       struct hc_domain *d);
/*
 * Records in d where the data of def's disks is, and whether this host has it. libvirt is a
 * virConnectPtr. If live is set, def is the running VM's, and adds to what d already has.
 */
void hc_inspect_disks(const struct vt_unitconf *u, void *libvirt, const struct def_vm *def,
		      bool live, struct hc_domain *d);
/* Records in d whether this host has the files and devices that the domain needs. */
void hc_inspect_needs(const struct vt_unitconf *u, struct hc_domain *d);
/* Sets m to this host's total and available memory and huge pages. */
void hc_inspect_memory(struct hc_memory *m);
/* Adds the domain's memory to the "coming" counters of m, unless it already runs here. */
void hc_memory_add(struct hc_memory *m, const struct hc_domain *d);
/*
 * Returns m's entry for the domain's huge page size, or NULL if it uses none or the host has none.
 */
const struct hc_pages *hc_pages_of(const struct hc_memory *m, const struct hc_domain *d);
/* Appends this host's network interfaces, except lo and those of VMs, to the word list out. */
void hc_list_interfaces(char *out, size_t cap);
/* Writes to out the installed programs that a domain may need, or "none". */
void hc_list_programs(char *out, size_t cap);

/* Stores the digests of the configuration files in a->host->own. Runs in the calling process. */
void hc_ask_digests(const struct hc_ask *a);

/*
 * Runs program with up to two arguments (NULL ends them) for at most 1.5 s, and stores its standard
 * output in out. Returns its exit code or a negative errno, like vt_run().
 */
int hc_run(const char *program, const char *word1, const char *word2, char *out, size_t cap);
/*
 * Returns true if systemd starts the unit ("x.service") at boot, judged by the links that
 * `systemctl enable` makes.
 */
bool hc_wanted_at_boot(const char *name);

struct hc_address {
	struct sockaddr_storage addr;
	socklen_t len;
};

/* Resolves a name or numeric address to its first address. Returns 0, or getaddrinfo()'s error. */
int hc_resolve(const char *text, struct hc_address *out);
/* Returns the speed in Mbit/s of the local interface with this address, or 0 if it is unknown. */
long hc_speed_mbit(const char *own_address);
/* Returns true if a and b are the same IPv4 or IPv6 address. Ports are ignored. */
bool hc_same_address(const struct sockaddr *a, const struct sockaddr *b);
bool hc_loopback(const struct sockaddr *a);
/* Writes the address in numeric form to out, or "" if it is neither IPv4 nor IPv6. */
void hc_address_text(const struct sockaddr *a, char out[HC_ADDR_MAX]);

/*
 * Pings other from own, to measure the latency and the largest packet that gets through. Sets sent,
 * answered, median_us, ping_error and mtu_passed of p; p->mtu must be set.
 */
void hc_ping(struct hc_path *p, const struct hc_address *own, const struct hc_address *other);
/*
 * Tries a TCP connection from own to that port of other. Returns HC_PORT_OPEN, HC_PORT_REFUSED,
 * HC_PORT_SILENT after limit_ms or another error, or HC_PORT_UNASKED if no socket can be bound.
 */
enum hc_port hc_try_port(const struct hc_address *own, const struct hc_address *other,
			 uint16_t port, int limit_ms);

/* ---- pure parsers of what is read ------------------------------------------------------------ */

/* Parses a domain's XML into d, adding its disks and needs. Returns 0, or -EINVAL with fail. */
int hc_domain_parse(struct hc_domain *d, const char *xml, struct vt_fail *fail);
/*
 * Adds a need to d; `of` is the target of the disk that it belongs to, or "". Returns the new
 * entry, or NULL if it exists already, the name is empty or too long, or the table is full.
 */
struct hc_need *hc_need_add(struct hc_domain *d, enum def_need_kind kind, const char *of,
			    const char *name);
/* Returns true if the guest keeps data in a need of this kind. */
bool hc_need_has_data(enum def_need_kind kind);
/*
 * Adds to d the risks of the running VM, whatever its definition says: its worst cache mode and the
 * other places that it writes to. Sets d->live_unknown if xml is NULL or invalid.
 */
void hc_domain_add_live(struct hc_domain *d, const char *xml);
/*
 * Appends word to a space-separated list, unless it is there already, is empty or has blanks. If it
 * does not fit, " ..." is appended instead. Returns false if the list is truncated, by this call or
 * an earlier one.
 */
bool hc_word_add(char *list, size_t cap, const char *word);
/* Returns true if list contains word, or is truncated ("...") and so might contain it. */
bool hc_word_in(const char *list, const char *word);
/*
 * Stores in facts the CPU's vendor and model, and the machine types for arch, from the XML of
 * virConnectGetCapabilities(). Returns 0 or -EINVAL.
 */
int hc_capabilities_parse(struct hc_facts *facts, const char *xml, const char *arch);
/*
 * Returns true if, by this output of `nft list ruleset`, a rule or a chain's policy may drop or
 * reject an incoming packet.
 */
bool hc_nft_filters(const char *ruleset);
/*
 * Finds the mount that holds path in the text of mountinfo(5). Stores its file system type, and
 * whether an option disables barriers. Returns false if there is no such mount.
 */
bool hc_mount_of(const char *mountinfo, const char *path, char type[HC_TYPE_MAX], bool *no_barrier);
/* Parses the output of `drbdsetup status --verbose` (DRBD 8.4 or 9) into d's resources. */
void hc_status_parse(struct hc_drbd *d, const char *text);
/*
 * Returns the version of DRBD's internal metadata in block, a device's last whole 4 KiB, or
 * HC_META_NONE.
 */
enum hc_meta hc_meta_of(const uint8_t block[HC_META_BYTES]);
/* Returns true if swaps, the text of /proc/swaps, lists the device. */
bool hc_is_swap(const char *swaps, const char *device);
/* Writes the device's mount point, by the text of mountinfo(5), to out. Returns false if none. */
bool hc_mounted_at(const char *mountinfo, unsigned major, unsigned minor, char *out, size_t cap);
/* Copies to out the first non-empty line of drbdadm's errors that is not from modinfo, or "". */
void hc_first_drbdadm_error(const char *text, char *out, size_t cap);
/* Sorts values in place and returns their median, or 0 if count is 0. */
uint32_t hc_median(uint32_t *values, unsigned count);
/*
 * Copies the first dotted version number in text, as in "Pacemaker 2.1.5-1" or "version '3.1.7'",
 * to out. out is "" if there is none.
 */
void hc_version_of(const char *text, char out[HC_VERSION_MAX]);
/*
 * Returns true if the last assignment to variable in the shell script text gives it this value.
 * Returns `before` if the script has no such assignment.
 */
bool hc_script_sets(const char *text, const char *variable, const char *value, bool before);

/* check_working.c */
/*
 * Reports a need that may not work: a dead uplink, no IOMMU, an unreachable server or a missing
 * time zone. subject names it in messages, as in "bridge of domain vm1".
 */
void hc_check_working(const struct hc_judge *j, const struct vt_unitconf *u,
		      const struct hc_need *n, const char *subject);
/* Reports a file or medium of the domain that is on a share which does not answer. */
void hc_check_answers(const struct hc_judge *j, const struct vt_unitconf *u,
		      const struct hc_domain *d);
/* Reports each feature of the domain that vmtwin cannot verify and that nobody has tried. */
void hc_check_doubts(const struct hc_judge *j, const struct vt_unitconf *u,
		     const struct hc_domain *d);
/*
 * Warns if the guest's clock uses local time and the hosts' time zones differ. For readiness it
 * only passes this host's zone on, and vmtwind compares it with the other host's.
 */
void hc_check_zone(const struct hc_judge *j, const struct vt_unitconf *u,
		   const struct hc_domain *d);
/* Describes a need of d if it is a doubt that nobody has tried. Returns out, or else NULL. */
const char *hc_doubt_text(const struct hc_domain *d, const struct hc_need *doubt,
			  const char *domain, char out[VT_READY_TEXT]);

/*
 * Returns how the bridge or interface called name is connected to the outside. net_dir is
 * /sys/class/net. Defined in gather_carrier.c.
 */
enum hc_uplink hc_uplink_of(const char *net_dir, const char *name);

/* Adds a need of kind DEF_DOUBT (vm/definition/kinds.h) to d. reason is not copied. See domain.c. */
void hc_doubt_add(struct hc_domain *d, const struct def_vm *def, const char *name,
		  const char *reason);

#endif
