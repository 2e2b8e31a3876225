/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Internals of the host check: its evaluation, its gathering of facts, and its parsers. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_PARTS_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_PARTS_H

#include <glib.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "base/mounts/table.h"
#include "base/text/advice.h"
#include "base/os/distribution.h"
#include "vm/files/image.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"
#include "crm-config/site/host/host.h"

/* ---- the verdict (check*.c): pure ---------------------------------------------------------- */

#define HOST_LOAD_MODULE(name) \
	"`modprobe " name "`, and `echo " name " >/etc/modules-load.d/" name ".conf`"

/* The inputs and outputs of an evaluation. Each host_check_*() adds its findings to out. */
struct host_audit {
	const struct config_facts *f;
	const struct host_inventory *host;
	const struct host_peer *peer;
	struct findings *out;
	/* Collects what keeps the domain from running here with all its data; may be NULL. */
	struct vt_ready *ready;
	/* Collects what would make a start on this host fail; may be NULL. */
	struct vt_ready *start;
};

/* Returns "this host", or the host's name if j->ready is set, since both hosts show readiness. */
const char *host_here(const struct host_audit *j);
/* Returns the name of the unit's other host. */
const char *host_other_host(const struct host_audit *j, const struct vt_unitconf *u);
/*
 * Adds a printf-formatted finding to j->out, and records it in j->ready if that is set. It is an
 * error if state is VT_READY_NO and cause is not VT_READY_DATA, else a warning. command is the
 * remedy to run on this host, or "".
 */
void host_report_unready(const struct host_audit *j, enum vt_ready_state state,
			 enum vt_ready_cause cause, const char *command, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));
/*
 * Records in j->start, if that is set, why the VM cannot start here. host_report_unready() does
 * this itself for what the host lacks.
 */
void host_record_start_obstacle(const struct host_audit *j, const char *command, const char *text);
/*
 * Returns the shell command, built in out, that copies file from the unit's other host, or "" if
 * file is not an absolute path.
 */
const char *host_fetch_command(const struct host_audit *j, const struct vt_unitconf *u,
			       const char *file, char out[VT_READY_TEXT]);
/*
 * Returns the shell command, built in out, that copies all layers of the disk into the unit while
 * the VM runs, and switches to the copy.
 */
const char *host_block_copy_command(const struct vt_unitconf *u, const struct host_domain *domain,
				    const struct host_vdisk *d, char out[VT_READY_TEXT]);

/* Returns the number of named units, limited to the size of the tables (VT_UNITS_MAX). */
unsigned host_units(const struct config_facts *f);
/* Returns true if vmtwin mirrors any named unit, or if no unit is named. */
bool host_has_mirror(const struct config_facts *f);
/* Returns true if any named unit is on DRBD. */
bool host_has_drbd(const struct config_facts *f);
/* Returns the model's entry for f->unit[number], or NULL if f->model is NULL or lacks it. */
const struct config_unit *host_model_unit(const struct config_facts *f, unsigned number);
/* The command that makes SELinux allow VMs to use files on FUSE. */
#define HOST_ALLOW_FUSE "setsebool -P virt_use_fusefs on"
#define HOST_DEFINITION_MAX (VT_PATH_MAX + 160)
/* Writes the path of the XML definition of the unit's domain to out. Returns out. */
const char *host_definition(const struct vt_unitconf *u, char out[HOST_DEFINITION_MAX]);
/* Returns true if a version such as "1.2.3-x" is at least major.minor, or begins with no number. */
bool host_version_at_least(const char *text, unsigned major, unsigned minor);

/* Checks program versions, the cluster's daemons and workers, and the kernel's features. */
void host_check_programs(const struct host_audit *j);
/* Checks that the clock is synchronised, and close to the other host's. */
void host_check_clock(const struct host_audit *j);
/* Checks which services start at boot, and that the configured watchdog exists. */
void host_check_boot(const struct host_audit *j);
/* Checks that SELinux and AppArmor let VMs use the units' files. */
void host_check_security(const struct host_audit *j);
/* Checks that this host is a node of the cluster, and how the hosts' names resolve. */
void host_check_names(const struct host_audit *j);
/* Checks each ring to the other host: link, route, pings, latency, MTU and speed. */
void host_check_paths(const struct host_audit *j);
/* Checks that no firewall blocks the units' data ports. */
void host_check_ports(const struct host_audit *j);
/* Checks the file system of each unit's store: type, free space, features and flush time. */
void host_check_disks(const struct host_audit *j);
/* Checks that libvirt answers, and runs host_check_domain() for each named unit. */
void host_check_domains(const struct host_audit *j);
/* Checks that d, the domain of j->f->unit[number], could run here with all its data. */
void host_check_domain(const struct host_audit *j, unsigned number, const struct host_domain *d);
/* Checks that the disks of d, the domain of j->f->unit[number], exist and are mirrored safely. */
void host_check_vdisks(const struct host_audit *j, unsigned number, const struct host_domain *d);
/* Checks that the hosts have what domain d needs besides its disks. */
void host_check_needs(const struct host_audit *j, const struct vt_unitconf *u,
		      const struct host_domain *d);
