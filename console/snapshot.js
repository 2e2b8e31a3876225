// SPDX-License-Identifier: GPL-2.0-or-later
// A VM's snapshot. It says nothing about a failover, so it changes no verdict.
import { button } from "./actions.js";
import { badge, card, h } from "./dom.js";
import { jobs } from "./jobs.js";
import { hostTime, site } from "./site.js";
import { age, bytes, date } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */

/** @param {Unit} unit @returns {Action} */
function take({ unit: subject, vm }) {
	return {
		label: "Make a snapshot", subject, disabled: vm.state === "off",
		text: "The disks, the definition, the NVRAM and the TPM are kept as they are now, but not the memory. The VM keeps running. " +
			"A snapshot grows on both hosts with each write, so delete it soon.",
		argv: () => ["snapshot", subject],
	};
}

/** A dialog may stay open while somebody else makes another snapshot, or starts the VM. @param {Unit} shown */
function hasChanged(shown) {
	const now = site.state?.units.find(({ unit }) => unit === shown.unit);
	return !now || now.snapshot?.time !== shown.snapshot?.time || (now.vm.state === "off") !== (shown.vm.state === "off");
}

/** @param {Unit} unit @param {number} time @returns {Action} */
function revert(unit, time) {
	const { unit: subject, vm } = unit;
	return {
		label: "Revert", subject, grave: true, outdated: () => hasChanged(unit),
		text: `${subject} goes back to ${date(time)}. All that it has written since then is lost. ` +
			(vm.state === "off" ? "" : "The VM is switched off for that, and started again. ") + "The snapshot stays.",
		argv: () => ["revert", subject, "--yes"],
	};
}

/** @param {Unit} unit @returns {Action} */
function remove(unit) {
	const { unit: subject, vm, snapshot } = unit;
	const isBusy = [...jobs].some(({ state, argv }) => state === "running" && argv[0] === "snapshot" && argv[1] === subject);
	const which = snapshot?.time ? `the snapshot of ${date(snapshot.time)}` : "the snapshot";
	return {
		label: "Delete the snapshot", subject, disabled: vm.state === "off" || isBusy, outdated: () => hasChanged(unit),
		text: `The VM keeps running, and keeps its present state. Afterwards there is no way back to ${which}.`,
		argv: () => ["snapshot", subject, "--delete"],
	};
}

/** For a row of the overview. @param {Unit} unit */
export function snapshotNote({ snapshot }) {
	if (!snapshot)
		return null;
	if (snapshot.time === null)
		return h("p", {}, badge("orange", "Unfinished snapshot"));
	const facts = `made ${age(hostTime() - snapshot.time)}, ${bytes(snapshot.bytes)}`;
	return snapshot.old ? h("p", {}, badge("orange", "Old snapshot"), ` ${facts}`) : h("p.note", {}, `Snapshot ${facts}`);
}

/** @param {Snapshot | undefined} snapshot */
function description(snapshot) {
	if (!snapshot)
		return h("p", {}, "There is none. Make one before you update the guest.");
	if (snapshot.time === null)
		return h("p", {}, badge("orange", "Unfinished"), " It is half made or half deleted. Unless a command is still at it, delete it.");
	return h("dl", {},
		h("dt", {}, "Made"), h("dd", {}, `${date(snapshot.time)}, ${age(hostTime() - snapshot.time)} `, snapshot.old && badge("orange", "Old")),
		h("dt", {}, "Size"), h("dd", {}, `${bytes(snapshot.bytes)} on each host. It grows until you delete it.`));
}

/** @param {Unit} unit */
export function snapshotCard(unit) {
	const { snapshot } = unit;
	const actions = snapshot ? [remove(unit)] : [take(unit)];
	if (snapshot?.time)
		actions.push(revert(unit, snapshot.time));
	return card("Snapshot", description(snapshot), site.admin && h("div.buttons", {}, actions.map(button)),
		site.admin && unit.vm.state === "off" && h("p.note", {}, "To make or delete a snapshot, start the VM."));
}
