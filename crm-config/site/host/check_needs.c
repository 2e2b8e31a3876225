// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Evaluates what a domain needs besides its disks: whether this host has it, and whether the other
 * host has the same.
 */
#include <net/if.h>
#include <stdio.h>
#include <string.h>

#include "vm/files/tpm.h"
#include "crm-config/site/host/parts.h"

#define GONE "it is missing or different on the other host"
#define COPY "copy it there and enter the new path in "
#define SEE "make sure that it has, or remove it from the VM"
#define BOTH_BY_HAND "keep it the same on both hosts by hand"

static const struct kind_row {
	const char *noun;
	/* Why it matters that only this host has the thing; NULL if each host may have its own. */
	const char *why;
	/* The remedy for `why`. For a file, it says how to bring it into the unit's directory. */
	const char *todo;
	/*
	 * The remedy for a unit on DRBD. If NULL, todo applies there too, and it does not help to
	 * have the thing in the unit's directory.
	 */
	const char *by_hand;
	const char *missing; /* what to do where this host has none; NULL: the VM starts without */
	/* `missing` is, or may be, done in the definition */
	bool by_edit;
	bool data;	  /* the guest keeps data there, which is lost outside the unit */
	bool fetch;	  /* a copy of the other host's file is as good */
	const char *tool; /* the prefix of its virsh commands, as in net-start */
	/* The offset of the list in struct host_facts that has such things; 0: none. */
	size_t list;
} rows[DEF_NEED_KINDS] = {
    [DEF_NVRAM] = {.noun = "NVRAM",
		   .why = "after a failover the firmware may find older variables (boot entries, "
			  "Secure Boot's keys)",
		   .todo = "with the VM off " COPY "<nvram> or <varstore>",
		   .by_hand = "copy it to the other host, and again when they have changed"},
    [DEF_TEMPLATE] = {.noun = "template of the NVRAM",
		      .missing = "install the package that has it (Debian: ovmf; RHEL: edk2-ovmf)",
		      .fetch = true},
    [DEF_FIRMWARE] = {.noun = "firmware",
		      .missing = "install the package that has it (Debian: ovmf, seabios; RHEL: "
				 "edk2-ovmf, seabios-bin)",
		      .fetch = true},
    [DEF_KERNEL] = {.noun = "kernel",
		    .why = GONE,
		    .todo = COPY "<kernel>",
		    .by_hand = BOTH_BY_HAND,
		    .missing = "put it there, or choose another one",
		    .fetch = true,
		    .by_edit = true},
    [DEF_INITRD] = {.noun = "initrd",
		    .why = GONE,
		    .todo = COPY "<initrd>",
		    .by_hand = BOTH_BY_HAND,
		    .missing = "put it there, or choose another one",
		    .fetch = true,
		    .by_edit = true},
    [DEF_DTB] = {.noun = "device tree",
		 .why = GONE,
		 .todo = COPY "<dtb>",
		 .by_hand = BOTH_BY_HAND,
		 .missing = "put it there, or choose another one",
		 .fetch = true,
		 .by_edit = true},
    [DEF_BACKING] = {.noun = "backing file",
		     .why = GONE ", and then the disk can't be read",
		     .todo = "with the VM off make the disk independent (`qemu-img rebase -b ''` "
			     "on its image), and remove <backingStore> if there is one",
		     .by_hand = BOTH_BY_HAND,
		     .missing = "copy it from the host that has it",
		     .data = true,
		     .fetch = true},
    [DEF_DATA_FILE] = {.noun = "data file",
		       .why = "the guest's data is in it",
		       .todo = "copy the whole disk into the unit",
		       .by_hand = BOTH_BY_HAND,
		       .missing = "copy it from the host that has it",
		       .data = true},
    [DEF_SHARED] = {.noun = "shared directory",
		    .why = "after a failover the guest finds other files, or none",
		    .todo = "put the files on a disk of the VM or on a file server",
		    .by_hand = BOTH_BY_HAND,
		    .data = true,
		    .missing = "create it, or remove <filesystem>",
		    .by_edit = true},
    [DEF_DIRECTORY] = {.noun = "directory for a file or socket", .missing = "make it"},
    [DEF_LINE] = {.noun = "device of a serial line",
		  .why = "exists on this host: the VM starts on the other host only if that has "
			 "one with the same name",
		  .todo = SEE,
		  .missing = "plug it in, or remove it from the VM",
		  .by_edit = true},
    [DEF_RANDOM] = {.noun = "source of <rng>", .missing = "use /dev/urandom", .by_edit = true},
    [DEF_BRIDGE] =
	{.noun = "bridge",
	 .missing = "the command creates it, but the guest has no network until you add the same "
		    "ports as on the other host; make it permanent too. Or choose another bridge",
	 .by_edit = true,
	 .list = offsetof(struct host_facts, interfaces)},
    [DEF_LINK] = {.noun = "network interface",
		  .missing =
		      "create it, and make sure that it is created at boot, or choose another one",
		  .by_edit = true,
		  .list = offsetof(struct host_facts, interfaces)},
    [DEF_NETWORK] = {.noun = "libvirt's network",
		     .missing = "define it as on the other host",
		     .tool = "net",
		     .list = offsetof(struct host_facts, networks)},
    [DEF_PCI] = {.noun = "PCI device",
		 .why = "exists on this host: the VM starts on the other host only if that has "
			"such a device at the same address",
		 .todo = SEE,
		 .missing = "enter the right address (`lspci -D`), or remove it from the VM",
		 .by_edit = true},
    [DEF_DEVICE] =
	{.noun = "passed-through device",
	 .why = "exists on this host: the VM starts on the other host only if that has the same",
	 .todo = SEE,
	 .missing = "plug it in, or remove it from the VM",
	 .by_edit = true},
    [DEF_TPM_STATE] = {.noun = "state of the emulated TPM",
		       .why = "after a failover the guest finds another TPM, and can't use what "
			      "was sealed with this one (such as BitLocker's keys)",
		       .todo = "with the VM off remove <source> in <backend>, and copy what is in "
			       "that directory to tpm/tpm2 in the unit's",
		       .by_hand = "remove <tpm>, or have the recovery keys ready",
		       .data = true},
    [DEF_TPM_TOOL] = {.noun = "program for the emulated TPM",
		      .missing = "install the package swtpm-tools",
		      .list = offsetof(struct host_facts, programs)},
    [DEF_TPM_CHIP] = {.noun = "TPM",
		      .why = "belongs to this host: after a failover the guest finds another one, "
			     "or does not start, and can't use what was sealed with this one",
		      .todo = "remove <tpm>, or have the recovery keys ready",
		      .data = true},
    [DEF_MEMORY] = {.noun = "shared memory",
		    .why = "exists only on this host: after a failover it is empty, and programs "
			   "here that share it can't reach the guest",
		    .todo = "run these programs on both hosts, or remove <shmem>"},
    [DEF_EMULATOR] = {.noun = "emulator",
		      .missing = "install it, or enter another one in <emulator>",
		      .by_edit = true},
    [DEF_ROM] = {.noun = "ROM of a device",
		 .why = GONE,
		 .todo = COPY "<rom>",
		 .by_hand = BOTH_BY_HAND,
		 .missing = "put it there, or choose another one",
		 .fetch = true,
		 .by_edit = true},
    [DEF_INPUT] = {.noun = "input device",
		   .why = "exists on this host: the VM starts on the other host only if that has "
			  "one with the same name",
		   .todo = SEE,
		   .missing = "plug it in, or remove <input>",
		   .by_edit = true},
    [DEF_FILE] = {.noun = "file or socket",
		  .missing = "provide it, or remove it from the VM",
		  .by_edit = true},
    [DEF_NVDIMM] = {.noun = "persistent memory",
		    .why = "the guest's data is in it",
		    .todo = "with the VM off " COPY "<path>",
		    .by_hand = BOTH_BY_HAND,
		    .missing = "put it there, or remove <memory>",
		    .by_edit = true,
		    .data = true},
    [DEF_SECRET] = {.noun = "libvirt's secret",
		    .missing = "define it as on the other host, with its value",
		    .tool = "secret"},
    [DEF_FILTER] = {.noun = "network filter",
		    .missing = "define it as on the other host",
		    .tool = "nwfilter"},
    [DEF_POOL] = {.noun = "storage pool",
		  .missing = "define it as on the other host",
		  .tool = "pool"},
    [DEF_ADDRESS] = {.noun = "address of the console",
		     .missing =
			 "let <graphics> listen on one that both hosts have, such as 127.0.0.1",
		     .by_edit = true},
    [DEF_PORT] = {.noun = "free port for the console",
		  .missing = "another program uses it: set autoport='yes' in <graphics>",
		  .by_edit = true},
    [DEF_PROCESSOR] = {.noun = "processor in a cpuset",
		       .missing = "pin the VM to processors that both hosts have",
		       .by_edit = true},
    [DEF_LISTEN_ADDRESS] = {.noun = "address for a device",
			    .missing = "let it listen on one that both hosts have, such as 0.0.0.0",
			    .by_edit = true},
    [DEF_LISTEN_PORT] = {.noun = "free port for a device",
			 .missing = "another program uses it (`ss -ltnp`): choose another port",
			 .by_edit = true},
    [DEF_PROGRAM] = {.noun = "program",
		     .missing = "install the same packages as on the other host"},
    [DEF_MODULE] = {.noun = "QEMU's module",
		    .missing = "install the package that has it (Debian: qemu-block-extra)"},
    [DEF_SERVER] = {.noun = "server of a disk"},
    [DEF_ZONE] = {.noun = "time zone"},
    [DEF_DOUBT] = {.noun = "what you have tried"},
};