/*
 * If the guest may be unreachable over network n after a move, writes the reason to out and returns
 * out. Returns NULL otherwise.
 */
const char *host_network_caveat(const struct host_domain *d, const struct host_need *n,
				const char *domain, char out[VT_ADVICE_MAX]);
/* Checks DRBD's module and tools, and the file, volume and state of each unit on DRBD. */
void host_check_drbd(const struct host_audit *j);
/* Checks that the other host has the same configuration files, if its facts are given. */
void host_check_same(const struct host_audit *j);
/* Checks that corosync's messages are encrypted and signed. */
void host_check_crypto(const struct host_audit *j);

/* ---- finding out (gather*.c) ----------------------------------------------------------------- */

/*
 * The context of the host_ask_*() functions. Each of them fills in its part of host, and runs in a
 * child process that is killed at its time limit. Their parameter `number` is ignored unless
 * described.
 */
struct host_ask {
	const struct config_facts *f;
	const char *unit_dir, *corosync_path, *host_path;
	struct host_inventory *host; /* in memory that the parts' processes share */
};

/* Fills in a->host->system (kernel, clock, services, security), and the programs' versions. */
void host_ask_system(const struct host_ask *a, unsigned number);
/*
 * Tries to bind a TCP socket to a numeric address; port may be NULL. Returns TRISTATE_YES,
 * TRISTATE_NO if the address is not local or the port is in use, or TRISTATE_UNKNOWN. Names are not
 * resolved, because that may take long.
 */
enum tristate host_can_listen(const char *address, const char *port);
/* Tests whether the kernel gives a worker FUSE and io_uring, and stores the results in s. */
void host_inspect_worker_needs(struct host_system *s);
/* Adds findings to out for the results of host_inspect_worker_needs(). */
void host_check_worker_needs(const struct host_system *s, struct findings *out);
/* Fills in a->host->cluster by querying corosync, vmtwind and dpkg. */
void host_ask_cluster(const struct host_ask *a, unsigned number);
/* Resolves the host names in a->host->names. */
void host_ask_names(const struct host_ask *a, unsigned number);
/* Tests the network path a->host->path[number], and stores the results there. */
void host_ask_path(const struct host_ask *a, unsigned number);
/* Tests the file system of that unit's store, and fills in a->host->disk[number]. */
void host_ask_disk(const struct host_ask *a, unsigned number);
/* Fills in a->host->drbd with DRBD's programs and running resources. */
void host_ask_drbd(const struct host_ask *a, unsigned number);
/* Inspects that unit's DRBD files and backing device, and fills in a->host->volume[number]. */
void host_ask_volume(const struct host_ask *a, unsigned number);
/* Fills in a->host->vms with the host's memory and each named unit's domain. */
void host_ask_vms(const struct host_ask *a, unsigned number);

/* A connection to this host's libvirt. It caches answers, so that they serve all domains. */
struct host_libvirt;
/*
 * Connects to libvirt. Returns a handle for host_libvirt_close(), even if libvirt does not answer;
 * problem then has the reason, else "".
 */
struct host_libvirt *host_libvirt_open(char *problem, size_t cap);
/* Closes the connection, and frees l with its cached answers. */
void host_libvirt_close(struct host_libvirt *l);
/* Returns true if libvirt still answers on this connection. */
bool host_libvirt_lives(const struct host_libvirt *l);
/* Returns the virConnectPtr, which l still owns, or NULL if the connection failed. */
void *host_libvirt_connection(const struct host_libvirt *l);
/*
 * Sets d->autostart and d->running for the domain called name, and returns its persistent and its
 * live XML. The caller frees both strings; each is NULL if libvirt has none.
 */
void host_libvirt_domain(struct host_libvirt *l, const char *name, struct host_domain *d,
			 char **persistent, char **live);
/*
 * Records in d whether libvirt has the domain's networks, secrets, filters and pools, supports its
 * machine and CPU, and has another VM with its name or UUID.
 */
