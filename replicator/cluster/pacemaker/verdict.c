// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/verdict.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/text/advice.h"

#define PARTNERS_MAX 64		/* resources that a VM needs; further ones are ignored */
#define SHOW_ALL "crm_mon -1rf" /* where no better command is known */

/* The subject of a diagnosis: a resource on one host, or on any host if host is "". */
struct question {
	const struct pacemaker_state *v;
	const struct pacemaker_resource *r;
	const char *host;
	const char *unit; /* the unit whose VM this is; NULL for other resources */
	bool promoted;	  /* the mirror is to be promoted, not only started */
};

static bool because(struct vm_cause *c, bool wanted, const char *command, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
static bool because(struct vm_cause *c, bool wanted, const char *command, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(c->text, sizeof c->text, fmt, ap);
	va_end(ap);
	vt_advice_keep(c->command, sizeof c->command, command);
	if (command[0] && !c->command[0]) /* a name in it is too long, or cannot be shown */
		vt_advice_keep(c->command, sizeof c->command, SHOW_ALL);
	c->wanted = wanted;
	c->wait = VM_WAIT_OTHER;
	c->absent = NULL;
	return true;
}

static const char *name_of(const struct pacemaker_resource *r)
{
	return r->clone[0] ? r->clone : r->id;
}

static bool is_about(const char *rsc, const struct pacemaker_resource *r)
{
	return strcmp(rsc, r->id) == 0 || strcmp(rsc, name_of(r)) == 0 ||
	       (r->group[0] && strcmp(rsc, r->group) == 0);
}

static bool is_asked(const struct question *q, const struct pacemaker_node *n)
{
	return !q->host[0] || strcmp(q->host, n->name) == 0;
}

/* ---- causes, those first that hide others ---------------------------------------------------- */

static bool by_cluster(const struct question *q, struct vm_cause *c)
{
	const struct pacemaker_state *v = q->v;
	if (!v->coordinator)
		return because(c, false, "crm_mon -1",
			       "the cluster is starting: its hosts have not chosen a coordinator "
			       "yet");
	if (v->stop_all)
		return because(c, true, "pcs property set stop-all-resources=false",
			       "all resources of the cluster are stopped (stop-all-resources)");
	return false;
}

static bool by_operator(const struct question *q, struct vm_cause *c)
{
	if (!q->r->disabled)
		return false;
	if (q->unit)
		return because(c, true, VT_SHELL("vmtwin", "start", q->unit),
			       "%s is set to stay off", name_of(q->r));
	return because(c, true, VT_SHELL("pcs", "resource", "enable", name_of(q->r)),
		       "%s is disabled", name_of(q->r));
}

/* Returns a node that is missing, preferring an unclean one, or NULL if all are present. */
static const struct pacemaker_node *missing_node(const struct pacemaker_state *v)
{
	const struct pacemaker_node *found = NULL;
	for (const struct pacemaker_node *n = v->node; n < v->node + v->nodes; n++) {
		if (n->unclean)
			return n;
		if (!n->online)
			found = n;
	}
	return found;
}

bool vm_cluster_waits(const struct pacemaker_state *v, struct vm_cause *out)
{
	const struct pacemaker_node *n = missing_node(v);
	if (v->quorate && !(n && n->unclean))
		return false;
	if (!n)
		return because(out, false, "corosync-quorumtool -s",
			       "no quorum: the hosts have too few votes");
	if (n->online)
		return because(out, false, "pcs stonith history",
			       "%s has failed, and must be fenced first", n->name);
	const char *lost = VT_SHELL("vmtwin", "lost", n->name);
	if (v->quorate)
		because(out, false, lost,
			"%s does not answer, and must be fenced first. If that does not happen, "
			"make sure that it is off",
			n->name);
	else
		because(out, false, lost,
			"no quorum without %s: switch it on, or repair the network. Only if it is "
			"lost, make sure that it is off",
			n->name);
	out->wait = v->quorate ? VM_WAIT_FENCING : VM_WAIT_QUORUM;
	return true;
}

static bool by_loss(const struct question *q, struct vm_cause *c)
{
	return vm_cluster_waits(q->v, c);
}

/*
 * This cause is checked last, because hosts may also be fenced by their watchdogs alone, which are
 * not resources.
 */
static bool by_no_device(const struct question *q, struct vm_cause *c)
{
	return q->v->fencing && q->v->fence_devices == 0 &&
	       because(c, false, "pcs stonith list",
		       "the cluster has no fence device and starts nothing without one; choose an "
		       "agent and create a device");
}

static bool describe_maintenance(const struct pacemaker_node *n, struct vm_cause *c)
{
	return because(c, false, VT_SHELL("pcs", "node", "unmaintenance", n->name),
		       "%s is in maintenance mode", n->name);
}

static bool by_maintenance(const struct question *q, struct vm_cause *c)
{
	if (q->v->maintenance)
		return because(c, false, "pcs property set maintenance-mode=false",
			       "the cluster is in maintenance mode and starts nothing");
	for (const struct pacemaker_node *n = q->v->node; n < q->v->node + q->v->nodes; n++)
		if (!q->r->managed && n->maintenance && strcmp(n->name, q->r->node) == 0)
			return describe_maintenance(n, c);
	if (!q->r->managed)
		return because(c, false, VT_SHELL("pcs", "resource", "manage", name_of(q->r)),
			       "%s is not managed by the cluster", name_of(q->r));
	return false;
}

static bool is_usable(const struct pacemaker_node *n)
{
	return n->online && !n->standby && !n->maintenance;
}

/* Names all hosts in standby at once, because any of them may have the newest data. */
static bool by_standby(const struct question *q, const struct pacemaker_node *away,
		       struct vm_cause *c)
{
	const char *words[PACEMAKER_NODES_MAX + 3] = {"vmtwin", "unstandby"}, **next = words + 2;
	char text[PACEMAKER_NAME_MAX * 2] = "", all[VT_SHELL_MAX];
	for (unsigned i = 0; i < q->v->nodes; i++) {
		const struct pacemaker_node *n = &q->v->node[i];
		size_t used = strlen(text);
		if (!is_asked(q, n) || !n->online || !n->standby)
			continue;
		*next++ = n->name;
		snprintf(text + used, sizeof text - used, "%s%s is in standby", used ? ", " : "",
			 n->name);
	}
	return words[2] &&
	       because(c, true, vt_shell(all, sizeof all, words), "%s%s%s%s", text,
		       away ? ", " : "", away ? away->name : "", away ? " is offline" : "");
}

/* Applies if none of the hosts in question could run anything. */
static bool by_nodes(const struct question *q, struct vm_cause *c)
{
	const struct pacemaker_node *away = NULL, *idle = NULL;
	for (unsigned i = 0; i < q->v->nodes; i++) {
		const struct pacemaker_node *n = &q->v->node[i];
		if (!is_asked(q, n))
			continue;
		if (is_usable(n))
			return false;
		if (n->online)
			idle = n;
		else
			away = n;
	}
	if (vt_update_works_on(&q->v->update, q->host))
		return because(c, true, "", "%s is being updated", q->host);
	if (by_standby(q, away, c))
		return true;
	if (idle)
		return describe_maintenance(idle, c);
	if (!away)
		return false;
	because(c, false, VT_SHELL("pcs", "cluster", "start", away->name),
		"the cluster does not run on %s; if that host is off, switch it on", away->name);
	c->absent = away;
	return true;
}

static const struct pacemaker_ban *ban_on(const struct question *q, const struct pacemaker_node *n)
{
	const struct pacemaker_ban *found = NULL;
	for (unsigned i = 0; i < q->v->bans; i++) {
		const struct pacemaker_ban *b = &q->v->ban[i];
		if (is_about(b->rsc, q->r) && strcmp(b->node, n->name) == 0 &&
		    (!b->of_role || b->by_command || q->promoted) && (!found || b->by_command))
			found = b;
	}
	return found;
}

static const struct pacemaker_failure *failure_on(const struct question *q, const char *node)
{
	for (unsigned i = q->v->failures; i > 0; i--) {
		const struct pacemaker_failure *f = &q->v->failure[i - 1];
		if (!f->degraded && is_about(f->rsc, q->r) && (!node || strcmp(f->node, node) == 0))
			return f;
	}
	return NULL;
}

/* A cleanup of the mirror on the VM's host can restart the VM. Unless one host is asked about,
 * the VM does not run. */
static bool describe_failure(const struct question *q, const struct pacemaker_failure *f,
			     struct vm_cause *c)
{
	bool only_there = q->r->kind == PACEMAKER_MIRROR && q->host[0];
	return because(c, false,
		       only_there ? VT_SHELL("pcs", "resource", "cleanup", name_of(q->r),
					     VT_WORD("node=%s", f->node))
				  : VT_SHELL("pcs", "resource", "cleanup", name_of(q->r)),
		       "%s of %s failed on %s: %s", f->task, q->r->id, f->node, f->reason);
}

static bool describe_ban(const struct question *q, const struct pacemaker_ban *b,
			 struct vm_cause *c)
{
	size_t len = strlen(b->id);
	if (b->by_command)
		return because(c, true, VT_SHELL("pcs", "resource", "clear", b->rsc),
			       "%s is banned from %s by an earlier move or ban", b->rsc, b->node);
	if (b->of_role && len > 5 && strcmp(b->id + len - 5, "-ping") == 0)
		return because(c, false, "", "%s reaches none of the addresses of require_ping",
			       b->node);
	return because(c, false, VT_SHELL("pcs", "constraint", "delete", b->id),
		       "a constraint keeps %s off %s%s", b->rsc, b->node,
		       q->host[0] ? "" : ", and no other host can run it");
}

/*
 * Applies if each host that could run the resource has a ban or a failure, or if one failure counts
 * for all hosts.
 */
static bool by_history(const struct question *q, struct vm_cause *c)
{
	const struct pacemaker_ban *banned = NULL;
	const struct pacemaker_failure *failure = NULL, *last = failure_on(q, NULL);
	if (last && last->fatal && !q->r->node[0])
		return describe_failure(q, last, c);
	for (unsigned i = 0; i < q->v->nodes; i++) {
		const struct pacemaker_node *n = &q->v->node[i];
		if (!is_asked(q, n) || !is_usable(n))
			continue;
		const struct pacemaker_failure *f = failure_on(q, n->name);
		const struct pacemaker_ban *b = ban_on(q, n);
		if (b && (!banned || b->by_command))
			banned = b;
		else if (!b && f && !f->forgiven)
			failure = f;
		else if (!b)
			return false;
	}
	if (failure)
		return describe_failure(q, failure, c);
	return banned && describe_ban(q, banned, c);
}

static bool by_block(const struct question *q, struct vm_cause *c)
{
	const struct pacemaker_failure *f = q->r->blocked ? failure_on(q, NULL) : NULL;
	return f && describe_failure(q, f, c);
}

static bool find_cause(const struct question *q, struct vm_cause *c)
{
	static bool (*const causes[])(const struct question *,
				      struct vm_cause *) = {by_cluster,	    by_operator, by_loss,
							    by_maintenance, by_block,	 by_nodes,
							    by_history,	    by_no_device};
	for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++)
		if (causes[i](q, c))
			return true;
	return false;
}

