// SPDX-License-Identifier: GPL-2.0-or-later
// The console: a page of Cockpit. It reads the state that vmtwin-watch keeps, and runs commands of vmtwin.
import { jobList, showDialog } from "./dialog.js";
import { h, prose, show } from "./dom.js";
import { changed } from "./jobs.js";
import { overview } from "./overview.js";
import { banner } from "./parts.js";
import { follow, site, staleness } from "./site.js";
import { unitPage } from "./unit.js";

const main = /** @type {HTMLElement} */ (document.querySelector("main"));
const systemIsDark = window.matchMedia("(prefers-color-scheme: dark)");

// The setting of Cockpit's shell.
function followStyle() {
	const style = localStorage.getItem("shell:style") ?? "auto";
	document.documentElement.classList.toggle("dark", style === "dark" || (style === "auto" && systemIsDark.matches));
}

function page() {
	const [unit] = cockpit.location.path;
	if (site.state)
		return unit ? unitPage(site.state, unit) : overview(site.state);
	return [h("h1", {}, "Mirrored virtual machines"), site.state === null &&
		banner("unknown", "Not known", prose("This host keeps no state of its VMs. Run `systemctl restart vmtwin-watch`."))];
}

function render() {
	main.classList.toggle("stale", staleness() !== null);
	show(main, [...page(), jobList()]);
	showDialog();
}

followStyle();
systemIsDark.addEventListener("change", followStyle);
window.addEventListener("storage", followStyle);
window.addEventListener("cockpit-style", followStyle);
window.addEventListener("vmtwin-changed", render);
cockpit.addEventListener("locationchanged", () => {
	render();
	document.getElementById("top")?.focus();
	window.scrollTo(0, 0);
});
follow(changed);
