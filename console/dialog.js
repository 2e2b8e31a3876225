// SPDX-License-Identifier: GPL-2.0-or-later
// The one dialog: it asks before an action, and then shows its output. A job goes on when the dialog is closed.
import { badge, h, show } from "./dom.js";
import { command, questionForm } from "./form.js";
import { changed, forgetOutput, jobs, startJob } from "./jobs.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {import("./form.js").Question} Question */
/** @typedef {import("./jobs.js").Job} Job */

// All other commands go on without this page.
const NEED_PAGE = ["backup", "drill", "verify", "support", "on", "lost"];
/** @type {Record<Job["state"], [Colour, string]>} */
const JOB_STATES = { running: ["unknown", "Running"], done: ["green", "Done"], unproven: ["unknown", "Unproven"], failed: ["red", "Failed"] };

const element = /** @type {HTMLDialogElement} */ (document.querySelector("dialog"));
/** @type {Question | Job | null} */
let shown = null;
/** The question that has led to each job. @type {WeakMap<Job, Question>} */
const questions = new WeakMap();

element.addEventListener("close", () => {
	if (element.open)
		return;
	if (shown && "state" in shown && shown.state !== "running")
		jobs.delete(shown);
	shown = null;
	changed();
});

// The first click or key has changed what is shown, so the second one would hit a button that nobody has seen.
element.addEventListener("click", event => {
	if (event.detail > 1 && event.target instanceof HTMLButtonElement) {
		event.preventDefault();
		event.stopPropagation();
	}
}, { capture: true });
element.addEventListener("keydown", event => {
	if (event.repeat && event.key === "Enter")
		event.preventDefault();
});

/** @param {Question | Job} content */
function open(content) {
	shown = content;
	element.replaceChildren();
	showDialog();
	if (!element.open)
		element.showModal();
	/** @type {HTMLElement | null} */ (element.querySelector("[autofocus]") ?? element.querySelector("input"))?.focus();
}

/** @param {Question} question */
function ask(question) {
	const { action, values } = question;
	if (action.consult && action.mustConsult)
		forgetOutput(action.consult(...values));
	open(question);
}

/** @param {Action} action */
export function openDialog(action) {
	ask({ action, values: (action.fields ?? []).map(({ value }) => value), typed: "", options: "" });
}

/** @param {Question} question @param {string[]} argv */
function run(question, argv) {
	const { action, values } = question;
	const job = startJob(`${action.label}: ${action.subject}`, argv, action, () => action.afterwards?.(...values));
	questions.set(job, question);
	open(job);
}

/** @param {string} label @param {boolean} autofocus */
function closeButton(label, autofocus) {
	return h("button.plain", { id: "close", type: "button", autofocus, onclick: () => element.close() }, label);
}

/** The form keeps its answers, but a grave action is confirmed anew. @param {Job} job */
function backButton(job) {
	const question = questions.get(job);
	return job.state === "failed" && question && h("button", { id: "back-to-form", type: "button", onclick: () => {
		jobs.delete(job);
		ask({ ...question, typed: "", failure: job.output.trimEnd() });
	} }, "Back to the form");
}

/** @param {Job} job */
function jobBadge(job) {
	return badge(...JOB_STATES[job.state]);
}

/** @param {Job} job */
function jobReport(job) {
	return h("div", {},
		h("div.title", {}, h("h2", { id: "dialog-title" }, job.title), h("span", { id: "result", role: "status" }, jobBadge(job))),
		command(job.argv),
		h("div.scroll", { tabindex: 0, role: "log", "aria-label": "Output" }, h("pre", {}, job.output.trimEnd() || "…")),
		h("p.note", {}, job.state === "running" && NEED_PAGE.includes(job.argv[0]) ? "It goes on if you close this, but not if you log out or reload." : ""),
		h("div.buttons", {}, closeButton("Close", true), backButton(job)));
}

/** @param {Question | Job} content */
function contentOf(content) {
	if ("state" in content)
		return jobReport(content);
	return questionForm(content, argv => run(content, argv), closeButton("Cancel", !content.action.fields?.length));
}

export function showDialog() {
	show(element, [shown && contentOf(shown)]);
}

/** The jobs whose dialog was closed. */
export function jobList() {
	const hidden = [...jobs].filter(job => job !== shown);
	return h("ul.rows.jobs", { "aria-label": "Commands", hidden: hidden.length === 0 }, hidden.map(job =>
		h("li", {}, h("span", {}, `${job.title} `, jobBadge(job)), h("button", { type: "button", onclick: () => open(job) }, "Show"))));
}
