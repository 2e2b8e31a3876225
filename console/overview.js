// SPDX-License-Identifier: GPL-2.0-or-later
// The first view: are we safe?
import { button, protect, standby, update } from "./actions.js";
import { backupCell, backupHint, siteHasBackups } from "./backups.js";
import { badge, card, h, prose } from "./dom.js";
import { hardwareNote } from "./hardware.js";
import { jobNote } from "./job_note.js";
import { banner, causeOf, eventList, isHeld, liveNote, lostCard, mirrorBadge, progressOf, staleBanner, verdictOf, vmWords } from "./parts.js";
import { byHost, isParked, primaryOf, site } from "./site.js";
import { snapshotNote } from "./snapshot.js";
import { bytes, duration, some } from "./words.js";

const EVENTS_SHOWN = 6;
const UNFENCED = ["lost", "fencing", "fencing-failed"];
const WORST_FIRST = ["red", "orange", "unknown", "green"];
/** @type {Record<string, [Colour, string] | undefined>} */
const HOST_STATES = {
	"in-service": ["green", "In service"],
	"standby": ["orange", "Standby"],
	"maintenance": ["orange", "Maintenance"],
	"stopped": ["red", "Not in the cluster"],
	"offline": ["red", "Offline"],
	"lost": ["red", "Does not answer"],
	"fencing": ["red", "Being fenced"],
	"fencing-failed": ["red", "Fencing failed"],
};

/** @param {string[]} known @param {number} count of all */
function few(known, count) {
	const shown = known.slice(0, 3);
	return shown.join(", ") + (count > shown.length ? ` and ${count - shown.length} more` : "");
}

/** @param {Unit[]} units */
function names(units) {
	return few(units.map(unit => unit.unit), units.length);
}

/** A sentence about the running VMs that are in no unit, or "". @param {State} state */
function unprotectedWords(state) {
	const lists = byHost(state.hosts).flatMap(host => host.running_unprotected ?? []);
	const count = lists.reduce((sum, list) => sum + list.count, 0);
	const who = few(lists.flatMap(list => list.names), count);
	return count === 0 ? "" : ` ${who} ${count === 1 ? "runs but is" : "run but are"} not protected.`;
}

/** @param {State} state */
function siteBanner(state) {
	const active = state.units.filter(unit => !isParked(unit));
	const down = active.filter(unit => unit.vm.colour === "red");
	const unsafe = active.filter(unit => unit.health.colour !== "green");
	const parked = state.units.length - active.length;
	const unprotected = unprotectedWords(state);
	const rest = (parked > 0 ? ` ${some(parked, "VM")} ${parked === 1 ? "is" : "are"} stopped on purpose.` : "") + unprotected;
	if (state.units.length === 0)
		return banner("unknown", "No VM is protected yet", ["Protect one below, and it is mirrored to the other host."]);
	const waiting = active.find(unit => unit.vm.waits);
	const why = waiting ? [" ", ...causeOf(waiting)] : [];
	if (down.length > 0)
		return banner("red", `${some(down.length, "VM")} down`, [`${names(down)} should be running.${rest}`, ...why]);
	const held = active.filter(isHeld);
	if (held.length > 0)
		return banner("red", `${some(held.length, "VM")} cannot write`, why);
	const busy = active.filter(unit => unit.job && unit.vm.state === "off");
	if (busy.length > 0)
		return banner("orange", `${some(busy.length, "VM")} off for a job`, [`The job of ${names(busy)} is not finished.${rest}`]);
	const due = active.filter(unit => unit.vm.state === "off" && !unit.vm.stays_off);
	if (due.length > 0)
		return banner("orange", `${some(due.length, "VM")} not started`, [`${names(due)} ${due.length === 1 ? "is" : "are"} off.${rest} `, ...causeOf(due[0])]);
	const idle = state.hosts.filter(host => host.standby).map(host => ` ${host.host} is in standby.`).join("");
	if (unsafe.length > 0)
		return banner(unsafe.some(unit => unit.health.colour === "red" && !unit.planned) ? "red" : "orange", "Not safe",
			[`${names(unsafe)} may not survive the loss of a host.${idle}${rest}`]);
	if (active.length === 0)
		return banner("unknown", unprotected ? "No protected VM runs" : "No VM runs", [`Both hosts have all data.${rest}`]);
	const who = active.length === 1 ? active[0].unit : `each of the ${active.length} ${unprotected ? "protected" : "running"} VMs`;
	const promise = `If a host fails now, ${who} can run on the other one.${rest}`;
	if (active.some(unit => unit.hosts.some(mirror => mirror.ready?.bmc_only))) {
		return banner("green", "Safe, unless a host loses its power", prose(`${promise} But a host without power cannot be fenced, because ` +
			"its BMC is off too. The VMs then stand still until a person comes. To change that, run `vmtwin setup` on both hosts."));
	}
	return banner("green", unprotected ? "Safe, except for VMs that are not protected" : "Safe", [promise]);
}