/* ---- what the resource is tied to ------------------------------------------------------------ */

/* The causes of the whole cluster have been ruled out. A clone runs on all hosts. */
static bool by_partner(const struct question *q, const struct pacemaker_resource *r, bool together,
		       struct vm_cause *c)
{
	struct vm_cause own = {.wanted = false};
	const struct question other = {.v = q->v, .r = r, .host = together ? q->host : ""};
	return (by_operator(&other, &own) || by_block(&other, &own) || by_history(&other, &own)) &&
	       because(c, own.wanted, own.command, "it needs %s, but %s", name_of(r), own.text);
}

/*
 * Checks everything that the resource needs, nearest first. *apart is set to a resource that must
 * be on the host in question, but runs on another.
 */
static bool by_dependencies(const struct question *q, struct vm_cause *c,
			    const struct pacemaker_resource **apart)
{
	const struct pacemaker_state *v = q->v;
	struct {
		const struct pacemaker_resource *r;
		bool together;
	} found[PARTNERS_MAX] = {{q->r, true}};
	unsigned count = 1;
	bool seen[PACEMAKER_RESOURCES_MAX][2] = {{false}};
	for (unsigned at = 0; at < count; at++)
		for (const struct pacemaker_dependency *t = v->dependency;
		     t < v->dependency + v->dependencies; t++)
			for (unsigned i = 0; is_about(t->rsc, found[at].r) && i < v->resources;
			     i++) {
				const struct pacemaker_resource *r = &v->resource[i];
				bool together = found[at].together && t->together;
				if (r == q->r || r->kind == PACEMAKER_MIRROR || seen[i][together] ||
				    !is_about(t->needs, r) || count == PARTNERS_MAX)
					continue;
				seen[i][together] = true;
				found[count].r = r;
				found[count++].together = together;
				if (by_partner(q, r, together, c))
					return true;
				if (together && !r->clone[0] && r->node[0] && q->host[0] &&
				    strcmp(r->node, q->host) != 0 && !*apart)
					*apart = r;
			}
	return false;
}

