// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The quorum device. pcs would need pcsd on the third machine, so each host has a certificate of
 * its own signed there over ssh, and pcs only edits corosync.conf.
 */
#include <corosync/votequorum.h>
#include <glib.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/version.h"
#include "crm-config/site/setup/setup.h"
#include "protocol/system/nodes.h"
#include "vm/unit/dirs.h"

#define QNETD_PORT 5403
#define VOTE_MS 120000
#define RESTART_MS 30000
#define REQUEST_MAX (VT_CONF_FILE_MAX / 2) /* bytes; their base64 must fit into ssh's input */
#define CERTUTIL "/usr/sbin/corosync-qdevice-net-certutil"
#define DEVICE_TOOL "/usr/sbin/corosync-qdevice-tool"
/* Without it, an impostor that offers no TLS can give the vote. Debian 12's pcs lacks the option.
 */
#define REQUIRE_TLS "tls=required", "--force"
#define QNETD_DB COROSYNC_DIR "/qnetd/nssdb"
#define DB COROSYNC_DIR "/qdevice/net/nssdb"
/* pcs deletes DB when it makes a cluster, so the certificate waits here. */
#define WAITING_DB DB ".vmtwin"
#define LABEL "/vmtwin-setup" /* a file in both databases that names the cluster and the device */
#define LABEL_MAX (CONFIG_NAME_MAX + VT_HOST_NAME_MAX + 2)

static const char authority[] = SETUP_SCRATCH "/authority",
		  certificate[] = SETUP_SCRATCH "/certificate";

static const char *machine(const struct setup *s)
{
	return s->options.device ? s->options.device : s->model.site.device_host;
}

static const char *label(const struct setup *s, char out[LABEL_MAX])
{
	snprintf(out, LABEL_MAX, "%s %s\n", s->cluster, s->model.site.device_host);
	return out;
}

static bool has_label(const struct setup *s, const char *path)
{
	char text[LABEL_MAX];
	return setup_file_is(path, label(s, text));
}

bool setup_device_is_due(struct setup *s)
{
	return s->model.site.device_host[0] && !s->corosync.device;
}

bool setup_certificate_is_due(struct setup *s)
{
	return setup_device_is_due(s) && !has_label(s, WAITING_DB LABEL) &&
	       !(s->here == SETUP_PAIR && has_label(s, DB LABEL));
}

/* Sites from one template derive the same name, and qnetd would take them for one cluster. */
static int check_name(struct setup *s)
{
	static const char clients[] = SETUP_SCRATCH "/clients";
	char line[CONFIG_NAME_MAX + 64];
	snprintf(line, sizeof line, "corosync-qnetd-tool -l -c %s", s->cluster);
	if (setup_ssh(s, machine(s), line, NULL, clients) < 0)
		return -EIO;
	if (setup_file_is(clients, ""))
		return 0;
	return setup_fail(s,
			  "another site uses the cluster's name %s at the quorum device %s, and "
			  "the two would take each other's vote; %s",
			  s->cluster, machine(s),
			  s->here == SETUP_PAIR ? "use another third machine"
						: "give this site a name of its own, with "
						  "--cluster NAME on both hosts");
}

int setup_device_check(struct setup *s)
{
	if (s->corosync.node_count > CONFIG_HOSTS)
		return setup_fail(s,
				  "the cluster has %u hosts, and a quorum device is for two; add "
				  "fence_vmtwin by hand, as " VT_SECTION(
				      "Other kinds of fencing", "reference/BY-HAND.md") " says",
				  s->corosync.node_count);
	if (!vt_host_name_ok(s->cluster, strlen(s->cluster)))
		return setup_fail(s,
				  "no certificate can be made for the cluster's name '%s'; add the "
				  "device with `pcs quorum device add`, and run this again",
				  s->cluster);
	if (setup_need_program(s, CERTUTIL, "corosync-qdevice") < 0 ||
	    setup_need_port(s, s->model.site.device_host, QNETD_PORT,
			    "install the package corosync-qnetd there, and start its service") < 0)
		return -EINVAL;
	if (!setup_certificate_is_due(s))
		return 0;
	if (check_name(s) < 0)
		return -EINVAL;
	return setup_ssh(s, machine(s), "cat " QNETD_DB "/qnetd-cacert.crt", NULL, authority);
}

