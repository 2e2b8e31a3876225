// SPDX-License-Identifier: GPL-2.0-or-later
// Backups and drills. They say nothing about a failover, so they change no verdict.
import { backUp, button, drill, drillBackup, restore, restoreAsNew } from "./actions.js";
import { badge, card, h, prose } from "./dom.js";
import { forgetResults, resultOf } from "./jobs.js";
import { progressBar } from "./parts.js";
import { hostTime, site } from "./site.js";
import { age, bytes, capital, date, duration } from "./words.js";

/** @type {Record<string, [Colour, string] | undefined>} */
const RESULTS = { booted: ["green", "Booted"], failed: ["orange", "Failed"] };
const FREQUENT_SHOWN = 6;
const HINT = "A mirror does not help against fire, ransomware or a wrong click. For nightly backups, run `vmtwin backup --init --borg ADDRESS`.";

/** @param {Outcome} outcome */
function ago(outcome) {
	return age(hostTime() - outcome.time);
}

/** @param {Unit} unit @param {"backup" | "restore" | "drill"} name */
function taskOf(unit, name) {
	const task = unit.backups?.running[name];
	return task && progressBar(`${capital(name)} of ${unit.unit}`, `${capital(name)} on ${task.host}${task.progress === undefined ? "" : ":"}`, task);
}

/** @param {State} state */
export function siteHasBackups(state) {
	return state.units.some(unit => unit.backups);
}

/** The one place where a site without backups hears of them. @param {State} state */
export function backupHint(state) {
	const any = state.units.some(({ backups }) => backups?.configured_since || backups?.good);
	return !any && h("p.note", { id: "backup-hint" }, prose(HINT));
}

/** For a row of the overview. @param {Unit} unit */
export function backupCell(unit) {
	const { good, failed, overdue, doubt, drill: last, running, repository_alarm: trouble } = unit.backups ?? {};
	const busy = Object.entries(running ?? {}).map(([name, task]) => `${capital(name)} runs${task.progress === undefined ? "" : `: ${task.progress}%`}`);
	const words = good ? ago(good) : "None";
	return h("td.backup", {},
		h("p", {}, h("span.narrow.note", { "aria-hidden": "true" }, "Last backup"), overdue ? badge("orange", good ? `Overdue: ${words}` : "Overdue") : words),
		failed && h("p", {}, badge("orange", "Backup failed")),
		doubt?.text && h("p", {}, badge("orange", "Hashes in doubt")),
		trouble && h("p", {}, badge("orange", "Check the repository")),
		last?.result === "failed" && h("p", {}, badge("orange", "Drill failed")),
		last && h("p.note.drill", {}, `Drill of ${last.source}: ${last.result}`),
		busy.map(line => h("p.note", {}, line)));
}

/** Asking the repository may be slow or cost money, so it is done only after a new backup. @param {Unit} unit */
function pointList(unit) {
	// A backup prunes after it has been recorded.
	const version = unit.backups?.running.backup ? null : unit.backups?.good?.order ?? 0;
	const { value, error } = resultOf(["backup", unit.unit, "--list", "--json"], version, output => output.text().then(JSON.parse));
	if (error) {
		return h("div.title", {}, h("p.note", {}, prose(error)),
			h("button", { id: "list-again", type: "button", onclick: forgetResults }, "Try again"));
	}
	/** @type {Point[] | undefined} */
	const points = value?.points;
	if (!points?.length)
		return h("p.note", {}, points ? "The repository has no backup of this VM." : "Asking the repository…");
	const hidden = new Set(points.filter(point => point.frequent).slice(0, -FREQUENT_SHOWN));
	return [
		h("ul.rows.items.points", { "aria-label": "Backups" }, points.filter(point => !hidden.has(point)).reverse().map(point => pointRow(unit, point, point === points.at(-1)))),
		hidden.size > 0 && h("p.note", {}, prose(`\`vmtwin backup ${unit.unit} --list\` also shows the older frequent backups: ${hidden.size}.`)),
	];
}

/** @param {Unit} unit @param {Point} point @param {boolean} isNewest */
function pointRow(unit, point, isNewest) {
	const notes = [bytes(point.data_bytes), point.frequent && "frequent", !point.own && "of another pair of hosts"].filter(Boolean);
	return h("li", {},
		h("span", {}, date(point.time), h("span.note", {}, ` · ${notes.join(" · ")}`), point.doubtful && [" ", badge("orange", "Doubtful")]),
		h("span.buttons", {}, [drillBackup(unit, point, isNewest), restore(unit, point), restoreAsNew(unit, point)].map(button)));
}