void host_libvirt_needs(struct host_libvirt *l, const struct vt_unitconf *u,
			const struct def_vm *def, struct host_domain *d);
/* Stores libvirt's and QEMU's versions, the CPU, machine types and active networks in own. */
void host_libvirt_facts(struct host_libvirt *l, struct host_facts *own);

/*
 * Fills in d for the unit's domain, from the definition that would be started here and from the
 * live one. config is the file that its resource names, or "" for the default.
 */
void host_inspect_domain(struct host_libvirt *l, const struct vt_unitconf *u, const char *config,
			 struct host_domain *d);
/*
 * Records in d where the data of def's disks is, and whether this host has it. libvirt is a
 * virConnectPtr. If live is set, def is the running VM's, and adds to what d already has.
 */
void host_inspect_disks(const struct vt_unitconf *u, void *libvirt, const struct def_vm *def,
			bool live, struct host_domain *d);
/* Records in d whether this host has the files and devices that the domain needs. */
void host_inspect_needs(const struct vt_unitconf *u, struct host_domain *d);
/* Sets m to this host's total and available memory and huge pages. */
void host_inspect_memory(struct host_memory *m);
/* Adds the domain's memory to the "coming" counters of m, unless it already runs here. */
void host_memory_add(struct host_memory *m, const struct host_domain *d);
/*
 * Returns m's entry for the domain's huge page size, or NULL if it uses none or the host has none.
 */
const struct host_pages *host_pages_of(const struct host_memory *m, const struct host_domain *d);
/* Appends this host's network interfaces, except lo and those of VMs, to the word list out. */
void host_list_interfaces(char *out, size_t cap);
/* Writes to out the installed programs that a domain may need, or "none". */
void host_list_programs(char *out, size_t cap);

/* Stores the digests of the configuration files in a->host->own. Runs in the calling process. */
void host_ask_digests(const struct host_ask *a);

/*
 * Runs program with up to two arguments (NULL ends them) for at most 1.5 s, and stores its standard
 * output in out. Returns its exit code or a negative errno, like vt_run().
 */
int host_run(const char *program, const char *word1, const char *word2, char *out, size_t cap);
/*
 * Returns true if systemd starts the unit ("x.service") at boot, judged by the links that
 * `systemctl enable` makes.
 */
bool host_wanted_at_boot(const char *name);

struct host_address {
	struct sockaddr_storage addr;
	socklen_t len;
};

/* Resolves a name or numeric address to its first address. Returns 0, or getaddrinfo()'s error. */
int host_resolve(const char *text, struct host_address *out);
/* Returns the speed in Mbit/s of the local interface with this address, or 0 if it is unknown. */
long host_speed_mbit(const char *own_address);
/* Returns true if a and b are the same IPv4 or IPv6 address. Ports are ignored. */
bool host_same_address(const struct sockaddr *a, const struct sockaddr *b);
/* Returns true if a is an IPv4 or IPv6 loopback address. */
bool host_loopback(const struct sockaddr *a);
/* Writes the address in numeric form to out, or "" if it is neither IPv4 nor IPv6. */
void host_address_text(const struct sockaddr *a, char out[HOST_ADDR_MAX]);

/*
 * Pings other from own, to measure the latency and the largest packet that gets through. Sets sent,
 * answered, median_us, ping_error and mtu_passed of p; p->mtu must be set.
 */
void host_ping(struct host_path_facts *p, const struct host_address *own,
	       const struct host_address *other);
/*
 * Tries a TCP connection from own to that port of other. Returns HOST_PORT_OPEN, HOST_PORT_REFUSED,
 * HOST_PORT_SILENT after limit_ms or another error, or HOST_PORT_UNASKED if no socket can be bound.
 */
enum host_port host_try_port(const struct host_address *own, const struct host_address *other,
			     uint16_t port, int limit_ms);

/* ---- pure parsers of what is read ------------------------------------------------------------ */

/* Parses a domain's XML into d, adding its disks and needs. Returns 0, or -EINVAL with fail. */
int host_domain_parse(struct host_domain *d, const char *xml, struct vt_fail *fail);
/*
 * Adds a need to d; `of` is the target of the disk that it belongs to, or "". Returns the new
 * entry, or NULL if it exists already, the name is empty or too long, or the table is full.
 */
struct host_need *host_need_add(struct host_domain *d, enum def_need_kind kind, const char *of,
				const char *name);
