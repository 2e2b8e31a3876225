// SPDX-License-Identifier: GPL-2.0-or-later
// Building the page. Texts become text nodes and attributes only, so nothing in them is ever markup.

/** @typedef {Node | string | false | null | undefined} Child */
/** @typedef {Record<string, string | number | boolean | ((event: Event) => void) | undefined>} Attributes */

const SVG_TAGS = ["svg", "path"];
const HANDLERS = ["onclick", "oninput", "onsubmit"];

/**
 * @param {string} tag with its classes: "p.note"
 * @param {Attributes} attributes
 * @param {(Child | Child[])[]} children
 * @returns {Element}
 */
export function h(tag, attributes = {}, ...children) {
	const [name, ...classes] = tag.split(".");
	const element = SVG_TAGS.includes(name) ? document.createElementNS("http://www.w3.org/2000/svg", name) : document.createElement(name);
	if (classes.length > 0)
		element.classList.add(...classes);
	for (const [key, value] of Object.entries(attributes)) {
		if (typeof value === "function")
			Reflect.set(element, key, value);
		else if (value !== undefined && value !== false)
			element.setAttribute(key, value === true ? "" : String(value));
	}
	for (const child of children.flat()) {
		if (child)
			element.append(child);
	}
	return element;
}

/** @param {Element} shown @param {Element} wanted */
function update(shown, wanted) {
	for (const name of shown.getAttributeNames()) {
		if (!wanted.hasAttribute(name))
			shown.removeAttribute(name);
	}
	for (const { name, value } of wanted.attributes) {
		if (shown.getAttribute(name) !== value)
			shown.setAttribute(name, value);
	}
	for (const handler of HANDLERS)
		Reflect.set(shown, handler, Reflect.get(wanted, handler));
	updateChildren(shown, [...wanted.childNodes]);
}

/** @param {Element} parent @param {Node[]} children */
function updateChildren(parent, children) {
	children.forEach((wanted, index) => {
		const shown = parent.childNodes[index];
		if (!shown)
			parent.append(wanted);
		else if (shown instanceof Element && wanted instanceof Element && shown.tagName === wanted.tagName && shown.id === wanted.id)
			update(shown, wanted);
		else if (!shown.isEqualNode(wanted))
			shown.replaceWith(wanted);
	});
	while (parent.childNodes.length > children.length)
		parent.lastChild?.remove();
}

/**
 * Changes only what differs, so that focus, selection and a screen reader's place survive each update.
 * @param {Element} parent @param {Child[]} children
 */
export function show(parent, children) {
	const focused = document.activeElement?.id;
	updateChildren(parent, [...h("div", {}, children).childNodes]);
	if (focused && document.activeElement === document.body)
		document.getElementById(focused)?.focus({ preventScroll: true });
}

/** @param {string} title @param {(Child | Child[])[]} children */
export function card(title, ...children) {
	const id = title.toLowerCase().replace(/[^a-z]+/g, "-");
	return h("section.card", { "aria-labelledby": id }, h("h2", { id }, title), ...children);
}

/** A colour always comes with a sign and a word. @param {Colour} colour @param {string} word */
export function badge(colour, word) {
	return h(`span.badge.${colour}`, {}, sign(colour), word);
}

/** @param {Colour} colour */
export function sign(colour) {
	const shape = { green: "M3.5 8.5l3 3 6-7", orange: "M8 3v6M8 12.4v.2", red: "M4 4l8 8M12 4l-8 8", unknown: "M4 8h8" };
	return h("svg.sign", { viewBox: "0 0 16 16", "aria-hidden": "true" }, h("path", { d: shape[colour] }));
}

/** A message of vmtwin, whose commands are in backticks. @param {string} text */
export function prose(text) {
	return text.split("`").map((part, index) => index % 2 ? h("code", {}, part) : part);
}
