// SPDX-License-Identifier: GPL-2.0-or-later
// Numbers and states in words.

/** @param {number} count @param {string} noun */
export function some(count, noun) {
	return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** @param {number} count */
export function bytes(count) {
	const names = ["B", "KiB", "MiB", "GiB", "TiB"];
	const power = Math.min(names.length - 1, Math.floor(Math.log2(Math.max(count, 1)) / 10));
	return `${(count / 1024 ** power).toFixed(power > 0 ? 1 : 0)} ${names[power]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
	const minutes = Math.floor(seconds / 60);
	if (seconds < 120)
		return `${Math.round(seconds)} s`;
	return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** @param {number} seconds */
export function age(seconds) {
	const hours = Math.floor(seconds / 3600);
	if (seconds < 60)
		return "just now";
	return `${hours < 2 ? `${Math.floor(seconds / 60)} min` : hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`} ago`;
}

/** In the browser's zone. @param {number} time since 1970 */
export function clock(time) {
	return new Date(time * 1000).toLocaleTimeString("en-GB");
}

/** @param {number} time */
export function date(time) {
	return new Date(time * 1000).toLocaleString("sv-SE");
}

/** @param {string} text */
export function capital(text) {
	return text.charAt(0).toUpperCase() + text.slice(1);
}

/** As a shell takes it. @param {string[]} argv */
export function commandLine(argv) {
	return argv.map(word => /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`).join(" ");
}

/** Splits a line as a shell does, but expands nothing. @param {string} line @returns {string[] | null} null if a quotation is not closed */
export function shellWords(line) {
	const part = /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|([^\s'"\\])/g;
	const word = new RegExp(`(?:${part.source})+`, "g");
	if (line.replace(word, "").trim() !== "")
		return null;
	return (line.match(word) ?? []).map(text =>
		text.replace(part, (_, single, double, escaped, plain) => single ?? double?.replace(/\\(["\\$`])/g, "$1") ?? escaped ?? plain));
}

/** Keeps a typed word such as "-h" from being taken for an option. @param {string[]} words */
export function operands(...words) {
	return words.some(word => word.startsWith("-")) ? ["--", ...words] : words;
}

/** Options must stand before "--". @param {string[]} argv @param {string[]} options */
export function withOptions(argv, options) {
	const end = argv.includes("--") ? argv.indexOf("--") : argv.length;
	return [...argv.slice(0, end), ...options, ...argv.slice(end)];
}

/** Exactly, as the commands take it: "512M". @param {number} count of bytes */
export function sizeWord(count) {
	const power = [4, 3, 2].find(candidate => count % 1024 ** candidate === 0);
	return power ? `${count / 1024 ** power}${"MGT"[power - 2]}` : `${Math.ceil(count / 1024 ** 2)}M`;
}