bool host_need_has_data(enum def_need_kind kind)
{
	return rows[kind].data;
}

struct subject {
	const struct host_audit *j;
	const struct vt_unitconf *u;
	const struct host_domain *d;
	const char *edit; /* "`virsh edit UUID`, and in ..." */
};

/*
 * Returns true if n is in the unit's directory, or bound there while the VM runs (vm/files/tpm.h).
 */
static bool in_directory(const struct subject *s, const struct host_need *n)
{
	bool bound = n->kind == DEF_TPM_STATE && strcmp(n->name, VT_TPM_LIBVIRT) == 0;
	return !s->u->drbd && rows[n->kind].by_hand && (bound || n->place == VT_IN_UNIT);
}

/* "backing file of disk vda of domain vm1" */
static const char *subject_text(const struct subject *s, const struct host_need *n, char *out,
				size_t cap)
{
	snprintf(out, cap, "%s%s%s of domain %s", rows[n->kind].noun, n->of[0] ? " of disk " : "",
		 n->of, s->u->domain);
	return out;
}

/* A template is used only where there is no NVRAM yet. */
static bool of_use(const struct subject *s, const struct host_need *n)
{
	if (n->kind != DEF_TEMPLATE)
		return true;
	for (unsigned i = 0; i < s->d->needs; i++)
		if (s->d->need[i].kind == DEF_NVRAM)
			return !in_directory(s, &s->d->need[i]) &&
			       s->d->need[i].here == TRISTATE_NO;
	return false;
}