/* The VM is off although its mirror is promoted on that host. */
static bool by_company(const struct question *q, const char *unit, struct vm_cause *c)
{
	const struct pacemaker_resource *apart = NULL;
	return by_dependencies(q, c, &apart) ||
	       (apart && because(c, false, VT_SHELL("vmtwin-config", "apply", unit),
				 "it must run together with %s, which is on %s, but its mirror is "
				 "promoted on %s",
				 apart->id, apart->node, q->host));
}

/* ---- the VM ---------------------------------------------------------------------------------- */

const struct pacemaker_resource *vm_find(const struct pacemaker_state *v, const char *unit,
					 const char *domain)
{
	const struct pacemaker_resource *found = NULL;
	for (unsigned i = 0; i < v->resources; i++) {
		const struct pacemaker_resource *r = &v->resource[i];
		if (r->kind == PACEMAKER_VM && strcmp(r->id, unit) == 0)
			return r;
		if (r->kind == PACEMAKER_VM && strcmp(r->id, domain) == 0)
			found = r;
	}
	return found;
}

/* Returns an instance of the unit's mirror, preferring the promoted one, or NULL. */
static const struct pacemaker_resource *find_mirror(const struct pacemaker_state *v, const char *id)
{
	const struct pacemaker_resource *found = NULL;
	for (unsigned i = 0; i < v->resources; i++) {
		const struct pacemaker_resource *r = &v->resource[i];
		if (r->kind == PACEMAKER_MIRROR && strcmp(r->id, id) == 0 &&
		    (!found || r->promoted))
			found = r;
	}
	return found;
}

