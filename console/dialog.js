// SPDX-License-Identifier: GPL-2.0-or-later
// The one dialog: it asks before an action, and then shows its output. A job goes on when the dialog is closed.
import { badge, h, show } from "./dom.js";
import { changed, forgetOutput, hasOutput, jobs, outputOf, startJob } from "./jobs.js";
import { commandLine } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {import("./jobs.js").Job} Job */
/** @typedef {{ action: Action, values: string[], typed: string }} Question */

// All other commands go on without this page.
const NEED_PAGE = ["backup", "drill", "verify", "support", "on"];

const element = /** @type {HTMLDialogElement} */ (document.querySelector("dialog"));
/** @type {Question | Job | null} */
let shown = null;

element.addEventListener("close", () => {
	if (element.open)
		return;
	if (shown && "state" in shown && shown.state !== "running")
		jobs.delete(shown);
	shown = null;
	changed();
});

/** @param {Question | Job} content */
function open(content) {
	shown = content;
	element.replaceChildren();
	showDialog();
	if (!element.open)
		element.showModal();
	/** @type {HTMLElement | null} */ (element.querySelector("[autofocus]"))?.focus();
}

/** @param {Action} action */
export function openDialog(action) {
	const values = (action.fields ?? []).map(({ value }) => value);
	if (action.consult && action.mustConsult)
		forgetOutput(action.consult(...values));
	open({ action, values, typed: "" });
}

/** @param {(value: string) => void} take */
function onInput(take) {
	return (/** @type {Event} */ event) => {
		take(/** @type {HTMLInputElement} */ (event.target).value);
		changed();
	};
}

/** @param {Question} question @param {import("./actions.js").Field} wanted @param {number} index */
function field(question, wanted, index) {
	const oninput = onInput(value => { question.values[index] = value.trim(); });
	if (!wanted.choices)
		return h("label", {}, wanted.label, h("input", { type: "text", value: wanted.value, spellcheck: "false", oninput }));
	return h("fieldset", {}, h("legend", {}, wanted.label), wanted.choices.map(([value, words]) =>
		h("label.choice", {}, h("input", { type: "radio", name: `choice-${index}`, value, checked: value === wanted.value, oninput }), words)));
}

/** @param {string[]} argv */
function command(argv) {
	return h("pre.command", { id: "command" }, commandLine(["vmtwin", ...argv]));
}

/** @param {string} label @param {boolean} autofocus */
function closeButton(label, autofocus) {
	return h("button.plain", { id: "close", type: "button", autofocus, onclick: () => element.close() }, label);
}

/** @param {Question} question */
function questionForm(question) {
	const { action, values } = question;
	const { fields = [] } = action;
	const title = `${action.label}: ${action.subject}`;
	const complete = fields.every(({ optional }, index) => optional || values[index] !== "");
	const consulted = !action.consult || !action.mustConsult || hasOutput(action.consult(...values));
	const outdated = action.outdated?.() ?? false;
	const ready = complete && consulted && !outdated && (!action.grave || question.typed === action.subject);
	const onsubmit = (/** @type {Event} */ event) => {
		event.preventDefault();
		if (ready)
			open(startJob(title, action.argv(...values), action));
	};
	return h("form", { onsubmit },
		h("h2", { id: "dialog-title" }, title),
		h("p", {}, action.text),
		h("div", { role: "alert" }, outdated && h("p", {}, badge("orange", "Changed"), " This is no longer the state of the VM. Cancel, and look again.")),
		fields.map((wanted, index) => field(question, wanted, index)),
		h("div", {}, complete && action.consult &&
			h("div.scroll.start", { tabindex: 0, role: "group", "aria-label": `What ${values[0] || "vmtwin"} says` }, h("pre", {}, outputOf(action.consult(...values), "")))),
		h("div", {}, complete && [h("p.note", {}, "This runs:"), command(action.argv(...values))] || []),
		action.grave && h("label", {}, `To confirm, type ${action.subject}`,
			h("input", { id: "confirm", type: "text", autocomplete: "off", autocapitalize: "none", oninput: onInput(value => { question.typed = value; }) })),
		h("div.buttons", {}, h(action.grave ? "button.primary.grave" : "button.primary", { id: "run", type: "submit", disabled: !ready }, action.label),
			closeButton("Cancel", fields.length === 0)));
}

/** @param {Job} job */
function jobBadge(job) {
	return job.state === "running" ? badge("unknown", "Running") : job.state === "done" ? badge("green", "Done") : badge("red", "Failed");
}

/** @param {Job} job */
function jobReport(job) {
	return h("div", {},
		h("div.title", {}, h("h2", { id: "dialog-title" }, job.title), h("span", { id: "result", role: "status" }, jobBadge(job))),
		command(job.argv),
		h("div.scroll", { tabindex: 0, role: "log", "aria-label": "Output" }, h("pre", {}, job.output.trimEnd() || "…")),
		h("p.note", {}, job.state === "running" && NEED_PAGE.includes(job.argv[0]) ? "It goes on if you close this, but not if you log out or reload." : ""),
		h("div.buttons", {}, closeButton("Close", true)));
}

export function showDialog() {
	show(element, [shown && ("state" in shown ? jobReport(shown) : questionForm(shown))]);
}

/** The jobs whose dialog was closed. */
export function jobList() {
	const hidden = [...jobs].filter(job => job !== shown);
	return h("ul.rows.jobs", { "aria-label": "Commands", hidden: hidden.length === 0 }, hidden.map(job =>
		h("li", {}, h("span", {}, `${job.title} `, jobBadge(job)), h("button", { type: "button", onclick: () => open(job) }, "Show"))));
}