/* Returns true if the guest keeps data in a need of this kind. */
bool host_need_has_data(enum def_need_kind kind);
/*
 * Adds to d the risks of the running VM, whatever its definition says: its worst cache mode and the
 * other places that it writes to. Sets d->live_unknown if xml is NULL or invalid.
 */
void host_domain_add_live(struct host_domain *d, const char *xml);
/*
 * Appends word to a space-separated list, unless it is there already, is empty or has blanks. If it
 * does not fit, " ..." is appended instead. Returns false if the list is truncated, by this call or
 * an earlier one.
 */
bool host_word_add(char *list, size_t cap, const char *word);
/* Returns true if list contains word, or is truncated ("...") and so might contain it. */
bool host_word_in(const char *list, const char *word);
/*
 * Stores in facts the CPU's vendor and model, and the machine types for arch, from the XML of
 * virConnectGetCapabilities(). Returns 0 or -EINVAL.
 */
int host_capabilities_parse(struct host_facts *facts, const char *xml, const char *arch);
/*
 * Returns true if, by this output of `nft --json --terse list ruleset`, a rule or a chain's policy
 * may drop or reject an incoming packet. A listing that was too long to be read whole may too.
 */
bool host_nft_filters(const char *ruleset);
/*
 * Finds the mount that holds path. Stores its file system type, and whether an option disables
 * barriers. Returns false if there is no such mount.
 */
bool host_mount_of(vt_mount_table *mounts, const char *path, char type[HOST_TYPE_MAX],
		   bool *no_barrier);
/* Parses the output of `drbdsetup status --verbose` (DRBD 8.4 or 9) into d's resources. */
void host_status_parse(struct host_drbd *d, const char *text);
/*
 * Returns the version of DRBD's internal metadata in block, a device's last whole 4 KiB, or
 * HOST_META_NONE.
 */
enum host_meta host_meta_of(const uint8_t block[HOST_META_BYTES]);
/* Returns true if swaps, the text of /proc/swaps, lists the device. */
bool host_is_swap(const char *swaps, const char *device);
/* Returns the device's mount point, which belongs to the table, or NULL if it has none. */
const char *host_mounted_at(vt_mount_table *mounts, dev_t device);
/* Copies to out the first non-empty line of drbdadm's errors that is not from modinfo, or "". */
void host_first_drbdadm_error(const char *text, char *out, size_t cap);
/* Sorts values in place and returns their median, or 0 if count is 0. */
uint32_t host_median(uint32_t *values, unsigned count);
/*
 * Copies the first dotted version number in text, as in "Pacemaker 2.1.5-1" or "version '3.1.7'",
 * to out. out is "" if there is none.
 */
void host_version_of(const char *text, char out[HOST_VERSION_MAX]);
/*
 * Returns true if the last assignment to variable in the shell script text gives it this value.
 * Returns `before` if the script has no such assignment.
 */
bool host_script_sets(const char *text, const char *variable, const char *value, bool before);

/* check_working.c */
/*
 * Reports a need that may not work: a dead uplink, no IOMMU, an unreachable server or a missing
 * time zone. subject names it in messages, as in "bridge of domain vm1".
 */
void host_check_working(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *d, const struct host_need *n,
			const char *subject);
/* Reports a file or medium of the domain that is on a share which does not answer. */
void host_check_answers(const struct host_audit *j, const struct vt_unitconf *u,
			const struct host_domain *d);
/* Reports each feature of the domain that vmtwin cannot verify and that nobody has tried. */
void host_check_doubts(const struct host_audit *j, const struct vt_unitconf *u,
		       const struct host_domain *d);
/*
 * Warns if the guest's clock uses local time and the hosts' time zones differ. For readiness it
 * only passes this host's zone on, and vmtwind compares it with the other host's.
 */
void host_check_zone(const struct host_audit *j, const struct vt_unitconf *u,
		     const struct host_domain *d);
/* Describes a need of d if it is a doubt that nobody has tried. Returns out, or else NULL. */
const char *host_doubt_text(const struct host_domain *d, const struct host_need *doubt,
			    const char *domain, char out[VT_READY_TEXT]);

/*
 * Returns how the bridge or interface called name is connected to the outside. net_dir is
 * /sys/class/net. Defined in gather_carrier.c.
 */
enum host_uplink host_uplink_of(const char *net_dir, const char *name);

/*
 * Adds a need of kind DEF_DOUBT (vm/definition/kinds.h) to d. reason is not copied. See domain.c.
 */
void host_doubt_add(struct host_domain *d, const struct def_vm *def, const char *name,
		    const char *reason);

#endif