static const struct pacemaker_failure *degraded_on(const struct pacemaker_state *v,
						   const struct pacemaker_resource *r)
{
	for (unsigned i = r->monitor_ok ? 0 : v->failures; i > 0; i--) {
		const struct pacemaker_failure *f = &v->failure[i - 1];
		if (f->degraded && strcmp(f->rsc, r->id) == 0 && strcmp(f->node, r->node) == 0)
			return f;
	}
	return NULL;
}

static void set_state(struct vm_verdict *out, enum vt_vm_state state, enum vt_colour colour)
{
	out->state = state;
	out->colour = colour;
}

/* Finds a ban that a command has left. Nobody would notice it before the VM's host is lost. */
static bool by_old_ban(const struct question *q, const char *host, struct vm_cause *c)
{
	for (unsigned i = 0; q->r && i < q->v->bans; i++) {
		const struct pacemaker_ban *b = &q->v->ban[i];
		if (b->by_command && is_about(b->rsc, q->r) && strcmp(b->node, host) != 0)
			return because(c, true, VT_SHELL("pcs", "resource", "clear", b->rsc),
				       "an earlier move or ban keeps %s off %s, also when %s is "
				       "lost",
				       b->rsc, b->node, host);
	}
	return false;
}

static void judge_active(const struct question *q, struct vm_verdict *out)
{
	const struct pacemaker_resource *r = q->r;
	const struct pacemaker_failure *degraded = degraded_on(q->v, r);
	snprintf(out->host, sizeof out->host, "%s", r->node);
	for (unsigned i = 0; i < q->v->nodes; i++)
		if (strcmp(q->v->node[i].name, r->node) == 0 && q->v->node[i].unclean) {
			set_state(out, VT_VM_UNKNOWN, VT_RED);
			by_loss(q, &out->cause);
			return;
		}
	if (strcmp(r->pending, "Starting") == 0)
		set_state(out, VT_VM_STARTING, VT_ORANGE);
	else if (strcmp(r->pending, "Stopping") == 0 || r->disabled)
		set_state(out, VT_VM_STOPPING, VT_ORANGE);
	else if (r->blocked && by_block(q, &out->cause))
		set_state(out, VT_VM_UNKNOWN, VT_RED);
	else if (r->failed && r->managed && failure_on(q, r->node)) {
		set_state(out, VT_VM_STOPPING, VT_RED); /* which is what Pacemaker does next */
		describe_failure(q, failure_on(q, r->node), &out->cause);
		out->cause.command[0] = '\0';
	} else {
		set_state(out, VT_VM_RUNNING, degraded ? VT_ORANGE : VT_GREEN);
		out->degraded = degraded ? degraded->reason : NULL;
	}
}

/* The cluster begins no new start until those that are under way have ended. */
static bool by_queue(const struct question *q, struct vm_cause *c)
{
	for (const struct pacemaker_resource *r = q->v->resource;
	     r < q->v->resource + q->v->resources; r++)
		if (r->kind == PACEMAKER_VM && strcmp(r->pending, "Starting") == 0)
			return because(c, false, "", "it waits until the cluster has started %s",
				       r->id);
	return false;
}