/* Returns the command that brings a disk's layer into the unit while the VM runs here, or "". */
static const char *bring_in(const struct subject *s, const struct host_need *n,
			    char out[VT_READY_TEXT])
{
	for (const struct host_vdisk *v = s->d->disk; v < s->d->disk + s->d->disks; v++)
		if (v->in_use && !s->d->has_dirty_layer && strcmp(v->target, n->of) == 0)
			return n->kind == DEF_BACKING
				   ? VT_SHELL_TO(out, VT_READY_TEXT, "virsh", "blockpull",
						 vt_domain(s->d->uuid, s->u->domain), n->of,
						 "--wait")
				   : host_block_copy_command(s->u, s->d, v, out);
	return "";
}

static bool is_lost_data(const struct subject *s, const struct host_need *n)
{
	return rows[n->kind].data && !s->u->drbd && n->place == VT_LOCAL && !n->passing &&
	       !in_directory(s, n);
}

/* libvirt before 11.0 refuses <readonly/> for virtiofs, and virtiofsd has to be recent too. */
static bool may_be_read_only(const struct host_need *n)
{
	return n->kind == DEF_SHARED && !n->virtiofs;
}

static void report_lost(const struct subject *s, const struct host_need *n)
{
	const struct kind_row *row = &rows[n->kind];
	char what[400], command[VT_READY_TEXT];
	const char *help = bring_in(s, n, command);
	if (n->here == TRISTATE_NO && row->missing)
		host_record_start_obstacle(s->j, "",
					   VT_WORD("%s %s is missing; %s", row->noun, n->name,
						   row->missing));
	host_report_unready(s->j, VT_READY_NO, VT_READY_DATA, help,
			    "%s is not mirrored: %.200s %s%.200s; %s%s",
			    subject_text(s, n, what, sizeof what), n->name,
			    row->by_hand ? "is not in " : "",
			    row->by_hand ? s->u->directory : row->why,
			    help[0] ? "it can be brought in while the VM runs" : row->todo,
			    may_be_read_only(n) ? ", or add <readonly/>" : "");
}

