// Tests that nothing on a box names an erased person who was an administrator, a cashier and a user.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { copyFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { test } from "node:test";
import { startStripe } from "#demo/payments/stripe-server.ts";
import { previousMonth } from "#domain/money/closed-month.ts";
import type { PersonData } from "#features/privacy/personal-data-export.ts";
import { type Scan, ScanStore } from "#features/scans/scan-store.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { openSecrets } from "#runtime/crypto/secrets.ts";
import { ignoreMissing } from "#runtime/files.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, printJob, type TestBox, until } from "../support/box-process.ts";
import { readIfThere } from "../support/data-folder.ts";
import {
  cookiesOf,
  createSender,
  openSession,
  password,
  person,
  type Send,
  signIn,
  traces,
} from "../support/erased-person.ts";
import {
  leaveJobs,
  leaveScans,
  leaveTraces,
  mailScan,
  nameThingsAfterHer,
  payOnline,
  printUnderOtherNames,
  register,
  sharedAddress,
  taggedAddress,
  taughtName,
  typedAccount,
  useCardAndCopier,
  windowsName,
} from "../support/erasure-traces.ts";
import { startHall, tapCard, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";
import { type RouteSearch, searchRoutes } from "../support/route-search.ts";

const listFilesWithTraces = (data: string, pattern = traces): string[] =>
  readdirSync(data, { recursive: true, withFileTypes: true }).flatMap((entry) => {
    const path = join(entry.parentPath, entry.name);
    const text = entry.isFile() ? readIfThere(path) : "";
    const at = text.search(pattern);
    return at < 0
      ? []
      : [`${relative(data, path)}: ${JSON.stringify(text.slice(Math.max(0, at - 150), at + 60))}`];
  });

/** The GET routes whose answer the test cannot read. Every other one has to answer. */
const unsearchedRoutes: Readonly<Record<string, string>> = {
  "discovery/devices": "it searches the machine's ports",
  "discovery/printers": "it searches the network",
  "establishment/logo": "it is a picture",
  "kiosk/jobs/{job}/preview": "it is a picture",
  "kiosk/simulation/sides/{side}": "it is a picture from a simulated printer",
  "me/orders/{order}/file": "it is the document of an open order; the spool is searched with the files",
  "me/visit": "it tells a nameless visitor a time and a code",
  "me/visit/copier": "it tells a nameless visitor a time and a code",
  "me/visit/receipt": "it tells a nameless visitor a key",
  "orders/{order}/file": "it is the document of an open order; the spool is searched with the files",
  "orders/{order}/picture": "it is a picture",
  "printers/{printer}/rerouting": "it needs a stopped printer; its jobs are searched under `jobs`",
  "sign-in-services/{service}/trial": "it needs a trial that is under way at an identity provider",
};

/** Routes that answer only with the right caller and parameters. They must show her name before the erasure. */
const routesThatNameHer = [
  "copiers",
  "copiers/{copier}/codes",
  "jobs/{job}",
  "me/receipt",
  "me/scans",
  "me/scans/{scan}/document",
  "payments/{payment}",
  "reports/statement",
  "scans",
  "tills/{till}/people",
];

async function planSearch(
  box: TestBox,
  office: Send,
  month: string,
  job: readonly string[],
): Promise<RouteSearch> {
  const url = box.ready.http;
  const token = readFileSync(join(box.data, "secrets/api-token"), "utf8").trim();
  const screen = await office("POST", "terminals/hall/screens");
  const paired = await requestApi({ url }, "POST", "/api/v1/kiosk", { body: { token: screen.token } });
  const session = await openSession(box, "amelie");
  const amelie = createSender((...request) => requestApi({ url }, ...request), session);
  const pluck = (records: readonly Record<string, string>[], field = "id"): string[] =>
    records.flatMap((record) => record[field] ?? []);
  return {
    url,
    socketPath: join(box.data, "quoin.sock"),
    headers: {
      operator: { authorization: `Bearer ${token}` },
      person: session,
      kiosk: { cookie: cookiesOf(paired) },
    },
    values: {
      batch: pluck((await office("GET", "vouchers")).batches),
      copier: ["codes", "panel"],
      copies: ["1"],
      invoice: pluck((await office("GET", "leases/hall/invoices")).invoices),
      job,
      jobs: job,
      login: ["amelie", (await office("GET", `users/${person.login}`)).id],
      month: [month],
      name: ["theatre", "choir", "amelie"],
      number: pluck((await office("GET", "budget-statements")).statements, "number"),
      of: pluck((await amelie("GET", "me/statement")).rows),
      payment: pluck((await office("GET", "payments")).payments),
      printer: ["hall"],
      queue: ["annex"],
      receipt: pluck((await office("GET", "tills/desk/lines")).lines, "receipt"),
      scan: pluck((await office("GET", "scans")).scans),
      search: ["zoe", "amelie"],
      source: ["pupils"],
      terminal: ["hall"],
      till: ["desk"],
      user: ["amelie"],
      "?ended": ["", "true"],
      "?unclaimed": ["", "true"],
      "?year": [String(new Date().getFullYear())],
    },
  };
}

const openBoxSecrets = (data: string) =>
  openSecrets({ directory: join(data, "secrets"), random: systemRandom, clock: systemClock });

/** Decrypts the records of scans and their parts. Opening a store tidies it, so this opens a copy. */
async function readScanRecords(data: string): Promise<readonly Scan[]> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-scans-"));
  try {
    for (const name of readdirSync(join(data, "scans")))
      await copyFile(join(data, "scans", name), join(directory, name)).catch(ignoreMissing);
    const store = await ScanStore.open({
      directory,
      boxKey: (await openBoxSecrets(data)).boxKey,
      clock: systemClock,
      random: systemRandom,
      log: createLog({ level: "error", sink: { write: () => undefined } }),
      limits: { documentBytes: 1e6, totalBytes: 1e7, keepFreeBytes: 0 },
    });
    return [...store.list(), ...store.listParts()];
  } finally {
    await rm(directory, { recursive: true });
  }
}

