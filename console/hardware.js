// SPDX-License-Identifier: GPL-2.0-or-later
// A VM's memory, processors, disks and drives, and what waits for its restart.
import { button } from "./actions.js";
import { badge, card, h } from "./dom.js";
import { site } from "./site.js";
import { bytes, capital, operands, sizeWord, some } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */

/** @param {Unit} unit @returns {Action} */
function addDisk({ unit: subject, vm }) {
	return {
		label: "Add a disk", subject, disabled: vm.state === "off",
		text: "The VM gets an empty disk, which is mirrored. It takes room on the hosts only as it fills.",
		fields: [{ label: "Size, such as 500M, 100G or 2T", value: "" }],
		argv: size => ["add-disk", ...operands(subject, size)],
	};
}

/** @param {Unit} unit @param {Disk} disk @returns {Action} */
function growDisk({ unit: subject }, { name, size_bytes: size }) {
	const present = size === null ? "" : sizeWord(size);
	return {
		label: "Enlarge", subject, detail: name,
		text: `${size === null ? `Disk ${name} gets a larger size` : `Disk ${name} has ${bytes(size)}`}. Afterwards enlarge the partition in the guest.`,
		fields: [{ label: "New total size, such as 200G", value: present }],
		argv: wanted => wanted === present ? null : ["grow-disk", ...operands(subject, name, wanted)],
	};
}

/** @param {Disk | Drive} device */
function nextBadge({ next }) {
	return next ? [" ", badge("orange", `${capital(next)} at the next restart`)] : [];
}

/** @param {Disk} disk */
function diskWords({ size_bytes: size, used_bytes: used }) {
	return `${size === null ? "Size not known" : bytes(size)}, takes ${bytes(used)} on each host`;
}

/** @param {string} kind @param {Disk | Drive} device @param {string} words @param {Action[]} actions */
function deviceRow(kind, device, words, actions) {
	return h("li", {},
		h("span", {}, h("strong", {}, `${kind} ${device.name}`), ` ${words}`, nextBadge(device)),
		h("span.buttons", {}, actions.map(button)));
}

/** @param {Unit} unit @param {Hardware} hardware */
function deviceList(unit, { disks, drives, unlisted }) {
	return h("ul.rows.items", { "aria-label": "Disks and drives" },
		disks.map(disk => deviceRow("Disk", disk, diskWords(disk), disk.next ? [] : [growDisk(unit, disk)])),
		drives.map(drive => deviceRow("Drive", drive, drive.medium ?? "Empty", [])),
		unlisted > 0 && h("li.note", {}, `Further disks and drives that are not listed: ${unlisted}`));
}

/** @param {Hardware} hardware @param {string} what @param {string} next */
function nextValue({ pending }, what, next) {
	return pending.some(change => change.what === what) ? [" ", badge("orange", `${next} at the next restart`)] : [];
}

/** For a row of the overview. @param {Unit} unit */
export function hardwareNote({ hardware }) {
	if (!hardware)
		return null;
	const disks = hardware.disks.filter(({ next }) => next !== "added");
	const size = disks.reduce((sum, disk) => sum + (disk.size_bytes ?? 0), 0);
	const used = disks.reduce((sum, disk) => sum + disk.used_bytes, 0);
	return [
		h("p.note", {}, `${bytes(hardware.memory_bytes)} of memory, ${some(hardware.processors, "processor")}`),
		h("p.note", {}, `${some(disks.length, "disk")}: ${bytes(used)} of ${bytes(size)}`),
		hardware.pending.length > 0 && h("p", {}, badge("orange", "Changes wait for a restart")),
	];
}

/** @param {Unit} unit */
export function hardwareCard(unit) {
	const { hardware } = unit;
	if (!hardware)
		return card("Hardware", h("p.note", {}, "No host has reported it yet."));
	return card("Hardware",
		h("dl", {},
			h("dt", {}, "Memory"), h("dd", {}, bytes(hardware.memory_bytes), nextValue(hardware, "memory", bytes(hardware.next_memory_bytes))),
			h("dt", {}, "Processors"), h("dd", {}, String(hardware.processors), nextValue(hardware, "processors", String(hardware.next_processors)))),
		deviceList(unit, hardware),
		h("div", { hidden: hardware.pending.length === 0 },
			h("p", { id: "pending" }, `At the next restart: ${hardware.pending.map(({ text }) => text).join(", ")}. A reboot inside the guest is not enough.`)),
		site.admin && h("div.buttons", {}, [addDisk(unit)].map(button)));
}
