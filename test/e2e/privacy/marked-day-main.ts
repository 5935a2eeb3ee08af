// Simulates one day at a new site whose titles, passwords and page text contain canary strings ("marks"), and prints
// where they were found, as JSON. The box listens on the disk image's ports, so this runs in its own network namespace:
// see marked-day.test.ts.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { type Browser, chromium, type Page } from "playwright-core";
import { buildDemoPdf } from "#demo/documents.ts";
import type { PlaceKind } from "#domain/boxes/place-kind.ts";
import { money } from "#domain/money/money.ts";
import { type Ippeveprinter, startIppeveprinter } from "#test/fakes/printers/ippeveprinter.ts";
import {
  type BoxProcess,
  fetchEndedJobs,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  until,
} from "../support/box-process.ts";
import { keepPreselectedAnswers } from "../support/browser/preselected-first-run.ts";
import { launchOptions } from "../support/browser/shared-browser.ts";
import { searchRoutes } from "../support/route-search.ts";

/** Where marks were found. The last three fields are controls, which show that each search can find one. */
export interface MarkedDay {
  readonly onWire: readonly string[];
  readonly atPrinter: readonly string[];
  readonly inAnswers: Readonly<Record<string, readonly string[]>>;
  readonly wireHasRequests: boolean;
  readonly pagesAtPrinter: number;
  readonly ownerSeesTitles: boolean;
}

const run = promisify(execFile);
const kind = process.argv[2] as PlaceKind;
const address = "192.0.2.77";
const owner = "amelie.brunel";
const marks = { title: "Zebrafinch", secretTitle: "Quetzalbird", text: "Xylophonist", password: "Wolverine" };
const password = `${marks.password} in the long grass`;
const anyMark = new RegExp(Object.values(marks).join("|"), "i");
const people =
  "Login;Last name;First name;Department\namelie.brunel;Brunel;Amelie;Arts\nnoe;Garcin;Noe;Arts\n";
const document = Buffer.from(buildDemoPdf([{ heading: marks.text, lines: [] }]));

/** Also finds a mark in UTF-16, as PDF has it, and in Base64, as HTTP's Basic authentication has it. */
function findMarks(bytes: Buffer, wanted: readonly string[]): string[] {
  const toBase64 = (mark: string, offset: number): string =>
    Buffer.from(" ".repeat(offset) + mark)
      .toString("base64")
      .slice(4, -4);
  return wanted.filter((mark) =>
    [mark, Buffer.from(mark, "utf16le").subarray(0, -1), ...[0, 1, 2].map((i) => toBase64(mark, i))].some(
      (form) => bytes.includes(form),
    ),
  );
}

/** Returns the User-Agent of the last unencrypted request before a mark, which tells who leaked it. */
const findSender = (wire: Buffer, mark: string): string | undefined =>
  [...wire.toString("latin1", 0, wire.indexOf(mark)).matchAll(/^user-agent: (.*)/gim)].at(-1)?.[1];

/** Captures all that goes to an address other than loopback's. The returned function ends the capture. */
async function captureWire(): Promise<() => Promise<Buffer>> {
  const child = spawn("tcpdump", [
    "-i",
    "any",
    "--immediate-mode",
    "-B",
    "65536",
    "-w",
    "-",
    "host",
    address,
  ]);
  const chunks: Buffer[] = [];
  child.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
  let log = "";
  child.stderr.on("data", (chunk: Buffer) => (log += String(chunk)));
  await until("the capture", async () => log.includes("listening on") || undefined);
  process.once("exit", () => child.kill());
  return async () => {
    child.kill("SIGINT");
    await once(child, "close");
    assert.match(log, /\b0 packets dropped by kernel/);
    return Buffer.concat(chunks);
  };
}

/** Types the box's address into a new browser, which tries it without TLS, and accepts the box's certificate. */
async function openBox(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ locale: "en-GB", ignoreHTTPSErrors: true, serviceWorkers: "block" });
  page.setDefaultTimeout(90_000);
  await page.goto(`http://${address}/`);
  return page;
}

async function signIn(browser: Browser, login: string): Promise<Page> {
  const page = await openBox(browser);
  await page.getByLabel("Login").fill(login);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.keyboard.press("Enter");
  await page.getByRole("navigation").first().waitFor();
  return page;
}

/** Adds the users that the setup wizard did not, and one operator for each role that can see other people's jobs. */
async function addPeople({ client }: BoxProcess): Promise<void> {
  const { users } = await client.call("GET /api/v1/users", {});
  for (const login of [owner, "noe", "head", "auditor"]) {
    const params = { login };
    if (!users.some((user) => user.login === login))
      await client.call("POST /api/v1/users", { body: { login, name: login, department: "Arts" } });
    await client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  }
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "auditor" },
    body: { roles: ["auditor"] },
  });
  await client.call("PUT /api/v1/departments/{name}", {
    params: { name: "Arts" },
    body: { manager: "head" },
  });
  await client.call("PATCH /api/v1/users/{login}", {
    params: { login: "head" },
    body: { roles: ["department-head"] },
  });
  await client.call("POST /api/v1/users/{login}/top-ups", {
    params: { login: owner },
    once: "cash-for-amelie",
    body: { amount: money(50_000), reason: "cash" },
  });
}

/** Calls the API in a page's session, as the page does. */
async function callAs(page: Page, method: string, path: string, data?: object) {
  const { origin } = new URL(page.url());
  const { csrf } = await (await page.request.get(`${origin}/api/v1/session`)).json();
  const headers = { origin, "quoin-csrf": csrf, "idempotency-key": crypto.randomUUID() };
  const answer = await page.request.fetch(`${origin}/api/v1/${path}`, { method, headers, data });
  assert.ok(answer.ok(), `${path}: ${await answer.text()}`);
  return answer.json();
}