async function assertExportIsWhole({ socketPath = "" }: RouteSearch): Promise<void> {
  const { text } = await requestApi({ socketPath }, "GET", `/api/v1/users/${person.login}/data`);
  const data: PersonData = JSON.parse(/id="data">(.*)<\/script>/.exec(text)?.[1] ?? "");
  assert.deepEqual(
    {
      email: data.user.email,
      windowsNames: data.user.windowsNames,
      taught: data.taughtNames?.map(({ named }) => named),
      account: data.waiting.find(({ sender }) => sender.address === sharedAddress)?.activity,
      cardMessages: data.messages.filter(({ facts }) => facts?.["newCard"]).length,
      payments: data.payments.length,
      scans: data.scans.length,
    },
    {
      email: taggedAddress,
      windowsNames: windowsName,
      taught: [taughtName],
      account: typedAccount,
      cardMessages: 1,
      payments: 1,
      scans: 2,
    },
  );
}

async function assertSearchFindsHer({ data }: TestBox, search: RouteSearch): Promise<void> {
  const statements = await searchRoutes(search, traces, ["budget-statements/{number}/file"]);
  assert.equal(statements.found.length, 9, "three statements, each as CSV, XLSX and PDF");
  for (const route of routesThatNameHer)
    assert.notDeepEqual((await searchRoutes(search, traces, [route])).found, [], route);
  assert.notDeepEqual(listFilesWithTraces(data), []);
  assert.notDeepEqual(listFilesWithTraces(data, /receipt\/register\./), [], "the record of her registration");
  const scans = await readScanRecords(data);
  assert.ok(scans.some(({ isMakerUnknown }) => isMakerUnknown));
  assert.ok(scans.some(({ part }) => part?.clues.from === taggedAddress));
}