/* Both hosts may ask at once, and the tool has one counter and one file for its result. */
static int have_signed(struct setup *s)
{
	char line[1024];
	const char *request = DB "/qdevice-net-node.crq";
	snprintf(line, sizeof line,
		 "cd " QNETD_DB
		 "; exec 9>vmtwin.lock; flock 9; base64 -d >vmtwin.crq; corosync-qnetd-certutil -s "
		 "-c vmtwin.crq -n %s >&2; rm vmtwin.crq; cat cluster-%s.crt",
		 s->cluster, s->cluster);
	g_autofree char *bytes = NULL;
	size_t length;
	if (!g_file_get_contents(request, &bytes, &length, NULL) || length > REQUEST_MAX)
		return setup_fail(s, "cannot read %s; run this again", request);
	g_autofree char *text = g_base64_encode((const guchar *)bytes, length);
	return setup_ssh(s, machine(s), line, text, certificate);
}

static int move(struct setup *s, const char *from, const char *to)
{
	if (setup_remove(s, to) < 0)
		return -EIO;
	int rc = dir_move(from, to, true); /* an older ZFS knows no other rename */
	if (rc < 0)
		return setup_fail(s, "cannot rename %s: %s", from, strerror(-rc));
	return 0;
}

int setup_certificate_fetch(struct setup *s)
{
	char text[LABEL_MAX];
	if (setup_remove(s, DB) < 0 ||
	    setup_run(s, NULL, ARGV(CERTUTIL, "-i", "-c", authority)) < 0 ||
	    setup_run(s, NULL, ARGV(CERTUTIL, "-r", "-n", s->cluster)) < 0 || have_signed(s) < 0 ||
	    setup_run(s, NULL, ARGV(CERTUTIL, "-M", "-c", certificate)) < 0 ||
	    setup_write(s, DB LABEL, label(s, text), 0600) < 0)
		return -EIO;
	return move(s, DB, WAITING_DB);
}

int setup_certificate_install(struct setup *s)
{
	if (setup_certificate_is_due(s))
		return setup_fail(s, "it has no certificate of the quorum device yet");
	if (has_label(s, WAITING_DB LABEL))
		return move(s, WAITING_DB, DB);
	return 0;
}

int setup_device_draft(struct setup *s)
{
	static const char draft[] = SETUP_DRAFT;
	char text[VT_CONF_FILE_MAX], host[VT_HOST_NAME_MAX + 8], timeout[32], sync_timeout[32];
	struct vt_cluster_timing t = config_model_timing(&s->model);
	snprintf(host, sizeof host, "host=%s", s->model.site.device_host);
	snprintf(timeout, sizeof timeout, "timeout=%u", t.device_timeout_ms);
	snprintf(sync_timeout, sizeof sync_timeout, "sync_timeout=%u", t.device_sync_ms);
	if (vt_read_file(VT_COROSYNC_CONF, text, sizeof text, &s->fail) < 0 ||
	    setup_write(s, draft, text, 0600) < 0)
		return -EIO;
	if (!setup_device_is_due(s))
		return 0;
	return setup_run(s, NULL,
			 PCS("--corosync_conf", draft, "quorum", "device", "add", timeout,
			     sync_timeout, "model", "net", host, "algorithm=ffsplit", REQUIRE_TLS));
}

int setup_device_add(struct setup *s)
{
	char text[VT_CONF_FILE_MAX];
	if (setup_certificate_install(s) < 0 || setup_device_draft(s) < 0 ||
	    vt_read_file(SETUP_DRAFT, text, sizeof text, &s->fail) < 0)
		return -EIO;
	return setup_write(s, VT_COROSYNC_CONF, text, 0644);
}

