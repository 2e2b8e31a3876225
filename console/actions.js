// SPDX-License-Identifier: GPL-2.0-or-later
// The actions. Each is one command of vmtwin that a person could type, and Cockpit decides who may run it.
import { openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { byHost, isAway, primaryOf, site } from "./site.js";
import { date, operands, withOptions } from "./words.js";

const LIKE_A_POWER_CUT = "For its guest that is like a power cut, so use it only if the guest does not shut down.";
const DRILL_UNPROVEN = 5;
const DRILL_TEXT = "is booted without a network, and is then thrown away. The VM itself keeps running, and none of its data changes.";

/**
 * @typedef {object} Field
 * @property {string} label
 * @property {string} value at first
 * @property {[string, string][]} [choices] values, and their words
 * @property {boolean} [several] any number of the choices may be taken; the value has them separated by spaces
 * @property {boolean} [optional] it may stay empty
 */

/**
 * @typedef {object} Action
 * @property {string} label of its button
 * @property {string} subject the unit, VM or host
 * @property {string} text what it does
 * @property {(...values: string[]) => string[] | null} argv the words after "vmtwin"; null if the values change nothing
 * @property {Field[]} [fields] their values go to argv
 * @property {(...values: string[]) => string[]} [consult] a command whose output is to be read first
 * @property {boolean} [mustConsult] it cannot be run before that output is there
 * @property {() => boolean} [outdated] what its text says has changed since the dialog was opened
 * @property {boolean} [grave] the subject's name must be typed
 * @property {string} [download] the name of the file that takes its output
 * @property {number} [unproven] an exit code that is neither success nor failure
 * @property {(...values: string[]) => void} [afterwards] when it has succeeded
 * @property {boolean} [disabled]
 * @property {string} [detail] tells it from other actions with the same label and subject
 */

/** @param {Action} action */
export function button(action) {
	const name = `${action.label}: ${action.subject}${action.detail ? `, ${action.detail}` : ""}`;
	return site.admin && h(action.grave ? "button.grave" : "button", {
		id: `action-${encodeURIComponent(name)}`,
		type: "button",
		"aria-label": name,
		disabled: action.disabled,
		onclick: () => openDialog(action),
	}, action.label);
}

/** @param {Unit} unit @param {string | undefined} host @param {string[]} argv */
function on(unit, host, argv) {
	return !host || host === unit.hosts[0].host ? argv : ["on", host, ...argv];
}

/**
 * Sets only what was edited, so that another person's change stays.
 * @param {string} unit @param {Record<string, string>} shown @param {Record<string, string>} wanted
 */
export function setChanged(unit, shown, wanted) {
	const changes = Object.entries(wanted).filter(([key, value]) => value !== shown[key]).map(([key, value]) => `${key}=${value}`);
	return changes.length > 0 ? ["set", unit, ...changes] : null;
}

/** @param {string} vm @param {Host} host @returns {Action} */
export function protect(vm, host) {
	const suggested = vm.toLowerCase().replace(/[^a-z0-9._-]+/g, "-").replace(/^[^a-z]+|-+$/g, "").slice(0, 63) || "vm";
	return {
		label: "Protect",
		subject: vm,
		text: `The VM's images on ${host.host} are moved into a directory of their own. If it runs, it is shut down for that, and the cluster starts it again. ` +
			"Then it is copied to the other host. If a host lacks something, nothing is changed.",
		fields: [{ label: "Name of its unit (--unit)", value: suggested }],
		// The command derives the same name, and adds a number if it is taken.
		argv: unit => ["protect", ...unit === suggested ? [] : ["--unit", unit], ...vm.startsWith("-") ? ["--"] : [], vm],
	};
}

/** @param {Host} host @returns {Action} */
export function standby({ host, standby: idle }) {
	return {
		label: idle ? "Unstandby" : "Standby",
		subject: host,
		text: idle
			? `${host} is taken into service again, and catches up. The VMs stay where they are, unless they prefer ${host}.`
			: `Each VM on ${host} moves to the other host, live if it can. Then you may work on ${host}. Meanwhile there is one copy.`,
		argv: () => [idle ? "unstandby" : "standby", host],
	};
}

/** @param {State} state @returns {Action} */
export function update({ update: begun }) {
	return {
		label: begun?.stuck ? "Go on" : "Update", subject: "both hosts", disabled: begun && !begun.stuck,
		text: "One host after the other installs its updates, and reboots if it must. The VMs move live. Any trouble stops the update.",
		consult: () => ["update", "--dry-run"],
		argv: () => ["update", "--yes"],
	};
}

/** @param {Unit} unit */
function spareOf(unit) {
	return unit.hosts.find(mirror => mirror !== primaryOf(unit))?.host ?? "";
}

/** @param {Unit} unit @param {string | undefined} preferred @returns {Action} */
function move(unit, preferred) {
	const { unit: subject, vm } = unit;
	const primary = primaryOf(unit);
	const spare = spareOf(unit);
	const why = vm.live_text ? `, because ${vm.live_text}` : "";
	const action = { label: "Move", subject, disabled: !primary || isAway(spare) };
	const off = vm.state === "off";
	let text = `The guest is shut down, and started on ${spare}${why}. This is refused if ${spare} could not run it.`;
	if (off)
		text = `The VM stays off. Its next start is on ${spare}.`;
	else if (vm.live)
		text = `The VM moves to ${spare}, and its guest keeps running. If that fails, it stays where it is.`;
	if (preferred && preferred === primary?.host) {
		return {
			...action, text: `${subject} prefers ${preferred}, and would move back at once. So ${spare} becomes its preferred host. ${text}`,
			argv: () => ["set", subject, `prefer=${spare}`, ...off || vm.live ? [] : ["--restart"]],
		};
	}
	return { ...action, text, argv: () => ["move", subject, spare, ...!off && vm.live ? ["--live"] : []] };
}

/** @param {Unit} unit @param {string | undefined} preferred its host @returns {Action[]} */
export function everyday(unit, preferred) {
	const subject = unit.unit;
	const off = unit.vm.state === "off";
	return [{
		label: "Start", subject, disabled: unit.vm.state === "running",
		text: "The cluster starts the VM. Earlier failures are forgotten.",
		argv: () => ["start", subject],
	}, {
		label: "Stop", subject, disabled: unit.vm.stays_off,
		text: "The guest is shut down, and stays off until you start it. Its files are still mirrored.",
		argv: () => ["stop", subject],
	}, {
		label: "Restart", subject, disabled: off,
		text: "The guest is shut down, and started again. Changes that wait for a restart take effect.",
		argv: () => ["restart", subject],
	}, {
		label: "Switch off", subject, disabled: off,
		text: `The VM is switched off at once, and stays off until you start it. ${LIKE_A_POWER_CUT}`,
		argv: () => ["stop", subject, "--now"],
	}, {
		label: "Reset", subject, disabled: off,
		text: `The VM is switched off at once, and started again. ${LIKE_A_POWER_CUT}`,
		argv: () => ["restart", subject, "--now"],
	}, move(unit, preferred), clone(unit)];
}

/** @param {Unit} unit @param {string} [snapshot] its name @returns {Action} */
export function clone({ unit: subject }, snapshot) {
	return {
		label: "Clone", subject, detail: snapshot,
		text: `A new mirrored VM is made as a copy of ${snapshot ? `the snapshot ${snapshot}` : subject}, with its own disks, MAC addresses and TPM. ` +
			`It stays off, because its guest still has the name and the IP addresses of ${subject}.`,
		fields: [{ label: "Name of the new VM", value: `${subject.slice(0, 57)}-clone` }],
		argv: name => withOptions(["clone", ...operands(subject, name)], snapshot ? ["--snapshot", snapshot] : []),
	};
}

/** @param {Unit} unit @returns {Action[]} */
export function mirrorActions(unit) {
	const subject = unit.unit;
	const primary = primaryOf(unit);
	return [{
		label: "Change mode", subject,
		text: "The mode says when a write is acknowledged to the guest. The VM keeps running.",
		fields: [{ label: "Mode", value: primary?.mode ?? "sync", choices: [
			["sync", "sync: when both hosts have written it"],
			["semi", "semi: when one host has written it, and the other one has received it"],
			["flush", "flush: when one host has written it. The guest's flush waits for both, and nothing flushed is lost"],
			["async", "async: when one host has written it. A failover may lose the last writes"],
		] }],
		argv: mode => ["set", subject, `mode=${mode}`],
	}, {
		label: "Verify", subject, disabled: !primary,
		text: `Both copies are compared while the VM runs. Differences are repaired on ${spareOf(unit)}.`,
		argv: () => on(unit, primary?.host, ["verify", subject]),
	}, {
		label: "Support archive", subject, download: `vmtwin-support-${subject}.tar.gz`,
		text: "Logs, states and configuration of both hosts are collected and downloaded, without keys and passwords.",
		argv: () => ["support", subject, "--output", "-"],
	}];
}

/** @param {Unit} unit @returns {Action} */
export function backUp({ unit: subject, backups }) {
	return {
		label: "Back up now", subject, disabled: Boolean(backups?.running.backup),
		text: "The VM's disks and definition are copied to the repository as they are at this moment. The VM keeps running.",
		argv: () => ["backup", subject],
	};
}

/** @param {Unit} unit @returns {Action} */
export function drill({ unit: subject, backups }) {
	return {
		label: "Drill the mirror's copy", subject, unproven: DRILL_UNPROVEN, disabled: Boolean(backups?.running.drill),
		text: `A copy of the VM as it is now ${DRILL_TEXT} This says nothing about its backups.`,
		argv: () => ["drill", subject],
	};
}

/** Only the drill of the newest backup is recorded. @param {Unit} unit @param {Point} point @param {boolean} isNewest @returns {Action} */
export function drillBackup({ unit: subject, backups }, point, isNewest) {
	return {
		label: "Drill", subject, detail: date(point.time), unproven: DRILL_UNPROVEN, disabled: Boolean(backups?.running.drill),
		text: `The backup of ${date(point.time)} ${DRILL_TEXT}${isNewest ? "" : " The result is only shown here, and written to the log."}`,
		argv: () => ["drill", subject, ...isNewest ? ["--backup"] : ["--point", point.name]],
	};
}

/** @param {Unit} unit @param {Point} point @returns {Action} */
export function restore({ unit: subject, backups, vm, snapshot }, point) {
	return {
		label: "Restore", subject, detail: date(point.time), grave: true, disabled: Boolean(backups?.running.restore),
		text: `${subject} goes back to ${date(point.time)}, on both hosts: the guest no longer has what it has written since. ` +
			(point.own ? "" : "Another pair of hosts made this backup, so it may be of another VM with the same name. ") +
			(snapshot ? "Its present snapshots go too: afterwards it has only those that it had at that time. " : "") +
			(vm.state === "off" ? "" : "The VM is shut down first, and is started again at the end. ") +
			"The files that are replaced are kept until you delete them.",
		argv: () => ["restore", subject, point.name, "--yes"],
	};
}

/** @param {Unit} unit @param {Point} point @returns {Action} */
export function restoreAsNew({ unit: subject, backups }, point) {
	return {
		label: "Restore as a new VM", subject, detail: date(point.time), disabled: Boolean(backups?.running.restore),
		text: `The backup of ${date(point.time)} becomes a new mirrored VM, which stays off until you start it. ${subject} is not changed.`,
		fields: [{ label: "Name of the new VM (--as)", value: `${subject.slice(0, 54)}-restored` }],
		argv: name => ["restore", subject, point.name, "--as", name, "--yes"],
	};
}

/** Null unless status advises it. @param {State} state @returns {Action | null} */
export function lost({ hosts, units }) {
	const host = hosts[1]?.host;
	if (!units.some(({ vm }) => vm.command === `vmtwin lost ${host}`))
		return null;
	return {
		label: "Declare lost", subject: host, grave: true, mustConsult: true,
		text: `The VMs go on without ${host}. First make sure that ${host} is off: pull its plug, or look at it.`,
		consult: () => ["lost", host, "--dry-run"],
		argv: () => ["lost", host, "--yes"],
	};
}

/** @param {Unit} unit @returns {Action[]} */
export function decisions(unit) {
	const subject = unit.unit;
	const primary = primaryOf(unit);
	const hosts = byHost(unit.hosts).filter(mirror => mirror !== primary && mirror.colour !== "unknown" && mirror.state !== "STOP")
		.map(mirror => mirror.host).filter(host => !isAway(host));
	const runs = unit.vm.state === "running" || unit.vm.state === "paused";
	// Of two, none is chosen for the operator.
	const choice = (/** @type {string} */ label) => ({
		label, value: hosts.length === 1 ? hosts[0] : "", choices: hosts.map(host => /** @type {[string, string]} */ ([host, host])),
	});
	const consult = (/** @type {string} */ host) => on(unit, host, ["explain", subject]);
	return [{
		label: "Force primary", subject, grave: true, consult,
		// While the cluster waits for a missing host, it starts no VM. `vmtwin lost` ends that, and forces the copies that need it.
		disabled: Boolean(primary) || runs || hosts.length === 0 || Boolean(unit.vm.waits),
		text: "The VM runs from this host's copy, although the other host may have newer data. Make sure that the VM does not run there.",
		fields: [choice("Use the copy on")],
		argv: host => on(unit, host, ["force-primary", subject, "--yes"]),
	}, {
		label: "Decide the fork", subject, grave: true, consult, disabled: !unit.hosts.some(mirror => mirror.figures?.fork),
		text: "One host gives up its version, and gets a copy of the other one. What it gives up is kept on its disk until you delete it." +
			(primary ? ` The version on ${primary.host} is in use. To give that one up, follow vmtwin(8), DECISIONS.` : ""),
		fields: [choice("Give up the version on")],
		argv: host => on(unit, host, ["discard-fork", subject, "--yes"]),
	}];
}