test("after an erasure no file and no route names the person, and other data is intact", {
  // The search asks every route, which takes minutes on a busy machine.
  timeout: 360_000,
  skip: needs("pdftotext", "curl"),
}, async (t) => {
  await using mailServer = await startSmtpServer();
  await using stripe = await startStripe();
  const [ftp, smtp] = [await freePort(), await freePort()];
  const config = `${hallConfig}scans: { ftp: "127.0.0.1:${ftp}", ftpDataPort: 0 }
mail: { server: 127.0.0.1, port: ${mailServer.port}, encryption: none, sender: print@school.example }
mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${smtp}" }
registration: { open: true }
`;
  const { box } = await startHall(t, { box: { config } });
  const socketPath = join(box.data, "quoin.sock");
  const office = createSender((...request) => requestApi({ socketPath }, ...request));
  await register(box, mailServer);
  await office("PATCH", `users/${person.login}`, { roles: ["administrator"] });
  await office("PUT", "users/amelie/password", { password });
  const her = await signIn(box, person.login);
  const month = previousMonth(previousMonth(new Date().toISOString().slice(0, 7)));
  await useCardAndCopier(her);
  await leaveTraces(box, her, office);
  await payOnline(her, office, stripe);
  await nameThingsAfterHer(her, month);
  await leaveScans(office, ftp, smtp);
  // She claims a job first, while nobody else is signed in at her address.
  const jobs = await printUnderOtherNames(box, her, office);
  jobs.unshift(...(await leaveJobs(box, her, await signIn(box, "amelie"))));
  const search = await planSearch(box, office, month, jobs);
  await assertExportIsWhole(search);
  await assertSearchFindsHer(box, search);

  await office("DELETE", `users/${person.login}/data`);
  await until(
    "the files to be rewritten",
    async () => /"rewrittenAt"/.test(readIfThere(join(box.data, "privacy.json"))) || undefined,
  );
  const inFiles = listFilesWithTraces(box.data);
  assert.deepEqual((await office("GET", "report-files")).files, []);
  const operator = createSender(
    (...request) => requestApi({ url: search.url }, ...request),
    search.headers.operator,
  );
  const report = await operator("POST", "report-files", { report: "users", as: "csv" });
  await until(
    "a new report",
    async () => (await operator("GET", "report-files")).files[0].isReady || undefined,
  );
  await mailScan(smtp, { subject: "Nobody's (2/2)" });
  await tapCard(box, "C0FFEE");
  const { found, unsearched } = await searchRoutes(
    { ...search, values: { ...search.values, file: [report.id] } },
    traces,
  );
  assert.deepEqual([...inFiles, ...found], []);
  assert.deepEqual(unsearched.toSorted(), Object.keys(unsearchedRoutes));
  const scans = await readScanRecords(box.data);
  assert.equal(scans.length, 3, "only her own part is gone");
  assert.doesNotMatch(JSON.stringify(scans), traces);
  assert.equal(scans.filter(({ name }) => /^Scan [\d-]+ [\d.]+\.pdf$/.test(name)).length, 1);

  const { rules } = (await office("GET", "rules")).now;
  assert.deepEqual(rules, [
    { id: "ask", when: { pagesOver: 900 }, action: { do: "refuse" } },
    { id: "both", title: "Asked by ….", when: { logins: ["amelie"] }, action: { do: "two-sided" } },
  ]);
  assert.match(JSON.stringify(await office("GET", "report-mails")), /"to":\["head@school.example"\]/);
  assert.deepEqual((await office("GET", "jobs?ended=true&search=quartz")).jobs, []);
  assert.match(JSON.stringify(await office("GET", "activities/theatre")), /"Kept by …"/);
  await box.quoin("ledger", "verify");
});

test("a unit that was named after an erased person goes by a title without the name, also in closed months", async (t) => {
  const { box } = await startHall(t);
  const socketPath = join(box.data, "quoin.sock");
  const office = createSender((...request) => requestApi({ socketPath }, ...request));
  const [workshop, tutees] = [`Workshop ${person.name}`, `tutees-${person.login}`];
  const path = encodeURIComponent(workshop);
  await office("POST", "users", { login: person.login, name: person.name });
  await office("PATCH", "users/amelie", { groups: [tutees, "choir"] });
  await office("PUT", `activities/${path}`, {});
  await office("POST", `budgets/activity/${path}/allocations`, { amount: 10_000, reason: "Paper" });
  await office("PUT", `closed-months/${previousMonth(previousMonth(new Date().toISOString().slice(0, 7)))}`);
  await office("DELETE", `users/${person.login}/data`);
  await untilEqual(
    "the new title",
    async () => (await office("GET", `activities/${path}`)).title,
    "Workshop …",
  );
  assert.partialDeepStrictEqual(await office("GET", `groups/${tutees}`), { title: "tutees-…", members: 1 });
  assert.equal((await office("GET", "budget-statements")).statements[0].title, "Workshop …");
  await box.quoin("ledger", "verify");
});