/** @param {Outcome} failed */
function failure(failed) {
	return h("dd", {}, badge("orange", "Failed"), ` ${date(failed.time)} on ${failed.host}: `, prose(failed.text ?? ""));
}

/** @param {Unit} unit */
function readBackRows(unit) {
	const { read_back: read, failed_read_back: failed } = unit.backups ?? {};
	const extent = !read?.shares ? "all of the repository has been read" : `a share of the repository${read.round_time ? `; all of it by ${date(read.round_time)}` : ""}`;
	return [
		...read ? [h("dt", {}, "Read back"), h("dd", {}, `${date(read.time)} (${ago(read)}): ${extent}`)] : [],
		...read?.text ? [h("dt", {}, "Repository"), h("dd", {}, badge("orange", read.damage === "healed" ? "Healed" : "Damaged"), " ", prose(`${capital(read.text)}.`))] : [],
		...failed ? [h("dt", {}, "Last reading"), failure(failed)] : [],
	];
}

/** @param {Unit} unit */
export function backupCard(unit) {
	const { good, damaged, failed, overdue, doubt, every_s: every, configured_since: configured } = unit.backups ?? {};
	if (!configured && !good && !damaged && !failed)
		return null;
	const none = damaged ? `None is left: ${damaged.text ?? "the repository is damaged"}` : "None yet";
	return card("Backups",
		h("dl", {},
			h("dt", {}, "Last good one"), h("dd", {}, good ? `${date(good.time)} (${ago(good)})` : none, overdue && " ", overdue && badge("orange", "Overdue")),
			good ? [h("dt", {}, "Made"), h("dd", {}, `on ${good.host}, in ${duration(good.seconds)}`)] : [],
			every ? [h("dt", {}, "Due"), h("dd", {}, `every ${duration(every)}`)] : [],
			doubt?.text ? [h("dt", {}, "Hashes"), h("dd", {}, badge("orange", "In doubt"), " ", prose(`${capital(doubt.text)}. Compare both copies.`))] : [],
			failed ? [h("dt", {}, "Last attempt"), failure(failed)] : [],
			readBackRows(unit),
			configured ? [] : [h("dt", {}, "Nightly"), h("dd", {}, "Not configured for this VM")]),
		taskOf(unit, "backup"),
		taskOf(unit, "restore"),
		site.admin && h("div.buttons", {}, button(backUp(unit))),
		site.admin ? pointList(unit) : h("p.note", {}, "The list of backups needs administrative access."));
}

/** Cockpit's policy allows no other kind of address for it. @param {Blob} png */
function dataUrl(png) {
	return new Promise(resolve => {
		const reader = new FileReader();
		reader.onload = () => resolve(reader.result);
		reader.readAsDataURL(new Blob([png], { type: "image/png" }));
	});
}

/** A guest's screen may show secrets, so only root can fetch it. @param {Unit} unit @param {Outcome} last */
function picture(unit, last) {
	if (!site.admin)
		return h("p.note", {}, "Its picture needs administrative access.");
	const { value, error } = resultOf(["drill-picture", unit.unit], last.order, dataUrl);
	if (error)
		return h("div.title", {}, h("p.note", {}, prose(error)), h("button", { id: "picture-again", type: "button", onclick: forgetResults }, "Try again"));
	return value ? h("img.screen", { id: "screen", src: value, alt: `The screen of ${unit.unit} at the end of the drill` }) : h("p.note", {}, "Fetching its picture…");
}

/** @param {Unit} unit */
export function drillCard(unit) {
	if (!unit.backups)
		return null;
	const last = unit.backups.drill;
	const how = last?.result === "booted" ? `The guest agent answered after ${duration(last.seconds)}.` : last?.text ? `${capital(last.text)}.` : "";
	return card("Last drill",
		last ? [
			h("p", {}, badge(...RESULTS[last.result ?? ""] ?? ["unknown", "Unproven"]), " ", prose(how)),
			h("dl", {}, h("dt", {}, "Source"), h("dd", {}, capital(last.source ?? "")), h("dt", {}, "Time"), h("dd", {}, `${date(last.time)} (${ago(last)})`)),
			last.picture && picture(unit, last),
		] : h("p.note", {}, "None is recorded. A drill shows whether the guest would boot."),
		taskOf(unit, "drill"),
		site.admin && h("div.buttons", {}, button(drill(unit))));
}
