// SPDX-License-Identifier: GPL-2.0-or-later
// Somebody at the console, in Chromium. Reads a step from each line of its input, with tabs between the words, and answers with one
// line: "ok" and what there is to tell, or "failed" and why. tests/machines/lib/page.sh is the other side.
import { execFileSync } from "node:child_process";
import { createInterface } from "node:readline";
import { tool } from "./tools.js";

const PATIENCE_MS = 120000;
const JOB_MS = 600000;
const WIDTHS = [1400, 390];
const HEIGHT = 900;

const browser = await tool("playwright-core").chromium.launch({
	executablePath: execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim(),
	args: ["--no-proxy-server", `--host-resolver-rules=${process.env.VT_RESOLVE ?? ""}`],
});
let page, frame, errors;

async function enter(url) {
	await page.goto(url);
	const element = await page.waitForSelector("iframe[name$='/vmtwin'][data-loaded]");
	frame = await element.contentFrame();
	await frame.waitForSelector(".banner");
	await frame.evaluate(() => { window.neverReloaded = true; });
}

async function newPage() {
	await page?.context().close();
	page = await (await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: WIDTHS[0], height: HEIGHT } })).newPage();
	page.setDefaultTimeout(PATIENCE_MS);
	errors = [];
	page.on("pageerror", error => error.stack?.includes("/vmtwin/") && errors.push(error.message));
	page.on("console", message => message.type() === "error" && message.location().url.includes("/vmtwin/") && errors.push(message.text()));
}

// As a person without a mouse does it.
async function press(locator) {
	await locator.and(frame.locator(":enabled, a")).focus();
	await page.keyboard.press("Enter");
}