/** Decrypts the files of a folder, and the lists inside them. */
async function readSealedFiles(data: string, folder: string): Promise<string[]> {
  const secrets = await openBoxSecrets(data);
  const names = readdirSync(join(data, folder)).filter((name) => !name.endsWith(".new"));
  return names.flatMap((name) => {
    const text = secrets.decrypt(readIfThere(join(data, folder, name)));
    return text === undefined ? [] : text + Buffer.from(JSON.parse(text).list ?? "", "base64").toString();
  });
}

/** What she was called before she became {@link person}. */
const former = { login: "zoe.garnet", name: "Zoé Garnet", email: "garnet@school.example" };

/** Has others write about her, by her former and her present names. */
async function writeAboutHer({ data }: TestBox, office: Send, printerUri: string): Promise<void> {
  const comment = `Call ${former.name} (${former.email})`;
  await office("PUT", "printers/annex", { uri: printerUri, title: `Office of ${person.name}`, comment });
  await office("PUT", "departments/arts", { comment: `Ask ${former.login} first` });
  await office("PATCH", "users/amelie", { comment: `Sister of ${person.name}` });
  const refused = `# for ${former.name}\nmail:\n  anomalies: [technician, ${person.email}]\n`;
  writeFileSync(join(data, "settings.refused.yaml"), refused);
  await office("POST", "sources/pupils/file", "login,name\nnoah,Noah Petit\n");
  await until("the list to be read", async () =>
    /"endedAt"/.test(JSON.stringify(await office("GET", "sources"))) ? true : undefined,
  );
  writeFileSync(
    join(data, "lists/last-year.csv"),
    `login,name\n${former.login},Z. Garnet\nnoah,Noah Petit\n`,
  );
}

/** Ends a job of hers with an extra field, and has a report sum it up. */
async function endJobWithField(box: TestBox, her: Send, office: Send): Promise<void> {
  await office("PUT", "job-fields", { fields: [{ name: "for", title: "For", required: false }] });
  await printJob(box.ready.ipp, buildCalibrationPdf("x"), person.login, "Thesis");
  const [job] = await waitForPricedJobs(box, 1);
  await her("PATCH", `me/jobs/${job?.id}`, { fields: { for: "my quartz collection" } });
  await her("DELETE", `me/jobs/${job?.id}`);
  assert.deepEqual((await waitForEndedJobs(box))[0]?.fields, { for: "my quartz collection" });
  await office("GET", "reports/users");
  assert.ok(existsSync(join(box.data, "report-sums.sqlite")));
}

/** Queues three mails that cannot be delivered: a receipt from her, a report to her, and one to somebody else. */
async function queueMails(her: Send, office: Send, port: number): Promise<void> {
  const server = { "mail.server": "127.0.0.1", "mail.port": String(port), "mail.encryption": "none" };
  await office("PATCH", "settings", { values: { ...server, "mail.sender": "print@school.example" } });
  await office("PATCH", "users/amelie", { email: "amelie@school.example" });
  await her("PUT", "tills/desk", {});
  await her("POST", "tills/desk/opening", { float: 0 });
  const { receipt } = await her("POST", "tills/desk/payments", { login: "amelie", amount: 20_000 });
  const { receipts } = await her("GET", `tills/desk/receipts?receipt=${encodeURIComponent(receipt)}`);
  await her("POST", "tills/desk/receipts", { payment: receipts[0].id, mail: true });
  const to = [person.email, "head@school.example"];
  const { id } = await office("POST", "report-mails", { report: "users", span: "month", as: "csv", to });
  await office("POST", `report-mails/${id}/send`);
}

