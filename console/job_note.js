// SPDX-License-Identifier: GPL-2.0-or-later
// A unit's job, as the hosts report it. It may have been begun anywhere, also by this page before it was reloaded.
import { button } from "./actions.js";
import { badge, h, prose } from "./dom.js";
import { shellWords, withOptions } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */

const LOSES_DATA = ["revert", "restore", "delete"];
const ASKS_FIRST = [...LOSES_DATA, "remove-disk"];

/** The words after "vmtwin". @param {string | null} command */
function argvOf(command) {
	return command ? shellWords(command)?.slice(1) : null;
}

/** @param {string} subject @param {UnitJob} job @returns {Action[]} */
function actionsOf(subject, job) {
	const finish = argvOf(job.command);
	const undo = argvOf(job.undo);
	const grave = LOSES_DATA.includes(finish?.[0] ?? "");
	if (job.state === "running")
		return [{ label: "Follow", subject, text: "The job's output is shown from its beginning.", argv: () => ["follow", subject] }];
	return [
		...finish ? [{
			label: "Finish", subject, grave,
			text: `The job goes on where it was interrupted.${grave ? " The VM loses what it has written since." : ""}`,
			argv: () => withOptions(finish, ASKS_FIRST.includes(finish[0]) ? ["--yes"] : []),
		}] : [],
		...undo ? [{ label: "Take back", subject, text: "What the job has begun is undone.", argv: () => undo }] : [],
	];
}

/** @param {{unit: string, job?: UnitJob}} subject */
export function jobNote({ unit, job }) {
	if (!job)
		return null;
	const text = job.state === "running" ? `\`${job.command}\` runs on ${job.host}.` : `I${job.text.slice(1)}.`;
	return h("p.job", {}, job.state === "running" ? badge("unknown", "Under way") : badge("orange", "Half done"), " ", prose(text),
		h("span.buttons", {}, actionsOf(unit, job).map(button)));
}
