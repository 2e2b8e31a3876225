// SPDX-License-Identifier: GPL-2.0-or-later
// What is known of the site, kept up to date from the files of vmtwin-watch.

const OLD_S = 15;

export const site = {
	/** Undefined until it is read; null if there is none. @type {State | null | undefined} */
	state: undefined,
	/** The newest first. @type {SiteEvent[]} */
	events: [],
	/** The account has administrative access. */
	admin: false,
};

// The browser's clock may be wrong, so ages go by the host's.
let clockOffsetS = 0;

/** In seconds since 1970. */
export function hostTime() {
	return Date.now() / 1000 + clockOffsetS;
}

/** @returns {{ age: number, who: string } | null} null while the state is live */
export function staleness() {
	const now = hostTime();
	if (!site.state || now - site.state.time < OLD_S)
		return null;
	const who = now - site.state.written < OLD_S ? "vmtwind" : "vmtwin-watch";
	return { age: site.state.time ? now - site.state.time : 0, who };
}

/** @param {Unit} unit */
export function primaryOf(unit) {
	return unit.hosts.find(mirror => mirror.state === "PRIM" || mirror.state === "ALONE");
}

/** Off on purpose, with nothing else wrong. @param {Unit} unit */
export function isParked(unit) {
	return !unit.job && Boolean(unit.vm.stays_off) && unit.hosts.every(mirror => mirror.colour === "green");
}

/** What such a host has said last may still be shown. @param {string} name */
export function isAway(name) {
	return ["offline", "lost", "fencing", "fencing-failed"].includes(site.state?.hosts.find(({ host }) => host === name)?.state ?? "");
}

/** In the same order on both hosts. @template {{ host: string }} T @param {T[]} items */
export function byHost(items) {
	return [...items].sort((a, b) => a.host.localeCompare(b.host));
}

/** @param {() => void} changed */
export async function follow(changed) {
	const superuser = cockpit.dbus(null, { bus: "internal" }).proxy("cockpit.Superuser", "/superuser");
	const takeAccess = () => {
		site.admin = ![undefined, "none", "init"].includes(superuser.Current);
		changed();
	};
	superuser.addEventListener("changed", takeAccess);
	superuser.wait(takeAccess);
	clockOffsetS = Number(await cockpit.spawn(["date", "+%s"], {})) - Date.now() / 1000;
	cockpit.file("/run/vmtwin-watch/state.json", { syntax: JSON }).watch(state => {
		if (state && site.state)
			clockOffsetS = state.written - Date.now() / 1000;
		site.state = state ?? site.state ?? null;
		changed();
	});
	cockpit.file("/var/lib/vmtwin/events.json", { syntax: JSON }).watch(history => {
		site.events = history?.events.reverse() ?? [];
		changed();
	});
	setInterval(changed, 1000);
}
