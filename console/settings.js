// SPDX-License-Identifier: GPL-2.0-or-later
// What is changed seldom: where and when a VM starts, its disks, and its end.
import { button } from "./actions.js";
import { card, h } from "./dom.js";
import { outputOf } from "./jobs.js";
import { byHost, site } from "./site.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {Record<string, string | undefined>} Settings */

/** The keys of the unit's file, or null until they are read. @param {Unit} unit @returns {Settings | null} */
function settingsOf(unit) {
	const lines = [...outputOf(["set", unit.unit], "").matchAll(/^(\w+) = (.*)$/gm)];
	return lines.length > 0 ? Object.fromEntries(lines.map(([, key, value]) => [key, value])) : null;
}

/** @param {Unit} unit @param {Settings} settings @returns {Action} */
function prefer({ unit: subject, hosts, vm }, settings) {
	const restarts = vm.state !== "off" && !vm.live;
	/** @type {[string, string][]} */
	const choices = byHost(hosts).map(({ host }) => [host, host]);
	return {
		label: "Prefer a host", subject,
		text: "The VM runs on that host whenever both hosts can run it. " +
			(restarts ? "If it is on the other one, it is shut down for the move." : "If it runs on the other one, it moves live."),
		fields: [{ label: "Preferred host", value: settings.prefer ?? "none", choices: [...choices, ["none", "None: the VM stays where it is"]] }],
		argv: host => ["set", subject, `prefer=${host}`, ...restarts ? ["--restart"] : []],
	};
}

/** Only what was edited, so that another person's change stays. @param {Settings} settings @param {Record<string, string>} wanted */
function changes(settings, wanted) {
	return Object.entries(wanted).filter(([key, value]) => value !== (settings[key] ?? "")).map(([key, value]) => `${key}=${value}`);
}

/** Keeps a typed word such as "-h" from being taken for an option. @param {string[]} words */
function operands(...words) {
	return words.some(word => word.startsWith("-")) ? ["--", ...words] : words;
}

/** @param {Unit} unit @param {Settings} settings @param {State} state @returns {Action} */
function startOrder({ unit: subject }, settings, state) {
	const others = state.units.map(({ unit }) => unit).filter(unit => unit !== subject);
	return {
		label: "Order of starts", subject, disabled: others.length === 0 && !settings.start_after,
		text: `After a failover or a power failure, this VM is started after those that you name here. The others are: ${others.join(", ")}.`,
		fields: [
			{ label: "Start after these, separated by spaces", value: settings.start_after ?? "", optional: true },
			{ label: "Seconds that they have to boot", value: settings.start_delay ?? "", optional: true },
		],
		argv: (units, delay) => ["set", subject, ...changes(settings, { start_after: units, start_delay: delay })],
	};
}

/** @param {Unit} unit @returns {Action} */
function addDisk({ unit: subject, vm }) {
	return {
		label: "Add a disk", subject, disabled: vm.state === "off",
		text: "The running VM gets an empty disk, which is mirrored. It takes room on the hosts only as it fills.",
		fields: [{ label: "Size, such as 500M, 100G or 2T", value: "" }],
		argv: size => ["add-disk", ...operands(subject, size)],
	};
}

/** @param {Unit} unit @returns {Action} */
function growDisk({ unit: subject }) {
	return {
		label: "Enlarge a disk", subject,
		text: "A size below the present one is refused. Afterwards enlarge the partition in the guest.",
		fields: [{ label: "Disk, such as vda or sdb", value: "" }, { label: "New total size, such as 200G", value: "" }],
		argv: (disk, size) => ["grow-disk", ...operands(subject, disk, size)],
	};
}

/** @param {Unit} unit @returns {Action} */
function deleteVm({ unit: subject }) {
	return {
		label: "Delete the VM", subject, grave: true, mustConsult: true,
		text: "The VM is shut down, and deleted with all of its files on both hosts. Its backups are kept.",
		consult: () => ["delete", subject, "--dry-run"],
		argv: () => ["delete", subject, "--yes"],
	};
}

/** @param {Settings} settings */
function startWords({ start_after: units = "none", start_delay: delay }) {
	if (units === "none" || units === "")
		return "At once";
	return `After ${units.split(/\s+/).join(", ")}${delay ? `, with a delay of ${delay}${/\d$/.test(delay) ? " s" : ""}` : ""}`;
}

/** Only root may read the unit's file. @param {Unit} unit @param {State} state */
export function settingsCard(unit, state) {
	if (!site.admin)
		return null;
	const settings = settingsOf(unit);
	const { prefer: host = "none" } = settings ?? {};
	return card("Settings",
		h("dl", {},
			h("dt", {}, "Preferred host"), h("dd", {}, settings ? host.replace(/^none$/, "None") : "…"),
			h("dt", {}, "Starts"), h("dd", {}, settings ? startWords(settings) : "…")),
		h("div.buttons", {}, settings && [prefer(unit, settings), startOrder(unit, settings, state)].map(button)),
		h("div.buttons", {}, [addDisk(unit), growDisk(unit), deleteVm(unit)].map(button)));
}