static int both_have_vote(struct setup *s)
{
	static struct vt_nodes nodes; /* large */
	votequorum_handle_t handle;
	struct votequorum_info info;
	const char *without = NULL;
	if (vt_nodes_load(&nodes, &s->fail) < 0 || votequorum_initialize(&handle, NULL) != CS_OK)
		return vt_fail(&s->fail, -EAGAIN,
			       "corosync does not answer; see `journalctl -u corosync`");
	for (const struct vt_node *n = nodes.node; n < nodes.node + nodes.count; n++)
		if (votequorum_getinfo(handle, n->id, &info) != CS_OK ||
		    !(info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE))
			without = n->name;
	votequorum_finalize(handle);
	if (!without)
		return 0;
	return vt_fail(&s->fail, -EAGAIN,
		       "%s has no vote of the quorum device; `journalctl -u corosync-qdevice` "
		       "there says why",
		       without);
}

int setup_device_await(struct setup *s)
{
	return setup_wait(s, VOTE_MS, both_have_vote);
}

/* pcs enables and starts corosync-qdevice with the rest, once corosync.conf has a device. */
int setup_device_start(struct setup *s)
{
	if (both_have_vote(s) == 0)
		return 0;
	if (setup_run(s, NULL, PCS("cluster", "sync")) < 0 ||
	    setup_run(s, NULL, PCS("cluster", "reload", "corosync")) < 0 ||
	    setup_run(s, NULL, PCS("cluster", "enable", s->host[0], s->host[1])) < 0 ||
	    setup_run(s, NULL, PCS("cluster", "start", s->host[0], s->host[1])) < 0)
		return -EIO;
	return setup_device_await(s);
}

/* ---- changes of a running device, which reads its settings only when it starts ----------------
 */

static int restart_device(struct setup *s)
{
	if (setup_try(s, NULL, SYSTEMCTL("restart", "corosync-qdevice")) == 0)
		return 0;
	return vt_fail(&s->fail, -EAGAIN,
		       "corosync-qdevice does not start; see `journalctl -u corosync-qdevice`");
}

/* A shorter token takes the ring down for a moment, and the service cannot start then. */
int setup_answer_vote(struct setup *s)
{
	return setup_wait(s, RESTART_MS, restart_device);
}

int setup_device_restart_on_peer(struct setup *s)
{
	if (setup_errand(s, "setup-vote") != 0)
		return setup_fail(s, "corosync-qdevice was not restarted on %s: %s", s->peer,
				  s->output);
	return setup_device_await(s);
}

static bool device_reports(struct setup *s, const char *line_pattern)
{
	return setup_try(s, NULL, ARGV(DEVICE_TOOL, "-s", "-v")) == 0 &&
	       g_regex_match_simple(line_pattern, s->output, G_REGEX_MULTILINE, 0);
}

bool setup_device_tls_is_due(struct setup *s)
{
	return s->corosync.device && (!config_corosync_requires_tls(&s->corosync) ||
				      !device_reports(s, "^TLS:\\W+Required"));
}

static int device_uses_tls(struct setup *s)
{
	if (device_reports(s, "^TLS active:\\W+Yes"))
		return 0;
	return vt_fail(&s->fail, -EAGAIN,
		       "the quorum device %s is used without TLS, so anybody could give its vote. "
		       "Run `pcs quorum device remove`, and then `vmtwin setup --quorum-device %s` "
		       "on both hosts",
		       s->corosync.device_host, s->corosync.device_host);
}

/* This host's service is restarted last, so that the step stays due until both have the setting. */
int setup_device_require_tls(struct setup *s)
{
	static const char draft[] = SETUP_DRAFT;
	if (setup_wait(s, RESTART_MS, device_uses_tls) < 0)
		return -EINVAL;
	if (setup_device_draft(s) < 0 ||
	    setup_run(s, NULL,
		      PCS("--corosync_conf", draft, "quorum", "device", "update", "model",
			  REQUIRE_TLS)) < 0 ||
	    setup_install_draft(s) < 0 || setup_device_restart_on_peer(s) < 0 ||
	    setup_answer_vote(s) < 0)
		return -EIO;
	return setup_device_await(s);
}
