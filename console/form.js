// SPDX-License-Identifier: GPL-2.0-or-later
// The question before an action: its fields, the command that they make, and the confirmation.
import { badge, h, prose } from "./dom.js";
import { changed, hasOutput, outputOf } from "./jobs.js";
import { commandLine, shellWords, withOptions } from "./words.js";

/** @typedef {import("./actions.js").Action} Action */
/** @typedef {import("./actions.js").Field} Field */

/**
 * @typedef {object} Question
 * @property {Action} action
 * @property {string[]} values of its fields
 * @property {string} typed the confirmation
 * @property {string} [failure] the output of the last attempt
 * @property {string} options that were added since
 */

/** @param {(value: string) => void} take */
function onInput(take) {
	return (/** @type {Event} */ event) => {
		take(/** @type {HTMLInputElement} */ (event.target).value);
		changed();
	};
}

/** @param {string} label @param {string} value @param {(value: string) => void} take @param {string} [id] */
function textField(label, value, take, id) {
	return h("label", {}, label,
		h("input", { id, type: "text", value, spellcheck: "false", autocomplete: "off", autocapitalize: "none", oninput: onInput(take) }));
}

/** @param {Question} question @param {Field} wanted @param {number} index */
function field({ values }, wanted, index) {
	if (!wanted.choices)
		return textField(wanted.label, values[index], value => { values[index] = value.trim(); });
	const chosen = wanted.several ? values[index].split(" ").filter(Boolean) : [values[index]];
	const toggled = (/** @type {string} */ value) => chosen.includes(value) ? chosen.filter(other => other !== value) : [...chosen, value];
	const oninput = onInput(value => { values[index] = wanted.several ? toggled(value).join(" ") : value; });
	const type = wanted.several ? "checkbox" : "radio";
	return h("fieldset", {}, h("legend", {}, wanted.label), wanted.choices.map(([value, words]) =>
		h("label.choice", {}, h("input", { type, name: `choice-${index}`, value, checked: chosen.includes(value), oninput }), words)));
}

/** @param {string[]} argv */
export function command(argv) {
	return h("pre.command", { id: "command" }, commandLine(["vmtwin", ...argv]));
}

/** @param {Question} question @returns {string[] | null} null while the answers make no command */
function argvOf({ action, values, options }) {
	const complete = (action.fields ?? []).every(({ optional }, index) => optional || values[index] !== "");
	const argv = complete ? action.argv(...values) : null;
	const further = shellWords(options);
	return argv && further && withOptions(argv, further);
}

/** An error may recommend an option for which the form has no field. @param {Question} question */
function afterFailure(question) {
	if (question.failure === undefined)
		return [];
	return [
		h("div.scroll", { tabindex: 0, role: "group", "aria-label": "Output of the last attempt" }, h("pre", {}, question.failure)),
		textField("Further options, if that output recommends any", question.options, value => { question.options = value; }, "options"),
	];
}

/** @param {Question} question @param {(argv: string[]) => void} run @param {Element} cancel its button */
export function questionForm(question, run, cancel) {
	const { action, values } = question;
	const { fields = [], consult } = action;
	const argv = argvOf(question);
	const consulted = !consult || !action.mustConsult || hasOutput(consult(...values));
	const outdated = action.outdated?.() ?? false;
	const ready = argv && consulted && !outdated && (!action.grave || question.typed === action.subject);
	const onsubmit = (/** @type {Event} */ event) => {
		event.preventDefault();
		if (ready)
			run(argv);
	};
	return h("form", { onsubmit },
		h("h2", { id: "dialog-title" }, `${action.label}: ${action.subject}`),
		h("p", {}, prose(action.text)),
		h("div", { role: "alert" }, outdated && h("p", {}, badge("orange", "Changed"), " This is no longer the state of the VM. Cancel, and look again.")),
		fields.map((wanted, index) => field(question, wanted, index)),
		afterFailure(question),
		h("div", {}, argv && consult &&
			h("div.scroll.start", { tabindex: 0, role: "group", "aria-label": `What ${values[0] || "vmtwin"} says` }, h("pre", {}, outputOf(consult(...values), "")))),
		h("div", {}, argv ? [h("p.note", {}, "This runs:"), command(argv)] : []),
		action.grave && textField(`To confirm, type ${action.subject}`, "", value => { question.typed = value; }, "confirm"),
		h("div.buttons", {}, h(action.grave ? "button.primary.grave" : "button.primary", { id: "run", type: "submit", disabled: !ready }, action.label), cancel));
}