async function axe() {
	await frame.evaluate(tool("axe-core").source);
	const { violations } = await frame.evaluate(() => window.axe.run(document));
	const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
	if (serious.length > 0)
		throw new Error(serious.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`).join("; "));
}

async function look(name, width, colorScheme) {
	await page.emulateMedia({ colorScheme });
	await page.setViewportSize({ width, height: HEIGHT });
	await frame.waitForSelector(colorScheme === "dark" ? "html.dark" : "html:not(.dark)");
	await frame.evaluate(() => new Promise(done => window.requestAnimationFrame(() => window.requestAnimationFrame(done))));
	await axe();
	const beyond = await frame.evaluate(() => ({
		width: document.documentElement.scrollWidth - window.innerWidth,
		height: document.querySelector("dialog").open ? 0 : document.documentElement.scrollHeight - window.innerHeight,
	}));
	if (beyond.width > 0)
		throw new Error(`${name} is ${beyond.width} pixels wider than ${width}`);
	await page.setViewportSize({ width, height: HEIGHT + beyond.height });
	await page.screenshot({ path: `${name}-${width}-${colorScheme}.png`, animations: "disabled" });
}

async function signIn(url, user, password, access) {
	await newPage();
	await page.goto(url);
	await page.evaluate(([name, value]) => localStorage.setItem(`superuser:${name}`, value), [user, access]);
	await page.fill("#login-user-input", user);
	await page.fill("#login-password-input", password);
	await page.click("#login-button");
}

async function result() {
	await steps.sees("#result", "Done|Failed|Unproven");
	return frame.locator("dialog").innerText();
}

const steps = {
	// Unless access is "none", administrative access is asked for in any case: Cockpit must be the one that refuses it.
	async login(url, user, password, access = "any") {
		await signIn(url, user, password, access);
		await page.waitForSelector("iframe", { state: "attached" });
		await enter(url);
	},
	async refused(url, user, password) {
		await signIn(url, user, password, "any");
		return page.locator("#login-error-message").filter({ hasText: /./ }).innerText();
	},
	async elevate(password) {
		await page.getByRole("button", { name: "Limited access" }).first().click();
		const question = page.getByRole("dialog");
		await question.locator("input[type=password]").fill(password);
		await question.getByRole("button", { name: "Authenticate" }).click();
		await question.waitFor({ state: "hidden" });
	},
	// From now on, each text that the element has is kept, however briefly it is shown.
	record: selector => frame.evaluate(wanted => {
		window.recorder?.disconnect();
		window.recorded = new Set();
		window.recorder = new window.MutationObserver(() =>
			document.querySelector(wanted)?.innerText.split("\n").forEach(line => window.recorded.add(line)));
		window.recorder.observe(document.body, { subtree: true, childList: true, characterData: true });
	}, selector),
	recorded: () => frame.evaluate(() => [...window.recorded].join(" | ")),
	async disconnected() {
		await page.getByText("Disconnected").first().waitFor();
	},
	async visit(url) {
		await newPage();
		await enter(url);
	},
	open: name => press(frame.getByRole("link", { name, exact: true })),
	sees: (selector, pattern) => frame.locator(selector).filter({ hasText: new RegExp(pattern) }).first().waitFor({ timeout: JOB_MS }),
	press: selector => press(frame.locator(selector)),
	shows: selector => frame.locator(selector).evaluate(image => image.decode()),
	count: selector => frame.locator(selector).count(),
	text: selector => frame.locator(selector).first().innerText(),
	link: selector => frame.locator(selector).getAttribute("href"),
	ask: label => frame.getByRole("button", { name: label, exact: true }).click(),
	askByKey: label => press(frame.getByRole("button", { name: label, exact: true })),
	choose: value => frame.locator(`dialog input[value="${value}"]`).check(),
	unchoose: value => frame.locator(`dialog input[value="${value}"]`).uncheck(),
	type: text => frame.locator("dialog input[type=text]").fill(text),
	fill: (label, text) => frame.locator("dialog").getByLabel(label).fill(text),
	async run() {
		await press(frame.locator("#run"));
		return result();
	},
	// The second click goes to where Close has appeared, wherever the layout puts that.
	async runByDoubleClick() {
		await frame.locator("#run").click();
		await frame.locator("#result").waitFor();
		await frame.locator("#close").hover();
		await page.mouse.down({ clickCount: 2 });
		await page.mouse.up({ clickCount: 2 });
		if (!await frame.locator("#result").isVisible())
			throw new Error("the second click has closed the dialog");
		return result();
	},
	value: label => frame.locator("dialog").getByLabel(label).inputValue(),
	async download(path) {
		const [file] = await Promise.all([page.waitForEvent("download"), steps.run()]);
		await file.saveAs(path);
	},
	close: () => page.keyboard.press("Escape"),
	async follow(selector, pattern) {
		await frame.locator(selector).click();
		const machines = page.frameLocator("iframe[name$='/machines']");
		const wanted = machines.getByText(new RegExp(pattern)).first();
		const withoutKvm = machines.getByRole("button", { name: "Ignore" });
		await wanted.or(withoutKvm).waitFor();
		if (await withoutKvm.isVisible())
			await withoutKvm.click();
		await wanted.waitFor();
		await page.goBack();
	},
	// Around the page, as an account could in its browser's tools.
	spawn: (superuser, ...argv) => frame.evaluate(async ([words, options]) => {
		try {
			return `succeeded ${await window.cockpit.spawn(words, options)}`;
		} catch (error) {
			return `refused ${error.problem ?? error.message}`;
		}
	}, [argv, { superuser, err: "message" }]),
	// Wide and narrow, light and dark: axe finds nothing serious, nothing sticks out, and a picture is taken.
	async looks(name) {
		for (const width of WIDTHS) {
			for (const colorScheme of ["light", "dark"])
				await look(name, width, colorScheme);
		}
		await page.emulateMedia({ colorScheme: "light" });
		await page.setViewportSize({ width: WIDTHS[0], height: HEIGHT });
	},
	async unharmed() {
		if (errors.length > 0 || !await frame.evaluate(() => window.neverReloaded))
			throw new Error(errors.join("; ") || "the page was reloaded");
	},
};

for await (const line of createInterface({ input: process.stdin })) {
	const [step, ...words] = line.split("\t");
	const answer = await steps[step](...words).then(
		result => `ok ${["string", "number"].includes(typeof result) ? result : ""}`,
		async error => `failed ${error.message} ${await frame?.locator("body").innerText({ timeout: 1000 }).catch(() => "") ?? ""}`);
	process.stdout.write(`${answer.replace(/\s+/g, " ").trim()}\n`);
}
await browser.close();
