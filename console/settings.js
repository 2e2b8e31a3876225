// SPDX-License-Identifier: GPL-2.0-or-later
// What is changed seldom: where and when a VM starts, its definition, its name and its end.
import { button, setChanged } from "./actions.js";
import { card, h } from "./dom.js";
import { outputOf } from "./jobs.js";
import { byHost, site } from "./site.js";
import { operands, shellWords } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {Record<string, string | undefined>} Settings */

/** The keys of the unit's file, or null until they are read. Only root may do that. @param {Unit} unit @returns {Settings | null} */
export function settingsOf(unit) {
	if (!site.admin)
		return null;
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

/** @param {Settings} settings */
function earlierUnits({ start_after: units = "none" }) {
	return units === "none" ? [] : [...new Set(units.split(/\s+/).filter(Boolean))];
}

/** @param {Unit} unit @param {Settings} settings @param {State} state @returns {Action} */
function startOrder({ unit: subject }, settings, state) {
	const others = state.units.map(({ unit }) => unit).filter(unit => unit !== subject);
	const shown = { start_after: earlierUnits(settings).join(" "), start_delay: settings.start_delay ?? "" };
	const names = [...new Set([...others, ...earlierUnits(settings)])];
	return {
		label: "Order of starts", subject, disabled: names.length === 0,
		text: "After a failover or a power failure, this VM is started after those that you choose here.",
		fields: [
			{ label: "Start after", value: shown.start_after, optional: true, several: true, choices: names.map(name => [name, name]) },
			{ label: "Seconds that they have to boot (start_delay)", value: shown.start_delay, optional: true },
		],
		argv: (units, delay) => setChanged(subject, shown, { start_after: units, start_delay: units ? delay : "" }),
	};
}

/** @param {Unit} unit @returns {Action} */
function edit({ unit: subject }) {
	return {
		label: "Change the definition", subject,
		text: "It takes the options of virt-xml, such as `--add-device --network bridge=br1,model=virtio`. A guest that runs gets the change at its next restart.",
		fields: [{ label: "Options of virt-xml", value: "" }],
		argv: line => {
			const options = shellWords(line);
			return options && ["edit", subject, "--", ...options];
		},
	};
}

/** @param {Unit} unit @returns {Action} */
function rename({ unit: subject, vm }) {
	return {
		label: "Rename", subject,
		text: `The VM keeps its settings, snapshots and backups.${vm.state === "off" ? "" : " It is shut down for that, and started again."}`,
		fields: [{ label: "New name", value: subject }],
		argv: name => name === subject ? null : ["rename", ...operands(subject, name)],
		afterwards: name => cockpit.location.path[0] === subject && cockpit.location.go([name]),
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
function startWords(settings) {
	const units = earlierUnits(settings);
	const delay = settings.start_delay;
	if (units.length === 0)
		return "At once";
	return `After ${units.join(", ")}${delay ? `, with a delay of ${delay}${/\d$/.test(delay) ? " s" : ""}` : ""}`;
}

/** @param {Unit} unit @param {State} state */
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
		h("div.buttons", {}, [edit(unit), rename(unit), deleteVm(unit)].map(button)));
}
