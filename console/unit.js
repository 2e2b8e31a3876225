// SPDX-License-Identifier: GPL-2.0-or-later
// One unit's page.
import { button, decisions, drill, everyday, mirrorActions } from "./actions.js";
import { backupCard, drillCard } from "./backups.js";
import { chart } from "./chart.js";
import { card, h, prose } from "./dom.js";
import { hardwareCard } from "./hardware.js";
import { outputOf } from "./jobs.js";
import { adviceWords, banner, causeOf, eventList, liveNote, lostCard, mirrorBadge, progressOf, staleBanner, verdictOf, vmWords } from "./parts.js";
import { settingsCard, settingsOf } from "./settings.js";
import { byHost, primaryOf, site } from "./site.js";
import { jobNote } from "./job_note.js";
import { snapshotCard } from "./snapshot.js";
import { bytes, capital, clock, date, some } from "./words.js";

const EVENTS_SHOWN = 5;
const LOG_LINES = "40";
/** The numbers of a host that are shown unless they are 0, by their keys. @type {Record<string, (value: number) => string>} */
const NUMBERS = {
	held: count => `${some(count, "write")} held`,
	lag_bytes: count => `${bytes(count)} not confirmed`,
	older_copy: time => `older copy of ${date(time)} kept`,
};

/** cockpit-machines shows only the VMs of its own host. @param {Unit} unit */
function consoleLink(unit) {
	const mirror = unit.hosts.find(candidate => candidate.host === unit.vm.host);
	const path = `/machines#/vm?name=${encodeURIComponent(unit.domain ?? unit.unit)}&connection=system`;
	if (!mirror || unit.vm.state === "off")
		return null;
	if (!cockpit.manifests.machines)
		return h("span.note", { id: "no-screen" }, prose("To see the VM's screen, install `cockpit-machines` on both hosts."));
	if (mirror.local) {
		return h("a", { id: "console", href: path, onclick: event => {
			event.preventDefault();
			cockpit.jump(path);
		} }, "Open the VM's screen");
	}
	const url = new URL(path, location.origin);
	url.hostname = mirror.host;
	return h("a", { id: "console", href: url.href, target: "_blank", rel: "noopener" }, `Open the VM's screen on ${mirror.host}`);
}

/** @param {Mirror} mirror */
function mirrorRow(mirror) {
	const data = mirror.uptodate === null ? "" : mirror.uptodate ? "up to date" : "not up to date";
	const numbers = Object.entries(mirror).map(([key, value]) => value && NUMBERS[key]?.(value));
	const trouble = mirror.text || mirror.ready?.text;
	return h("li", {}, h("div", {},
		h("p.title", {}, h("strong", {}, mirror.host), mirrorBadge(mirror), h("span.note", {}, [data, ...numbers].filter(Boolean).join(" · "))),
		trouble && h("p", {}, prose(`${capital(trouble)}.`)),
		mirror.outlook && h("p", {}, prose(mirror.outlook))));
}

/** @param {Unit} unit */
function mirrorCard(unit) {
	const verified = unit.last_verify ? `${date(unit.last_verify)}: ${unit.last_verify_differed ? "they differed" : "equal"}` : "Never";
	return card("Mirror", h("ul.rows", {}, byHost(unit.hosts).map(mirrorRow)), progressOf(unit),
		h("dl", {},
			h("dt", {}, "Mode"), h("dd", {}, (primaryOf(unit) ?? unit.hosts[0]).mode ?? "Not known"),
			h("dt", {}, "Copies compared"), h("dd", {}, verified)),
		site.admin && h("div.buttons", {}, mirrorActions(unit).map(button), !unit.backups && button(drill(unit))));
}

/** @param {Unit} unit */
function chartCard({ recent }) {
	return card("Activity",
		chart("Writes", recent.write_bytes_per_s, recent.step_s, value => `${bytes(value)}/s`),
		chart("Lag of the other host", recent.lag_s, recent.step_s, value => `${value} s`));
}

/** @param {Unit} unit */
function failoverCard(unit) {
	const event = site.events.find(candidate => candidate.unit === unit.unit && candidate.cause === "failover");
	if (!event)
		return card("Last failover", h("p.note", {}, "None is recorded."));
	const to = unit.hosts.find(mirror => mirror.host !== event.host)?.host;
	/** @type {Record<string, string>} */
	const words = {
		silent: `${event.host} is heard for the last time`,
		left: `${event.host} has left the cluster`,
		failed: `Pacemaker reports a failure on ${event.host}`,
		fenced: `${event.host} is fenced`,
		promoted: `${to} takes the data over`,
		running: `${unit.unit} is started on ${to}`,
	};
	const steps = Object.entries(event.steps).sort((a, b) => a[1] - b[1]);
	return card("Last failover", h("p.note", {}, date(event.began)),
		h("ol.timeline", {}, steps.map(([step, time]) =>
			h("li", {}, h("strong", {}, `${time - event.began} s`), h("span", {}, words[step] ?? step), h("span.note", {}, clock(time))))));
}

/** Only root may ask for these. @param {string} title @param {string[]} argv @param {Unit} unit */
function outputCard(title, argv, unit) {
	if (!site.admin)
		return card(title, h("p.note", {}, "This needs administrative access."));
	const version = [unit.vm.state, ...unit.hosts.map(mirror => `${mirror.state} ${mirror.colour} ${mirror.mode}`)].join();
	return card(title, h("p.note", {}, h("code", {}, ["vmtwin", ...argv].join(" "))),
		h(argv[0] === "log" ? "div.scroll" : "div.scroll.start", { tabindex: 0, role: "group", "aria-label": `Output of ${argv[0]}` }, h("pre", {}, outputOf(argv, version))));
}

/** @param {Unit} unit */
function decisionCard(unit) {
	const open = decisions(unit).filter(action => !action.disabled);
	return site.admin && open.length > 0 && card("Decisions",
		h("p", {}, "vmtwin never chooses between two versions of your data, and never uses a copy that may be old. You decide that here."),
		h("div.buttons", {}, open.map(button)));
}

/** @param {State} state @param {string} name */
export function unitPage(state, name) {
	const unit = state.units.find(candidate => candidate.unit === name);
	const back = h("nav", { "aria-label": "Breadcrumb" }, h("a", { id: "back", href: "#/" }, "Mirrored virtual machines"), ` › ${name}`);
	const title = h("div.title", {}, h("h1", { id: "top", tabindex: -1 }, name), liveNote());
	if (!unit)
		return [back, title, banner("unknown", "No such unit", ["This host has no unit of that name. The overview lists its units."])];
	const { colour, word } = verdictOf(unit);
	const decision = lostCard(state) || decisionCard(unit);
	const further = (unit.vm.conditions ?? []).slice(1).flatMap(condition => [" Also: ", ...adviceWords(condition)]);
	return [
		back,
		title,
		staleBanner() || banner(colour, word, [`${vmWords(unit)}. `, ...causeOf(unit), ...further]),
		h("div", {}, jobNote(unit)),
		h("div.buttons", {}, everyday(unit, settingsOf(unit)?.prefer).map(button), consoleLink(unit)),
		h("div", { hidden: !decision }, decision),
		h("div.columns", {}, hardwareCard(unit), snapshotCard(unit), mirrorCard(unit), chartCard(unit), settingsCard(unit, state),
			backupCard(unit), drillCard(unit), failoverCard(unit),
			card("Events", eventList(site.events.filter(event => event.unit === name), EVENTS_SHOWN))),
		outputCard("Explanation", ["explain", name], unit),
		outputCard("Log", ["log", name, "-n", LOG_LINES], unit),
	];
}
