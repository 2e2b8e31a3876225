// SPDX-License-Identifier: GPL-2.0-or-later
// A VM's line of snapshots. They say nothing about a failover, so they change no verdict.
import { button, clone } from "./actions.js";
import { badge, card, h } from "./dom.js";
import { jobs } from "./jobs.js";
import { hostTime, site } from "./site.js";
import { age, bytes, date, operands, some, withOptions } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */

const SNAPSHOTS_MAX = 8;

/** @param {Unit} unit @returns {Action} */
function take({ unit: subject, vm, snapshots = [] }) {
	const isFirst = snapshots.length === 0;
	return {
		label: "Make a snapshot", subject, disabled: snapshots.length >= SNAPSHOTS_MAX,
		text: `The disks, the definition, the NVRAM and the TPM are kept as they are now${vm.state === "off" ? "" : ", but not the memory. The VM keeps running"}. ` +
			"A snapshot grows on both hosts with each write, so delete it soon.",
		fields: [
			{ label: `Name, such as before-update${isFirst ? " (optional)" : ""}`, value: "", optional: isFirst },
			{ label: "Note (optional)", value: "", optional: true },
		],
		argv: (name, note) => withOptions(["snapshot", ...operands(subject, ...name ? [name] : [])], note ? ["--note", note] : []),
	};
}

/** A dialog may stay open while somebody else makes another snapshot, or starts the VM. @param {Unit} shown */
function hasChanged(shown) {
	const now = site.state?.units.find(({ unit }) => unit === shown.unit);
	const line = (/** @type {Unit} */ { snapshots = [] }) => snapshots.map(({ name, time }) => `${name} ${time}`).join();
	return !now || line(now) !== line(shown) || (now.vm.state === "off") !== (shown.vm.state === "off");
}

/** A host with release 0.5.0 knows no names, and has one snapshot at most. @param {Unit} unit @param {NamedSnapshot} snapshot */
function nameIfNeeded({ snapshots = [] }, { name }) {
	return snapshots.length === 1 && name === "unnamed" ? [] : [name];
}

/** @param {Unit} unit @param {NamedSnapshot} snapshot @param {number} time @returns {Action} */
function revert(unit, snapshot, time) {
	const { unit: subject, vm, snapshots = [] } = unit;
	const newer = snapshots.slice(snapshots.indexOf(snapshot) + 1).map(({ name }) => name);
	return {
		label: "Revert", subject, detail: snapshot.name, grave: true, outdated: () => hasChanged(unit),
		text: `${subject} goes back to the snapshot ${snapshot.name} of ${date(time)}, which stays. All that it has written since then is lost. ` +
			(newer.length > 0 ? `The newer snapshots are given up: ${newer.join(", ")}. ` : "") +
			(vm.state === "off" ? "" : "The VM is switched off for that, and started again."),
		argv: () => ["revert", subject, ...nameIfNeeded(unit, snapshot), "--yes"],
	};
}

/** @param {Unit} unit @param {NamedSnapshot} snapshot @returns {Action} */
function remove(unit, snapshot) {
	const { unit: subject } = unit;
	const isBusy = [...jobs].some(({ state, argv }) => state === "running" && argv[0] === "snapshot" && argv[1] === subject);
	return {
		label: "Delete the snapshot", subject, detail: snapshot.name, disabled: isBusy, outdated: () => hasChanged(unit),
		text: "The VM keeps its present state and its other snapshots. " +
			`Afterwards there is no way back to the snapshot ${snapshot.name}${snapshot.time ? ` of ${date(snapshot.time)}` : ""}.`,
		argv: () => ["snapshot", subject, ...nameIfNeeded(unit, snapshot), "--delete"],
	};
}

/** For a row of the overview. @param {Unit} unit */
export function snapshotNote({ snapshot, snapshots = [] }) {
	if (!snapshot)
		return null;
	if (snapshot.time === null || snapshots.some(({ time }) => time === null))
		return h("p", {}, badge("orange", "Unfinished snapshot"));
	const facts = `made ${age(hostTime() - snapshot.time)}, ${bytes(snapshot.bytes)}`;
	if (snapshot.old)
		return h("p", {}, badge("orange", "Old snapshot"), ` ${facts}`);
	return h("p.note", {}, snapshots.length > 1 ? `${some(snapshots.length, "snapshot")}, the first ${facts}` : `Snapshot ${facts}`);
}

/** @param {Unit} unit @param {NamedSnapshot} snapshot */
function snapshotRow(unit, snapshot) {
	const { name, note, time, old } = snapshot;
	const facts = time === null
		? [badge("orange", "Unfinished"), " It is half made or half deleted. Unless a command is still at it, delete it."]
		: [`${date(time)}, ${age(hostTime() - time)}, ${bytes(snapshot.bytes)} on each host `, old && badge("orange", "Old")];
	const actions = [...time === null ? [] : [revert(unit, snapshot, time), clone(unit, name)], remove(unit, snapshot)];
	return h("li", {},
		h("div", {}, h("p", {}, h("strong", {}, name), note && ` ${note}`), h("p.note", {}, facts)),
		h("span.buttons", {}, actions.map(button)));
}

/** @param {Unit} unit */
export function snapshotCard(unit) {
	const { snapshots = [], libvirt_snapshots: foreign } = unit;
	const limit = snapshots.length >= SNAPSHOTS_MAX ? ` A VM can have ${SNAPSHOTS_MAX}.` : "";
	return card("Snapshots",
		h("p", {}, snapshots.length > 0 ? `The newest one grows with each write, until you delete it.${limit}` : "There is none. Make one before you update the guest."),
		h("ul.rows.items", { "aria-label": "Snapshots", hidden: snapshots.length === 0 }, snapshots.map(snapshot => snapshotRow(unit, snapshot)).reverse()),
		foreign ? h("p", {}, `libvirt has ${some(foreign, "snapshot")} of its own for this VM. Delete them with virsh before you make one here.`) : null,
		site.admin && h("div.buttons", {}, button(take(unit))));
}