/* There is no command: only a person knows which of the data is to be kept. */
static void check_live_need(const struct subject *s, const struct host_need *n)
{
	char what[400];
	if (is_lost_data(s, n))
		host_report_unready(s->j, VT_READY_NO, VT_READY_DATA, "",
				    "%s is not mirrored: unlike its definition, the running VM "
				    "writes to %.200s; save what the guest needs of it, then run "
				    "`vmtwin restart %s`",
				    subject_text(s, n, what, sizeof what), n->name, s->u->name);
}

static void check_alone(const struct subject *s, const struct host_need *n)
{
	const struct kind_row *row = &rows[n->kind];
	char what[400];
	subject_text(s, n, what, sizeof what);
	if (!row->by_hand)
		report_finding(s->j->out, FINDING_WARNING, "%s: %.512s %s; %s (%s)", what, n->name,
			       row->why, row->todo, s->edit);
	else if (s->u->drbd)
		report_finding(s->j->out, FINDING_WARNING, "%s: %.512s is not on DRBD: %s; %s",
			       what, n->name, row->why, row->by_hand);
	else
		report_finding(s->j->out, FINDING_WARNING,
			       "%s: %.300s is not in %.200s and not mirrored: %s; %s (%s)", what,
			       n->name, s->u->directory, row->why, row->todo, s->edit);
}

/*
 * libvirt does not hand out the value of a private secret, but root can read its file, unless
 * libvirt 12.1 or later has encrypted it.
 */
static const char *copy_value(const struct subject *s, const struct host_need *n,
			      char out[VT_READY_TEXT])
{
	const char *host = host_other_host(s->j, s->u), *uuid = n->uuid[0] ? n->uuid : n->name;
	if (s->d->sealed_secrets && n->here == TRISTATE_NO)
		return ""; /* whether it is private is known when it is defined */
	if (s->d->sealed_secrets && n->is_private)
		return VT_SHELL_TO(out, VT_READY_TEXT, "virsh", "secret-set-value", uuid,
				   "--interactive");
	if (s->d->sealed_secrets)
		return VT_SHELL_TO(out, VT_READY_TEXT, "ssh", host, "virsh", "secret-get-value",
				   uuid, VT_PIPE, "virsh", "secret-set-value", uuid, "--file",
				   "/dev/stdin");
	return VT_SHELL_TO(out, VT_READY_TEXT, "ssh", host, "cat",
			   VT_WORD(DEF_SECRET_DIR "/%s.base64", uuid), VT_PIPE, "virsh",
			   "secret-set-value", uuid, "--file", "/dev/stdin");
}

static const char *activate(const struct subject *s, const struct host_need *n,
			    char out[VT_READY_TEXT])
{
	const char *tool = rows[n->kind].tool;
	if (n->kind == DEF_SECRET)
		return copy_value(s, n, out);
	if (n->directory)
		return VT_SHELL_TO(out, VT_READY_TEXT, "virsh", "pool-start", n->name, "--build",
				   VT_AND, "virsh", "pool-autostart", n->name);
	/* how to start a pool is known when it is defined */
	if (n->kind == DEF_FILTER || (n->kind == DEF_POOL && n->here == TRISTATE_NO))
		return "";
	return VT_SHELL_TO(out, VT_READY_TEXT, "virsh", VT_WORD("%s-start", tool), n->name, VT_AND,
			   "virsh", VT_WORD("%s-autostart", tool), n->name);
}