void vm_judge(const struct pacemaker_state *v, const char *unit, const char *domain,
	      struct vm_verdict *out)
{
	char mirror_id[PACEMAKER_NAME_MAX + 8];
	struct question q = {.v = v, .r = vm_find(v, unit, domain), .host = "", .unit = unit};
	memset(out, 0, sizeof *out);
	set_state(out, VT_VM_UNKNOWN, VT_UNKNOWN);
	if (!q.r) {
		because(&out->cause, false, VT_SHELL("vmtwin", "protect", unit),
			"the cluster has no resource %s for the VM", unit);
		return;
	}
	snprintf(mirror_id, sizeof mirror_id, "%s-mirror", unit);
	const struct question copy = {.v = v, .r = find_mirror(v, mirror_id), .host = ""};
	if (q.r->node[0]) {
		judge_active(&q, out);
		if (out->state == VT_VM_RUNNING && !by_old_ban(&q, q.r->node, &out->cause))
			by_old_ban(&copy, q.r->node, &out->cause);
		return;
	}
	if (copy.r && copy.r->promoted)
		snprintf(out->host, sizeof out->host, "%s", copy.r->node);
	if (strcmp(q.r->pending, "Starting") == 0) {
		set_state(out, VT_VM_STARTING, VT_ORANGE);
		return;
	}
	const struct question there = {.v = v, .r = q.r, .host = out->host};
	bool own = find_cause(&q, &out->cause),
	     found = own || by_company(&there, unit, &out->cause);
	bool is_queued = false;
	if (!found && copy.r && !copy.r->promoted && !find_cause(&copy, &out->cause) &&
	    !by_standby(&copy, NULL, &out->cause)) {
		because(&out->cause, false, VT_SHELL("vmtwin", "explain", unit),
			"the cluster has not promoted the mirror on any host");
		out->cause.wait = VM_WAIT_PROMOTION;
	} else if (!found && !out->cause.text[0]) {
		out->is_due = true;
		is_queued = by_queue(&q, &out->cause);
		if (!is_queued)
			because(&out->cause, false, SHOW_ALL,
				"no reason is known; the cluster will probably start it soon");
	}
	out->disabled = q.r->disabled;
	/* After a live move, the resources that the VM needs may just be following it. */
	out->kept_off = (own || (found && out->cause.wanted)) && v->coordinator &&
			out->cause.wait == VM_WAIT_OTHER;
	set_state(out, VT_VM_OFF, out->cause.wanted || is_queued ? VT_ORANGE : VT_RED);
}

bool vm_host_cause(const struct pacemaker_state *v, const char *unit,
		   const struct pacemaker_resource *vm, const char *host, struct vm_cause *out)
{
	char mirror[PACEMAKER_NAME_MAX + 8];
	const struct pacemaker_resource *apart = NULL;
	snprintf(mirror, sizeof mirror, "%s-mirror", unit);
	const struct question q = {.v = v, .r = vm, .host = host, .unit = unit},
			      copy = {.v = v,
				      .r = find_mirror(v, mirror),
				      .host = host,
				      .promoted = true};
	if (find_cause(&q, out) || (copy.r && find_cause(&copy, out)) ||
	    by_dependencies(&q, out, &apart))
		return true;
	because(out, false, "pcs constraint config --full",
		"a constraint, a rule or a limit of its capacity keeps %s off %s", vm->id, host);
	return false;
}

static bool by_ban(const struct question *q, struct vm_cause *c)
{
	const struct pacemaker_node *n = pacemaker_node(q->v, q->host);
	const struct pacemaker_ban *b = q->r && n ? ban_on(q, n) : NULL;
	return b && describe_ban(q, b, c);
}

bool vm_is_barred(const struct pacemaker_state *v, const char *unit,
		  const struct pacemaker_resource *vm, const char *host, struct vm_cause *out)
{
	char mirror[PACEMAKER_NAME_MAX + 8];
	snprintf(mirror, sizeof mirror, "%s-mirror", unit);
	const struct question q = {.v = v, .r = vm, .host = host},
			      copy = {.v = v, .r = find_mirror(v, mirror), .host = host};
	return by_standby(&q, NULL, out) || by_ban(&q, out) || by_ban(&copy, out);
}

bool vm_mirror_cause(const struct pacemaker_state *v, const char *unit, const char *host,
		     struct vm_cause *out)
{
	char mirror[PACEMAKER_NAME_MAX + 8];
	snprintf(mirror, sizeof mirror, "%s-mirror", unit);
	const struct question q = {.v = v, .r = find_mirror(v, mirror), .host = host};
	memset(out, 0, sizeof *out);
	if (!q.r)
		return because(out, false, VT_SHELL("vmtwin", "protect", unit),
			       "the cluster has no resource %s", mirror);
	if (find_cause(&q, out))
		return true;
	because(out, false, SHOW_ALL,
		"no reason is known why the cluster does not start %s on %s; it will probably do "
		"so soon",
		mirror, host);
	return false;
}
