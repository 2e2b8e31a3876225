// SPDX-License-Identifier: GPL-2.0-or-later
// What the overview and a unit's page both show.
import { button, lost } from "./actions.js";
import { badge, card, h, prose, sign } from "./dom.js";
import { isParked, primaryOf, site, staleness } from "./site.js";
import { bytes, capital, date, duration } from "./words.js";

/** @param {Colour} colour @param {string} headline @param {import("./dom.js").Child[]} details */
export function banner(colour, headline, details) {
	return h(`div.banner.${colour}`, {}, sign(colour), h("div", {}, h("p.headline", { role: "status" }, headline), h("p", {}, details)));
}

/** It stands in the place of any verdict: old green is no green. */
export function staleBanner() {
	const stale = staleness();
	if (!stale && site.state?.units.length && !site.state.hosts[0].pacemaker) {
		return banner("unknown", "Not known", prose("The cluster does not answer on this host, so this page cannot see the VMs. " +
			"Look at the other host's console, or run `pcs cluster start` here."));
	}
	return stale && banner("unknown", "Not known", prose(
		`${stale.who} on this host has not answered${stale.age ? ` for ${duration(stale.age)}` : ""}, so what follows may be out of date. ` +
		`If this page is still connected, run \`systemctl restart ${stale.who}\`. Otherwise the host may have failed: look at the other host's console.`));
}

/** Old advice must not be followed. @param {State} state */
export function lostCard(state) {
	const action = site.admin && !staleness() && lost(state);
	return action && card(`Is ${action.subject} off?`,
		h("p", {}, `vmtwin cannot tell whether ${action.subject} is off or only cut off. If it is off, the VMs can go on without it.`),
		h("div.buttons", {}, button(action)));
}

export function liveNote() {
	return h("p.note.live", {}, staleness() ? "Not live" : "Live", !site.admin && " · You can only look. For actions, turn on administrative access.");
}

/** @param {Mirror} mirror */
export function mirrorBadge(mirror) {
	const element = badge(mirror.colour, mirror.state ?? "unknown");
	element.append(h("span.spoken", {}, mirror.colour === "unknown" ? "" : `, ${mirror.colour}`));
	return element;
}

/** Its writes wait for a host that is missing. @param {Unit} unit */
export function isHeld(unit) {
	return Boolean(unit.vm.waits) && unit.hosts[0].held !== undefined;
}

/** @param {Unit} unit */
export function vmWords(unit) {
	const { state, host } = unit.vm;
	if (!state || state === "?")
		return "State not known";
	return (isHeld(unit) ? "Cannot write" : capital(state)) + (host && state !== "off" ? ` on ${host}` : "");
}

/** Could it fail over? @param {Unit} unit @returns {{ colour: Colour, word: string }} */
export function verdictOf(unit) {
	if (unit.health.colour === "green")
		return { colour: "green", word: "Safe" };
	if (isParked(unit))
		return { colour: "unknown", word: "Stopped" };
	if (unit.vm.colour === "red")
		return { colour: "red", word: "Down" };
	if (unit.job && unit.vm.state === "off")
		return { colour: "orange", word: "Off for a job" };
	if (unit.hosts.some(mirror => mirror.figures?.fork))
		return { colour: "red", word: "Fork" };
	if (unit.vm.state === "?" || (unit.copies < 2 && !primaryOf(unit) && unit.hosts[1].colour === "unknown"))
		return { colour: unit.health.colour, word: "Not known" };
	if (unit.copies < 2)
		return { colour: unit.health.colour, word: unit.copies === 1 ? "One copy" : "No current copy" };
	const changing = ["starting", "stopping", "paused"].includes(unit.vm.state ?? "") || (unit.vm.state === "off" && !unit.vm.stays_off);
	return { colour: unit.health.colour, word: changing ? capital(unit.vm.state ?? "") : "Not ready" };
}

/** Why it is not safe, and what helps. @param {Unit} unit */
export function causeOf(unit) {
	return unit.health.text === unit.vm.state || isParked(unit) ? [] : adviceWords(unit.health);
}

/** @param {Advice} advice */
export function adviceWords({ host, text, command }) {
	if (!text)
		return [];
	const named = !host || text.includes(host);
	const cause = named ? text.replace(/^the /, "The ") : `On ${host}: ${text}`;
	const place = host && !/^vmtwin (un)?standby /.test(command ?? "") ? ` on ${host}` : ""; // those work on either host
	return prose(`${cause}.${command ? ` Run \`${command}\`${place}.` : ""}`);
}

/** Of a resync, or of the memory in a live move. @param {Unit} unit */
export function progressOf(unit) {
	const behind = unit.hosts.find(mirror => mirror.progress !== undefined);
	const target = behind ?? unit.vm.move;
	if (!target)
		return null;
	const label = behind ? `Resync of ${unit.unit} to ${behind.host}` : `Live move of ${unit.unit}`;
	return progressBar(label, behind ? "Resync" : "Moving", target);
}

/** @param {string} label @param {string} word @param {Progress} target */
export function progressBar(label, word, target) {
	const facts = [
		target.progress === undefined ? word : `${word} ${target.progress}%`,
		target.total_bytes && `${bytes(target.done_bytes ?? 0)} of ${bytes(target.total_bytes)}`,
		target.bytes_per_s && `${bytes(target.bytes_per_s)}/s`,
		target.eta_s !== undefined && `ETA ${duration(target.eta_s)}`,
	];
	return h("div.resync", {},
		h("progress", { max: 100, value: target.progress, "aria-label": label }),
		h("span.note", {}, facts.filter(Boolean).join(" · ")));
}

/** Its all-clear waits, in case the trouble comes back. @param {SiteEvent} event */
function eventBadge(event) {
	if (event.ended)
		return badge("unknown", event.alarm ? "Over" : "Note");
	const well = !["backup", "drill", "doubt"].includes(event.cause) && site.state?.units.some(unit => unit.unit === event.unit && unit.health.colour === "green");
	return well || event.over ? badge("unknown", "Ending") : badge("orange", "Alarm");
}

/** The history has an alarm as it was raised, and the state as it stands. @param {SiteEvent} event */
function asItStands(event) {
	return site.state?.alarms.find(alarm => alarm.id === event.id && !event.ended) ?? event;
}

/** @param {SiteEvent} event */
function endNote({ ended, end_text: text, over }) {
	if (ended && text)
		return h("p.note", {}, `${date(ended)}: ${text}`);
	return over ? h("p.note", {}, `${date(over)}: This is over.`) : null;
}

/** Open alarms are chosen first. They are ordered by the time that is shown, the newest first. @param {SiteEvent[]} events @param {number} count */
export function eventList(events, count) {
	if (events.length === 0)
		return h("p.note", {}, "Nothing has happened yet.");
	const openFirst = [...events].sort((a, b) => Number(Boolean(a.ended)) - Number(Boolean(b.ended)));
	const shown = openFirst.slice(0, count).map(asItStands).sort((a, b) => b.began - a.began);
	return h("ul.events", {}, shown.map(event => h("li", {},
		h("span.note", {}, date(event.began)),
		h("span", {}, eventBadge(event)),
		h("div", {}, h("p", {}, prose(event.text)), endNote(event)))));
}