test("erasure covers former names, comments, lists, job fields, and encrypted mails and requests", async (t) => {
  const { box, printer } = await startHall(t);
  await using mailServer = await startSmtpServer();
  mailServer.refusesRecipients = "451 4.3.0 later";
  const socketPath = join(box.data, "quoin.sock");
  const office = createSender((...request) => requestApi({ socketPath }, ...request));
  await office("POST", "users", { ...person, name: former.name, email: former.email, limited: true });
  await office("PATCH", `users/${person.login}`, { logins: [former.login], roles: ["administrator"] });
  await office("PATCH", `users/${person.login}`, { logins: [], name: person.name, email: person.email });
  await office("PUT", `users/${person.login}/password`, { password });
  const her = await signIn(box, person.login);
  await writeAboutHer(box, office, printer.uri);
  await endJobWithField(box, her, office);
  await queueMails(her, office, mailServer.port);
  await office("PUT", "approvals", { amount: 10_000, people: 1 });
  const topUp = { amount: 50_000, reason: "cash" };
  const needsApproval = /approval-needed/;
  await assert.rejects(her("POST", "users/amelie/top-ups", topUp), needsApproval);
  await assert.rejects(office("POST", `users/${person.login}/top-ups`, topUp), needsApproval);
  await assert.rejects(office("POST", "imports", `login,name\n${former.login},Z\nlea,Léa\n`), needsApproval);
  await assert.rejects(office("POST", "users/amelie/top-ups", topUp), needsApproval);
  const readSealed = async () => [
    await readSealedFiles(box.data, "mail"),
    await readSealedFiles(box.data, "approvals"),
  ];
  assert.deepEqual(
    (await readSealed()).map(({ length }) => length),
    [3, 4],
  );

  await office("DELETE", `users/${person.login}/data`);
  await until(
    "the files to be rewritten",
    async () => /"rewrittenAt"/.test(readIfThere(join(box.data, "privacy.json"))) || undefined,
  );
  assert.deepEqual(listFilesWithTraces(box.data), []);
  const sealed = await readSealed();
  assert.deepEqual(
    sealed.map(({ length }) => length),
    [1, 1],
  );
  assert.doesNotMatch(sealed.join(), traces);
  const { acts } = await office("GET", "approvals");
  assert.deepEqual(
    acts.map(({ state }: { state: string }) => state),
    ["waiting", "refused", "refused", "refused"],
  );
  assert.match(JSON.stringify(await office("GET", "printers")), /"Office of …".*"Call … \(…\)"/);
  assert.match(readIfThere(join(box.data, "lists/last-year.csv")), /login;name\r\nnoah;Noah Petit\r\n$/);
  const refusedSettings = readFileSync(join(box.data, "settings.refused.yaml"), "utf8");
  assert.equal(refusedSettings, "# for …\nmail:\n  anomalies: [technician, …]\n");
  await box.quoin("ledger", "verify");
});

test("erasing a user named Martin leaves a cashier and a department that are also called Martin unchanged", async (t) => {
  const { box } = await startHall(t);
  const socketPath = join(box.data, "quoin.sock");
  const office = createSender((...request) => requestApi({ socketPath }, ...request));
  const email = "office@school.example";
  await office("POST", "users", { login: "paul", name: "Martin", email, limited: true });
  await office("PATCH", "users/paul", { logins: ["2027"] });
  const signInCashier = async (login: string): Promise<Send> => {
    await office("POST", "users", { login, name: "A cashier", email, limited: true });
    await office("PATCH", `users/${login}`, { roles: ["administrator"] });
    await office("PUT", `users/${login}/password`, { password });
    return signIn(box, login);
  };
  const [martin, paulRoy] = [await signInCashier("martin"), await signInCashier("paul.roy")];
  await martin("PUT", "tills/desk", {});
  await martin("POST", "tills/desk/opening", { float: 0 });
  await paulRoy("PUT", "tills/library", {});
  const openTill = () => paulRoy("POST", "tills/library/opening", { float: 0 }, "sent-twice");
  const opened = await openTill();
  await office("PUT", "departments/arts", { title: "Martin", comment: "Since 2027" });
  await office("POST", "vouchers", { title: "Prize of 2027 for paul", amount: 10_000, count: 1 });
  await office("POST", "report-mails", { report: "departments", span: "month", as: "csv", to: [email] });

  await office("DELETE", "users/paul/data");
  await until(
    "the files to be rewritten",
    async () => /"rewrittenAt"/.test(readIfThere(join(box.data, "privacy.json"))) || undefined,
  );
  assert.match(JSON.stringify(await office("GET", "vouchers")), /"Prize of 2027 for …"/);
  assert.match(JSON.stringify(await office("GET", "tills")), /"by":"martin"/);
  assert.match(JSON.stringify(await office("GET", "report-mails")), /"to":\["office@school.example"\]/);
  assert.match(JSON.stringify(await office("GET", "departments/arts")), /"Martin".*"Since 2027"/);
  assert.deepEqual(await openTill(), opened);
});
