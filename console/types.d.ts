// SPDX-License-Identifier: GPL-2.0-or-later
// What the page reads (docs/reference/STATE.md), and what it uses of Cockpit.

type Colour = "green" | "orange" | "red" | "unknown";

interface Figures {
	fork: number;
	free_bytes: number;
	size_bytes: number;
}

interface Mirror {
	host: string;
	local: boolean;
	state: string | null;
	colour: Colour;
	uptodate: boolean | null;
	mode: string | null;
	text: string;
	outlook?: string | null;
	held?: number;
	progress?: number;
	eta_s?: number;
	total_bytes?: number;
	done_bytes?: number;
	bytes_per_s?: number;
	ready?: { state: string; text: string | null; command: string | null; takeover_s?: number; takeover_all_s?: number; manual?: boolean; bmc_only?: boolean };
	figures?: Figures;
}

interface Advice {
	host: string | null;
	text: string | null;
	command: string | null;
}

type Finding = Advice & { colour: Colour };

type Progress = Pick<Mirror, "progress" | "eta_s" | "total_bytes" | "done_bytes" | "bytes_per_s">;

interface Outcome {
	time: number;
	host: string;
	seconds: number;
	text: string | null;
	order: number;
	result?: string;
	source?: string;
	picture?: boolean;
	damage?: string;
	shares?: number;
	round_time?: number;
}

interface Backups {
	configured_since?: number;
	every_s?: number;
	overdue?: boolean;
	good?: Outcome;
	doubt?: Outcome;
	damaged?: Outcome;
	failed?: Outcome;
	drill?: Outcome;
	read_back?: Outcome;
	failed_read_back?: Outcome;
	repository_alarm?: boolean;
	running: Record<string, Progress & { host: string }>;
}

// Of `vmtwin backup --list --json`.
interface Point {
	name: string;
	time: number;
	data_bytes: number;
	own: boolean;
	frequent: boolean;
	doubtful: boolean;
}

interface Snapshot {
	time: number | null;
	bytes: number;
	old: boolean;
}

type NamedSnapshot = Snapshot & { name: string; note: string };

interface Disk {
	name: string;
	next: "added" | "removed" | null;
	size_bytes: number | null;
	used_bytes: number;
}

type Drive = Pick<Disk, "name" | "next"> & { medium: string | null };

interface Hardware {
	memory_bytes: number;
	next_memory_bytes: number;
	processors: number;
	next_processors: number;
	disks: Disk[];
	drives: Drive[];
	unlisted: number;
	pending: { what: string; text: string }[];
}

interface UnitJob {
	state: "running" | "interrupted";
	host: string | null;
	command: string;
	undo: string | null;
	text: string;
}

interface Unit {
	unit: string;
	domain: string | null;
	hosts: [Mirror, Mirror];
	vm: Finding & {
		state: string | null; conditions?: Advice[]; stays_off?: boolean;
		waits?: string; stop_s?: number; live?: boolean; live_text?: string; move?: Progress;
	};
	health: Finding;
	hardware?: Hardware;
	backups?: Backups;
	snapshot?: Snapshot;
	snapshots?: NamedSnapshot[];
	libvirt_snapshots?: number;
	job?: UnitJob;
	copies: number;
	planned: boolean;
	last_verify: number | null;
	last_verify_differed: boolean;
	recent: { step_s: number; write_bytes_per_s: number[]; lag_s: number[] };
}

interface Host {
	host: string;
	local: boolean;
	state: string;
	standby: boolean;
	heard: boolean;
	vmtwind?: boolean;
	pacemaker?: boolean;
	alerts?: { targets: number; failing: number; waiting: number; misconfigured: boolean };
	unprotected?: string[];
	disk?: { text: string; command: string | null };
	running_unprotected?: { count: number; names: string[] };
}

interface SiteEvent {
	id: string;
	cause: string;
	alarm: boolean;
	unit: string | null;
	host: string | null;
	began: number;
	raised: number;
	ended: number | null;
	text: string;
	command: string | null;
	end_text: string | null;
	over?: number | null;
	steps: Record<string, number>;
}

interface State {
	time: number;
	written: number;
	maintenance: boolean;
	update?: { host: string; step: string; stuck: boolean; text: string };
	jobs?: { unit: string; job: UnitJob }[];
	failed_spares?: { part: string; host: string; text: string; command: string }[];
	facts?: Record<string, string | undefined>;
	hosts: Host[];
	units: Unit[];
	alarms: SiteEvent[];
}

interface CockpitProcess<T> extends Promise<T> {
	stream(take: (output: T) => void): void;
}

declare const cockpit: {
	file(path: string, options: { syntax: JSON }): { watch(take: (content: any) => void): void };
	spawn<T = string>(argv: string[], options: { superuser?: "require"; err?: "out" | "message"; binary?: boolean }): CockpitProcess<T>;
	dbus(name: null, options: { bus: "internal" }): {
		proxy(type: string, path: string): EventTarget & { Current?: string; wait(done: () => void): void };
	};
	location: { path: string[]; go(path: string[]): void };
	manifests: Record<string, object>;
	jump(path: string): void;
	addEventListener(type: "locationchanged", listener: () => void): void;
};
