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