/** @param {Host} host @param {State} state */
function hostBadge(host, state) {
	if (host.vmtwind === false)
		return badge("red", "vmtwind is away");
	if (host.pacemaker === false && state.units.length > 0)
		return badge("red", "Not in the cluster");
	if (state.units.length === 0)
		return badge("unknown", host.heard ? "No mirrored VM" : "Not known");
	// A host in standby may be switched off.
	const resting = host.standby && ["stopped", "offline"].includes(host.state);
	return badge(...HOST_STATES[resting ? "standby" : host.state] ?? ["unknown", "Not known"]);
}

/** @param {Host} host */
function alertWords({ alerts }) {
	if (!alerts)
		return ["Not known"];
	const failure = alerts.failing < alerts.targets ? `Not sent to ${alerts.failing} of ${alerts.targets} targets` : "Cannot be sent";
	if (alerts.misconfigured || alerts.failing > 0)
		return prose(`${alerts.failing > 0 ? failure : "Their file has an error"}: run \`vmtwin alert --test\``);
	return alerts.targets > 0 ? [`Sent to ${some(alerts.targets, "target")}`] : prose("Nobody is told: run `vmtwin alert --add ADDRESS`");
}

/** @param {Host} host @param {State} state */
function hostCard(host, state) {
	const running = state.units.filter(unit => unit.vm.state === "running" && unit.vm.host === host.host);
	const stores = state.units.flatMap(unit => unit.hosts.find(mirror => mirror.host === host.host)?.figures ?? []);
	const fullest = stores.sort((a, b) => a.free_bytes / a.size_bytes - b.free_bytes / b.size_bytes)[0];
	const short = state.alarms.some(alarm => alarm.cause === "space" && alarm.host === host.host && alarm.command === "df -h"); // of the units
	const space = fullest ? `${bytes(fullest.free_bytes)} of ${bytes(fullest.size_bytes)}` : "Not known";
	return h("section.card", { "aria-label": host.host },
		h("div.title", {}, h("h2", {}, host.host, host.local && h("span.note", {}, " this host")), hostBadge(host, state),
			state.units.length > 0 && button(standby(host))),
		h("dl", {},
			h("dt", {}, "Runs"), h("dd", {}, state.hosts[0].pacemaker && !UNFENCED.includes(host.state) ? some(running.length, "mirrored VM") : "Not known"),
			h("dt", {}, "Free space"), h("dd", {}, short ? badge("orange", space) : space),
			host.disk && [h("dt", {}, "Disk"), h("dd", {}, badge("orange", "Sick"), " ",
				prose(host.disk.command ? `${host.disk.text}; run \`${host.disk.command}\`` : host.disk.text))],
			h("dt", {}, "Alerts"), h("dd", {}, alertWords(host))));
}

/** @param {State} state */
function thirdCard({ facts = {} }) {
	const { device, witness } = facts;
	const well = device ? facts["device-votes"] === "yes" : witness === "reached";
	return Boolean(device ?? witness) && h("section.card", { "aria-label": "Third machine" },
		h("div.title", {}, h("h2", {}, "Third machine"), well ? badge("green", "Gives its vote") : badge("red", "Gives no vote")),
		h("p", {}, device ? `The quorum device ${device}` : `Witness ${facts["witness-text"]}`));
}

/** @param {State} state */
function sparesCard({ failed_spares: spares = [] }) {
	return spares.length > 0 && h("section.card", { "aria-label": "Spare parts" },
		h("div.title", {}, h("h2", {}, "Spare parts"), badge("orange", "Failed")),
		spares.map(spare => h("p", {}, prose(`${spare.text[0].toUpperCase()}${spare.text.slice(1)}; run \`${spare.command}\` on ${spare.host}.`))));
}