/* Returns the command that gives this host what it lacks, or "" if no command can. */
static const char *provide(const struct subject *s, const struct host_need *n,
			   char out[VT_READY_TEXT])
{
	const struct kind_row *row = &rows[n->kind];
	char second[VT_READY_TEXT];
	if (row->fetch)
		return host_fetch_command(s->j, s->u, n->name, out);
	if (n->kind == DEF_BRIDGE)
		return VT_SHELL_TO(out, VT_READY_TEXT, "ip", "link", "add", "name", n->name, "up",
				   "type", "bridge");
	if (n->kind == DEF_DIRECTORY)
		return VT_SHELL_TO(out, VT_READY_TEXT, "mkdir", "-p", n->name);
	if (n->kind == DEF_TPM_TOOL)
		return vt_install_command(out, "swtpm-tools", false);
	/* virsh finds a secret only by its UUID */
	if (!row->tool || (n->kind == DEF_SECRET && n->name[strspn(n->name, "0123456789abcdef-")]))
		return "";
	/* The name passes two shells. */
	const char *define = VT_SHELL("ssh", host_other_host(s->j, s->u), "virsh",
				      VT_WORD("%s-dumpxml", row->tool), VT_SHELL(n->name), VT_PIPE,
				      "virsh", VT_WORD("%s-define", row->tool), "/dev/stdin");
	const char *then = activate(s, n, second);
	int len = snprintf(out, VT_READY_TEXT, "%s%s%s", define, then[0] ? " && " : "", then);
	return define[0] && len < VT_READY_TEXT ? out : "";
}

static void check_active(const struct subject *s, const struct host_need *n)
{
	char what[400], command[VT_READY_TEXT];
	subject_text(s, n, what, sizeof what);
	if (n->active == TRISTATE_NO)
		host_report_unready(s->j, VT_READY_NO, VT_READY_HOST, activate(s, n, command),
				    "%s: %.200s %s on %s: the VM can't start", what, n->name,
				    n->kind == DEF_SECRET ? "has no value" : "is not active",
				    host_here(s->j));
	else if (n->at_boot == TRISTATE_NO)
		report_finding(s->j->out, FINDING_WARNING,
			       "%s: %.200s is not started at boot: after a reboot the VM can't "
			       "start here; `%s`",
			       what, n->name,
			       VT_SHELL("virsh", VT_WORD("%s-autostart", rows[n->kind].tool),
					n->name));
}

const char *host_network_caveat(const struct host_domain *d, const struct host_need *n,
				const char *domain, char out[VT_ADVICE_MAX])
{
	if (n->own_network)
		vt_message(out, VT_ADVICE_MAX,
			   "network %.100s of domain %s is NAT, routed or isolated, so each host "
			   "has its own: after a move or a takeover, clients and other VMs may not "
			   "reach the guest; connect it to a bridge on your LAN (`%s`)",
			   n->name, domain, VT_SHELL("virsh", "edit", vt_domain(d->uuid, domain)));
	else if (n->spanning_tree)
		vt_message(out, VT_ADVICE_MAX,
			   "bridge %.100s of domain %s has spanning tree on, so a live move cuts "
			   "the guest off for up to 30 s; if the bridge has only one uplink, run "
			   "`%s`, and make that permanent",
			   n->name, domain,
			   VT_SHELL("ip", "link", "set", "dev", n->name, "type", "bridge",
				    "stp_state", "0"));
	return n->own_network || n->spanning_tree ? out : NULL;
}

/* A converted VM may name a network of its old hypervisor, such as "VM Network". */
static bool is_impossible(const struct host_need *n)
{
	return (n->kind == DEF_BRIDGE || n->kind == DEF_LINK) && n->here == TRISTATE_NO &&
	       (strlen(n->name) >= IF_NAMESIZE || strpbrk(n->name, " \t/:%"));
}

static void check_other(const struct subject *s, const struct host_need *n)
{
	const struct kind_row *row = &rows[n->kind];
	const struct host_facts *other = s->j->peer->facts;
	const char *list = other && row->list ? (const char *)other + row->list : "";
	char what[400];
	if (list[0] && !is_impossible(n) && !host_word_in(list, n->name))
		report_finding(s->j->out, FINDING_ERROR,
			       "%s: %s has no %s%.512s: the VM can't start there; there: %s",
			       subject_text(s, n, what, sizeof what), other->host,
			       n->kind == DEF_NETWORK ? "active " : "", n->name, row->missing);
}

