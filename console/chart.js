// SPDX-License-Identifier: GPL-2.0-or-later
// A small chart of the last minutes.
import { h } from "./dom.js";
import { duration } from "./words.js";

const POINTS = 60;
const HEIGHT = 40;

/**
 * @param {string} title @param {number[]} values the newest last @param {number} stepS
 * @param {(value: number) => string} words
 */
export function chart(title, values, stepS, words) {
	const peak = Math.max(0, ...values);
	const first = POINTS - values.length;
	const line = values.map((value, index) => `${first + index},${(HEIGHT * (1 - value / (peak * 1.1 || 1))).toFixed(2)}`).join("L");
	return h("figure", {},
		h("figcaption", {}, h("strong", {}, title), h("span.note", {}, `now ${words(values.at(-1) ?? 0)}, peak ${words(peak)}`)),
		h("svg.chart", { viewBox: `0 0 ${POINTS - 1} ${HEIGHT}`, preserveAspectRatio: "none", "aria-hidden": "true" },
			values.length > 0 && [h("path.area", { d: `M${first},${HEIGHT}L${line}V${HEIGHT}Z` }), h("path.line", { d: `M${line}` })] || []),
		h("div.axis.note", { "aria-hidden": "true" }, h("span", {}, `${duration(POINTS * stepS)} ago`), h("span", {}, "now")));
}