/** @param {State} state */
function updateOutlook({ hosts, units }) {
	const idle = byHost(hosts).find(host => host.state !== "in-service");
	if (idle)
		return `An update needs both hosts in service, and ${idle.host} is not.`;
	if (units.some(unit => unit.copies < 2))
		return "An update needs two up-to-date copies of each VM.";
	return "Both hosts can be updated while the VMs run.";
}

/** @param {State} state */
function updateCard(state) {
	const { update: begun } = state;
	return h("section.card", { "aria-label": "Updates" },
		h("div.title", {}, h("h2", {}, "Updates"), begun && (begun.stuck ? badge("red", "Stuck") : badge("orange", "Under way")),
			button(update(state))),
		h("p", {}, begun ? prose(`${begun.text}.`) : updateOutlook(state)));
}

/** @param {Unit} unit */
function takeoverWords(unit) {
	const spare = unit.hosts.find(mirror => mirror !== primaryOf(unit));
	const seconds = spare?.ready?.takeover_s;
	const latest = spare?.ready?.takeover_all_s ? ` to ${duration(spare.ready.takeover_all_s)}` : "";
	const when = spare?.ready?.manual ? " when you say so" : seconds ? ` after about ${duration(seconds)}${latest}` : "";
	return `Would start on ${spare?.host}${when}.${spare?.mode === "async" ? " Mode async: its last writes may be lost." : ""}`;
}

/** @param {Unit} unit @param {boolean} withBackups */
function unitRow(unit, withBackups) {
	const { colour, word } = verdictOf(unit);
	const why = colour === "green" ? [takeoverWords(unit)] : isParked(unit) ? ["Both hosts have its data."] : causeOf(unit);
	return h("tr", {},
		h("th", { scope: "row" }, h("a", { id: `unit-${unit.unit}`, href: `#/${encodeURIComponent(unit.unit)}` }, unit.unit)),
		h("td.vm", {}, h("p", {}, vmWords(unit)), hardwareNote(unit)),
		byHost(unit.hosts).map(mirror => h("td.mirror", {}, h("span.narrow.note", { "aria-hidden": "true" }, mirror.host), mirrorBadge(mirror))),
		h("td.verdict", {}, badge(colour, word)),
		withBackups && backupCell(unit),
		h("td.why", {}, h("p", {}, why), jobNote(unit), progressOf(unit), snapshotNote(unit)));
}

/** @param {State} state */
function unitTable(state) {
	const rank = (/** @type {Unit} */ unit) => WORST_FIRST.indexOf(verdictOf(unit).colour);
	const units = [...state.units].sort((a, b) => rank(a) - rank(b) || a.unit.localeCompare(b.unit, "en", { numeric: true }));
	const withBackups = siteHasBackups(state);
	const columns = ["Name", "VM", ...byHost(units[0].hosts).map(mirror => mirror.host), "Failover", ...withBackups ? ["Last backup"] : [], "Details"];
	return card("Virtual machines", h("table", {},
		h("thead", {}, h("tr", {}, columns.map(column => h("th", { scope: "col" }, column)))),
		h("tbody", {}, units.map(unit => unitRow(unit, withBackups)))), backupHint(state));
}

/** Jobs that have not made their unit yet, or have removed it. @param {State} state */
function jobsCard({ jobs = [] }) {
	return jobs.length > 0 && card("Jobs", jobs.map(entry => h("div", {}, h("strong", {}, entry.unit), jobNote(entry))));
}

/** @param {State} state */
function unprotectedCard(state) {
	const rows = byHost(state.hosts).flatMap(host => (host.unprotected ?? []).map(vm =>
		h("li", {}, h("span", {}, h("strong", {}, vm), h("span.note", {}, ` on ${host.host} only`)), button(protect(vm, host)))));
	return rows.length > 0 && card("Not protected", h("ul.rows", {}, rows));
}

/** @param {State} state */
export function overview(state) {
	return [
		h("div.title", {}, h("h1", { id: "top", tabindex: -1 }, "Mirrored virtual machines"), liveNote()),
		staleBanner() || siteBanner(state),
		lostCard(state),
		state.update && updateCard(state),
		h("div.columns", {}, byHost(state.hosts).map(host => hostCard(host, state))),
		state.units.length > 0 && unitTable(state),
		jobsCard(state),
		thirdCard(state), sparesCard(state),
		unprotectedCard(state),
		!state.update && site.admin && state.units.length > 0 && updateCard(state),
		card("Recent events", eventList(site.events, EVENTS_SHOWN)),
	];
}
