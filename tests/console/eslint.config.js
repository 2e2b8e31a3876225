// SPDX-License-Identifier: GPL-2.0-or-later
import { tool } from "./tools.js";

export default [
	tool("@eslint/js").configs.recommended,
	{
		rules: {
			eqeqeq: "error",
			"no-var": "error",
			"prefer-const": "error",
			// Users' text stays text.
			"no-restricted-properties": ["error", ...["innerHTML", "outerHTML", "insertAdjacentHTML"].map(property => ({ property }))],
		},
	},
	{ files: ["console/*.js"], rules: { "no-undef": "off" } }, // tsc knows the browser's names
	{
		files: ["tests/console/*.js"],
		languageOptions: { globals: Object.fromEntries(["process", "window", "document", "localStorage"].map(name => [name, "readonly"])) },
	},
];
