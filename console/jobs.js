// SPDX-License-Identifier: GPL-2.0-or-later
// Running vmtwin. The page has no other way to change anything.

const VMTWIN = "/usr/sbin/vmtwin";
const REFRESH_MS = 10000;

/**
 * @typedef {object} Job
 * @property {string} title
 * @property {string[]} argv
 * @property {string} output
 * @property {"running" | "done" | "unproven" | "failed"} state
 */

/** Those that run, or whose end has not been looked at. @type {Set<Job>} */
export const jobs = new Set();

/** Tells the page that it has something new to show. */
export function changed() {
	window.dispatchEvent(new Event("vmtwin-changed"));
}

/** @param {Job} job @param {string} name */
async function download(job, name) {
	/** @type {Uint8Array<ArrayBuffer>} */
	const content = await cockpit.spawn([VMTWIN, ...job.argv], { superuser: "require", err: "message", binary: true });
	// The link belongs to Cockpit's outer page. In a frame, Firefox takes it for a navigation, which that page's policy forbids.
	const link = window.parent.document.createElement("a");
	link.href = URL.createObjectURL(new Blob([content], { type: "application/gzip" }));
	link.download = name;
	link.click();
	job.output = `Downloaded as ${name}. Look through it before you send it.`;
}

/** @param {Job} job */
function stream(job) {
	const process = cockpit.spawn([VMTWIN, ...job.argv], { superuser: "require", err: "out" });
	process.stream(output => {
		job.output += output;
		changed();
	});
	return process;
}

/** @param {string} title @param {string[]} argv @param {import("./actions.js").Action} action @param {() => void} [whenDone] */
export function startJob(title, argv, { download: file, unproven }, whenDone) {
	/** @type {Job} */
	const job = { title, argv, output: "", state: "running" };
	jobs.add(job);
	(file ? download(job, file) : stream(job)).then(() => {
		job.state = "done";
		whenDone?.();
	}, error => {
		job.state = unproven && error.exit_status === unproven ? "unproven" : "failed";
		if (error.problem || !job.output)
			job.output += error.message;
	}).then(outdateOutputs);
	return job;
}

/** @type {Map<string, { text: string, version: string, due: number }>} */
const outputs = new Map();

const NO_OUTPUT = "…";

/** @param {string[]} argv */
export function hasOutput(argv) {
	return (outputs.get(argv.join())?.text ?? NO_OUTPUT) !== NO_OUTPUT;
}

/** @param {string[]} argv */
export function forgetOutput(argv) {
	outputs.delete(argv.join());
}

/** A job may have changed what they print. */
function outdateOutputs() {
	for (const known of outputs.values())
		known.version = "outdated";
	changed();
}

/**
 * What a command that only reads has printed. It runs again when the version changes, and now and then.
 * @param {string[]} argv @param {string} version
 */
export function outputOf(argv, version) {
	const known = outputs.get(argv.join()) ?? { text: NO_OUTPUT, version, due: 0 };
	outputs.set(argv.join(), known);
	if (known.due === Infinity || (known.version === version && performance.now() < known.due))
		return known.text;
	/** @type {Job} */
	const job = { title: "", argv, output: "", state: "running" };
	Object.assign(known, { version, due: Infinity });
	const take = (/** @type {string} */ text) => {
		Object.assign(known, { text: text.trimEnd(), due: performance.now() + REFRESH_MS });
		changed();
	};
	stream(job).then(() => take(job.output), error => take(job.output || error.message));
	return known.text;
}

/** @type {Map<string, { version: number | null, value?: any, error?: string }>} */
const results = new Map();

/**
 * The same for a command that is too costly to repeat: it runs once for each version. Until it ends, there is neither value nor error.
 * @param {string[]} argv @param {number | null} version null: any will do
 * @param {(output: Blob) => Promise<unknown>} convert
 */
export function resultOf(argv, version, convert) {
	const known = results.get(argv.join());
	if (known && (version === null || known.version === version))
		return known;
	/** @type {{ version: number | null, value?: any, error?: string }} */
	const result = { version };
	results.set(argv.join(), result);
	cockpit.spawn([VMTWIN, ...argv], { superuser: "require", err: "message", binary: true })
		.then(output => convert(new Blob([output])))
		.then(value => { result.value = value; }, error => { result.error = error.message || "It has failed."; })
		.then(changed);
	return result;
}

/** Those that have failed are asked for again. */
export function forgetResults() {
	for (const [key, result] of results) {
		if (result.error)
			results.delete(key);
	}
	changed();
}
