// SPDX-License-Identifier: GPL-2.0-or-later
// A VM's memory, processors, disks and drives, and what waits for its restart.
import { button, setChanged } from "./actions.js";
import { badge, card, h } from "./dom.js";
import { primaryOf, site } from "./site.js";
import { bytes, capital, operands, sizeWord, some } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */

/** @param {Unit} unit @param {Hardware} hardware @returns {Action} */
function resize({ unit: subject }, hardware) {
	const shown = { memory: sizeWord(hardware.next_memory_bytes), processors: String(hardware.next_processors) };
	return {
		label: "Change memory or processors", subject,
		text: "A guest that runs gets them at once if it can, and otherwise at its next restart. This is refused if one of the hosts could not run the VM then.",
		fields: [{ label: "Memory, such as 512M or 4G", value: shown.memory }, { label: "Processors", value: shown.processors }],
		argv: (memory, processors) => setChanged(subject, shown, { memory, processors }),
	};
}

/** @param {Unit} unit @returns {Action} */
function insertCd(unit) {
	return {
		label: "Insert a CD", subject: unit.unit,
		text: "The image is copied into the unit, so that the VM can still move and be taken over.",
		fields: [{ label: `Path of an ISO image on ${primaryOf(unit)?.host ?? "the VM's host"}`, value: "" }],
		argv: path => ["set", unit.unit, `cd=${path}`],
	};
}

/** @param {Unit} unit @returns {Action} */
function ejectCd({ unit: subject }) {
	return { label: "Eject", subject, text: "The CD is taken out of the drive.", argv: () => ["set", subject, "cd="] };
}

/** @param {Unit} unit @param {Disk} disk @returns {Action} */
function removeDisk({ unit: subject }, disk) {
	return {
		label: "Remove", subject, detail: disk.name, grave: true,
		text: `The VM loses its disk ${disk.name}: ${diskWords(disk)}. The image is set aside until you delete it with \`vmtwin leftovers\`.`,
		argv: () => ["remove-disk", subject, disk.name, "--yes"],
	};
}

/** @param {Unit} unit @returns {Action} */
function addDisk({ unit: subject }) {
	return {
		label: "Add a disk", subject,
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
		fields: [{ label: "New total size, such as 200G, or +10G to add that", value: present }],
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
		disks.map(disk => deviceRow("Disk", disk, diskWords(disk), disk.next ? [] : [growDisk(unit, disk), removeDisk(unit, disk)])),
		// The command works on the first drive.
		drives.map((drive, index) => deviceRow("Drive", drive, drive.medium ?? "Empty", index === 0 && drive.medium ? [ejectCd(unit)] : [])),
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
		site.admin && h("div.buttons", {}, [resize(unit, hardware), addDisk(unit), insertCd(unit)].map(button)));
}