/** Sends four documents, from the portal and through CUPS, and prints two. One of each pair is confidential. */
async function printAsAmelie(page: Page, box: BoxProcess): Promise<string[]> {
  const file = join(box.data, "letter.pdf");
  await writeFile(file, document);
  const queue = (await box.client.call("GET /api/v1/queues", {})).queues[0]?.name ?? "";
  const titles = [1, 2].flatMap((n) => [`${marks.title} ${n}`, `${marks.secretTitle} ${n}`]);
  for (const [i, title] of titles.entries())
    if (i % 3 === 0) await run("lp", ["-h", address, "-d", queue, "-U", owner, "-t", title, file]);
    else
      await page
        .locator("input[type=file]")
        .first()
        .setInputFiles({ name: `${title}.pdf`, mimeType: "application/pdf", buffer: document });
  const jobs = await until("her four documents", async () => {
    const held: { id: string; title: string; price?: number }[] = (await callAs(page, "GET", "me/jobs")).jobs;
    return held.filter(({ price }) => price !== undefined).length >= titles.length ? held : undefined;
  });
  const printer = (await box.client.call("GET /api/v1/printers", {})).printers[0]?.name;
  for (const { id, title, price } of jobs) {
    if (title.includes(marks.secretTitle))
      await callAs(page, "PATCH", `me/jobs/${id}`, { confidential: true });
    if (title.includes(" 1")) await callAs(page, "POST", `me/jobs/${id}/release`, { printer, shown: price });
  }
  await until("two prints", async () => (await fetchEndedJobs(box)).length >= 2 || undefined);
  return jobs.map(({ id }) => id);
}

/** Calls every GET route with a page's session. */
async function searchAnswers(page: Page, box: BoxProcess, job: string[], pattern: RegExp): Promise<string[]> {
  const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join("; ");
  const headers = { cookie };
  const { found, unsearched } = await searchRoutes(
    {
      url: page.url(),
      headers: { operator: headers, person: headers, kiosk: headers },
      values: {
        job,
        jobs: job,
        login: [owner],
        user: [owner],
        name: ["Arts", owner],
        month: [new Date().toISOString().slice(0, 7)],
        printer: (await box.client.call("GET /api/v1/printers", {})).printers.map(({ name }) => name),
        "?ended": ["", "true"],
        "?search": ["", owner],
      },
    },
    pattern,
  );
  assert.ok(!unsearched.includes("me/jobs"), "the search is signed in");
  return found;
}

/** Returns what the printer tells anybody about its jobs, the names of its files, and the files. */
async function readPrinter({ uri, spool }: Ippeveprinter): Promise<{ said: Buffer; files: Buffer[] }> {
  const { stdout } = await run("ipptool", ["-tv", uri, "get-completed-jobs.test"]);
  const names = await readdir(spool);
  const files = await Promise.all(names.map((name) => readFile(join(spool, name))));
  return { said: Buffer.from(`${stdout}${names}`), files };
}

async function liveDay(box: BoxProcess, printer: Ippeveprinter, browser: Browser): Promise<MarkedDay> {
  const endCapture = await captureWire();
  const nadia = await openBox(browser);
  const code = await until("the code", async () => /: ([A-Z0-9]{5}-[A-Z0-9]{5})\n/.exec(box.log())?.[1]);
  const printerAddress = `${address}:${new URL(printer.uri).port}`;
  await keepPreselectedAnswers(nadia, { kind, code, password, printer: printerAddress, people });
  await addPeople(box);
  const amelie = await signIn(browser, owner);
  const jobs = await printAsAmelie(amelie, box);
  const inAnswers: Record<string, string[]> = {
    nadia: await searchAnswers(
      nadia,
      box,
      jobs,
      new RegExp(anyMark.source.replace(`${marks.title}|`, ""), "i"),
    ),
  };
  for (const login of ["noe", "head", "auditor"])
    inAnswers[login] = await searchAnswers(await signIn(browser, login), box, jobs, anyMark);
  const ownerSeesTitles = anyMark.test(JSON.stringify(await callAs(amelie, "GET", "me/jobs")));
  const wire = await endCapture();
  const { said, files } = await readPrinter(printer);
  return {
    onWire: findMarks(wire, Object.values(marks)).map((mark) => `${mark}, from ${findSender(wire, mark)}`),
    atPrinter: findMarks(Buffer.concat([said, ...files]), [marks.title, marks.secretTitle, owner]),
    inAnswers,
    wireHasRequests: wire.includes("GET / HTTP/1.1"),
    pagesAtPrinter: files.filter((bytes) => bytes.includes("%PDF")).length,
    ownerSeesTitles,
  };
}

const data = await newDirectory();
const box = await startBoxProcess({
  data,
  config: "version: 1\n",
  listen: { http: "0.0.0.0:80", ipp: "0.0.0.0:631" },
  args: ["--https", "0.0.0.0:443"],
});
// `fetch` accepts the box's own certificate, as the browser does. The box has started without this.
Object.assign(process.env, { NODE_TLS_REJECT_UNAUTHORIZED: "0" });
const printer = await startIppeveprinter();
const browser = await chromium.launch(launchOptions());
try {
  process.stdout.write(JSON.stringify(await liveDay(box, printer, browser)));
} catch (error) {
  const page = browser.contexts().at(-1)?.pages()[0];
  throw new Error(`the last page, ${page?.url()}, says: ${await page?.locator("body").ariaSnapshot()}`, {
    cause: error,
  });
} finally {
  await Promise.all([browser.close(), printer.close(), box.kill()]);
  await removeDirectory(data);
}