static void check_need(const struct subject *s, const struct host_need *n)
{
	const struct kind_row *row = &rows[n->kind];
	const char *open = row->by_edit ? " (" : "", *edit = row->by_edit ? s->edit : "",
		   *close = row->by_edit ? ")" : "";
	char what[400], command[VT_READY_TEXT], caveat[VT_ADVICE_MAX];
	bool ours = in_directory(s, n);
	if (!of_use(s, n) || (ours && (n->here != TRISTATE_NO || !row->missing)))
		return;
	if (ours)
		host_report_unready(s->j, VT_READY_NO, VT_READY_HOST, "",
				    "%s: %.300s is not in the unit's store on %s: the VM can't "
				    "start; if it was deleted, put it back on the host that has "
				    "the VM; if that host has it, wait for the first copy, or "
				    "repair this one (`vmtwin verify %s`)",
				    subject_text(s, n, what, sizeof what), n->name, host_here(s->j),
				    s->u->name);
	else if (is_lost_data(s, n))
		report_lost(s, n);
	else if (is_impossible(n))
		host_report_unready(s->j, VT_READY_NO, VT_READY_HOST, "",
				    "%s: '%.300s' is not on %s, and Linux allows no such name: the "
				    "VM can't start; choose one that both hosts have (%s)",
				    subject_text(s, n, what, sizeof what), n->name, host_here(s->j),
				    s->edit);
	else if (n->here == TRISTATE_NO && row->missing)
		host_report_unready(s->j, VT_READY_NO, VT_READY_HOST, provide(s, n, command),
				    "%s: %.300s is not on %s: the VM can't start; %s%s%s%s",
				    subject_text(s, n, what, sizeof what), n->name, host_here(s->j),
				    row->missing, open, edit, close);
	else if (row->why && n->place != VT_SHARED)
		check_alone(s, n);
	host_check_working(s->j, s->u, s->d, n, subject_text(s, n, what, sizeof what));
	check_active(s, n);
	check_other(s, n);
	if (host_network_caveat(s->d, n, s->u->domain, caveat))
		report_finding(s->j->out, FINDING_WARNING, "%s", caveat);
}

/* Lists the needs that are met, by short names such as "NVRAM, firmware, bridge br0". */
static void report_ok(const struct subject *s)
{
	g_autoptr(GString) fine = g_string_new("");
	for (unsigned i = 0; i < s->d->needs; i++) {
		const struct host_need *n = &s->d->need[i];
		const char *noun = rows[n->kind].noun;
		bool named = rows[n->kind].list;
		if (n->kind == DEF_TEMPLATE || (n->here == TRISTATE_UNKNOWN && !in_directory(s, n)))
			continue;
		if (named || !strstr(fine->str, noun))
			g_string_append_printf(fine, "%s%s%s%.40s", fine->len ? ", " : "", noun,
					       named ? " " : "", named ? n->name : "");
	}
	if (fine->len > 0)
		report_finding(s->j->out, FINDING_OK,
			       "domain %s has everything else that it needs: %s", s->u->domain,
			       fine->str);
}

void host_check_needs(const struct host_audit *j, const struct vt_unitconf *u,
		      const struct host_domain *d)
{
	char definition[HOST_DEFINITION_MAX], edit[VT_READY_TEXT];
	unsigned before = j->out->errors + j->out->warnings;
	struct subject s = {.j = j, .u = u, .d = d, .edit = edit};
	vt_message(edit, sizeof edit, "`%s`%s%.150s",
		   VT_SHELL("virsh", "edit", vt_domain(d->uuid, u->domain)),
		   u->drbd ? ", and in " : " on the host that has the VM",
		   u->drbd ? host_definition(u, definition) : "");
	for (unsigned i = 0; i < d->needs; i++)
		if (d->need[i].only_live)
			check_live_need(&s, &d->need[i]);
		else
			check_need(&s, &d->need[i]);
	host_check_answers(j, u, d);
	host_check_doubts(j, u, d);
	if (d->more_needs)
		host_report_unready(j, VT_READY_DOUBT, VT_READY_HOST, "",
				    "domain %s needs more than %d things of the host: the rest was "
				    "not checked",
				    u->domain, HOST_NEEDS_MAX);
	if (j->out->errors + j->out->warnings == before)
		report_ok(&s);
}
