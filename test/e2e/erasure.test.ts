// Tests that nothing on a box names an erased person who was an administrator, a cashier and a user.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { group, keyword } from "../../daemon/ipp-protocol/build.ts";
import { encode } from "../../daemon/ipp-protocol/codec.ts";
import { operations } from "../../daemon/ipp-protocol/codes.ts";
import { tags } from "../../daemon/ipp-protocol/message.ts";
import { buildCalibrationPdf } from "../../daemon/printing/printers/calibration.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { systemRandom } from "../../daemon/runtime/random.ts";
import { openSecrets } from "../../daemon/runtime/secrets.ts";
import { type ApiAnswer, requestApi } from "../daemon/http/api-fixture.ts";
import { buildIppRequest, post } from "../daemon/ipp/ipp-client.ts";
import { startSmtpServer } from "../fakes/smtp-server.ts";
import { printJob, type TestBox, until } from "./box-process.ts";
import { readIfThere } from "./data-folder.ts";
import { startHall, waitForEndedJobs, waitForPricedJobs } from "./hall.ts";

const person = { login: "zoe.quartz", name: "Zoé Quartzite", email: "quartz@school.example" };
/** Matches her present and former logins, names and addresses, and what she wrote. */
const traces = /quartz|garnet/i;
const password = "a long enough secret";

// biome-ignore lint/suspicious/noExplicitAny: answers of many routes
type Send = (method: string, path: string, body?: object | string, key?: string) => Promise<any>;

let requestCount = 0;
const createSender =
  (request: (method: string, path: string, options: object) => Promise<ApiAnswer>, headers = {}): Send =>
  async (method, path, body, key = `request-${requestCount++}`) => {
    const isFile = typeof body === "string";
    const type = isFile ? { "content-type": "application/octet-stream" } : {};
    const answer = await request(method, `/api/v1/${path}`, {
      ...(isFile ? { raw: body } : { body }),
      headers: { ...headers, ...type, "idempotency-key": key },
    });
    assert.equal(answer.status, 200, `${method} ${path}: ${answer.text}`);
    return answer.json;
  };

async function signIn({ ready }: TestBox, login: string): Promise<Send> {
  const url = ready.http;
  const opened = await requestApi({ url }, "POST", "/api/v1/session", { body: { login, password } });
  assert.equal(opened.status, 200, opened.text);
  const cookie = [opened.headers["set-cookie"]].flat().map((each) => String(each).split(";")[0]);
  const headers = { cookie: cookie.join("; "), "quoin-csrf": opened.json.csrf };
  return createSender((...request) => requestApi({ url }, ...request), headers);
}

const listFilesWithTraces = (data: string): string[] =>
  readdirSync(data, { recursive: true, withFileTypes: true }).flatMap((entry) => {
    const path = join(entry.parentPath, entry.name);
    const text = entry.isFile() ? readIfThere(path) : "";
    const at = text.search(traces);
    return at < 0
      ? []
      : [`${relative(data, path)}: ${JSON.stringify(text.slice(Math.max(0, at - 150), at + 60))}`];
  });

async function subscribeToEvents({ ready }: TestBox, login: string): Promise<void> {
  const request = buildIppRequest({
    code: operations.createPrinterSubscriptions,
    user: login,
  });
  const events = group(tags.subscription, [keyword("notify-pull-method", "ippget")]);
  const port = Number(new URL(ready.ipp).port);
  await post(port, {}, [encode({ ...request, groups: [...request.groups, events] })]);
}

/** Has her leave traces in rules, vouchers, a till, keys, settings, reports, orders and a list's sender. */
async function leaveTraces(box: TestBox, her: Send, office: Send): Promise<void> {
  const rules = [
    { id: "hers", when: { logins: [person.login] }, action: { do: "black" } },
    {
      id: "both",
      title: `Asked by ${person.name}.`,
      when: { logins: [person.login, "amelie"] },
      action: { do: "two-sided" },
    },
    { id: "tell", when: { pagesOver: 500 }, action: { do: "mail", to: person.email } },
    {
      id: "ask",
      when: { pagesOver: 900 },
      action: { do: "approve", approver: { kind: "person", name: person.login } },
    },
  ];
  await her("PUT", "rules", { rules });
  await her("PUT", "rules", { rules: rules.toReversed() });
  await her("POST", "vouchers", { title: `Prize of ${person.name}`, amount: 10_000, count: 2 });
  await her("PUT", "tills/desk", {});
  await her("POST", "tills/desk/opening", { float: 0 });
  await her("POST", "tills/desk/payments", { login: "amelie", amount: 20_000 });
  await her("POST", "api-keys", { name: "timetable", scopes: ["read"] });
  await her("PATCH", "settings", { values: { "mail.anomalies": `[technician, ${person.email}]` } });
  const to = [person.email, "head@school.example"];
  await her("POST", "report-mails", { report: "departments", span: "month", as: "csv", to });
  await office("POST", "users/amelie/top-ups", { amount: 100, reason: `Paid by ${person.name}.` });
  await office("PUT", "transfers", { open: true });
  await office("POST", `users/${person.login}/top-ups`, { amount: 5_000, reason: "cash" });
  await her("POST", "me/transfers", { to: "amelie", amount: 5_000 });
  await office("PUT", "print-room", { open: true, papers: [], bindings: [] });
  await printJob(box.ready.ipp, buildCalibrationPdf("x"), person.login, "Thesis");
  const [job] = await waitForPricedJobs(box, 1);
  const order = await her("POST", "me/orders", { job: job?.id, copies: 1, note: "My quartz clock is slow" });
  await office("PUT", `orders/${order.id}/quote`, { answer: "No quartz paper" });
  await office("POST", "report-files", { report: "users", as: "csv" });
  await her("POST", "sources/pupils/file", "login,name\nnoah,Noah Petit\n");
  await until("her list to be read", async () =>
    /"endedAt"/.test(JSON.stringify(await office("GET", "sources"))) ? true : undefined,
  );
  await subscribeToEvents(box, person.login);
  await until("the subscription to be saved", async () =>
    traces.test(readIfThere(join(box.data, "subscriptions.json"))) ? true : undefined,
  );
}

test("after an erasure no file, record or support bundle names the person, and other data is intact", async (t) => {
  const { box } = await startHall(t);
  const socketPath = join(box.data, "quoin.sock");
  const office = createSender((...request) => requestApi({ socketPath }, ...request));
  await office("POST", "users", { ...person, limited: true });
  await office("PATCH", `users/${person.login}`, { roles: ["administrator"] });
  await office("PUT", `users/${person.login}/password`, { password });
  await leaveTraces(box, await signIn(box, person.login), office);
  assert.notDeepEqual(listFilesWithTraces(box.data), []);

  await office("DELETE", `users/${person.login}/data`);
  await until(
    "the files to be rewritten",
    async () => /"rewrittenAt"/.test(readIfThere(join(box.data, "privacy.json"))) || undefined,
  );
  assert.deepEqual(listFilesWithTraces(box.data), []);

  const { rules } = (await office("GET", "rules")).now;
  assert.deepEqual(rules, [
    { id: "ask", when: { pagesOver: 900 }, action: { do: "refuse" } },
    { id: "both", title: "Asked by ….", when: { logins: ["amelie"] }, action: { do: "two-sided" } },
  ]);
  assert.match(JSON.stringify(await office("GET", "report-mails")), /"to":\["head@school.example"\]/);
  assert.deepEqual((await office("GET", "report-files")).files, []);
  for (const path of [
    "rules",
    "tills",
    "tills/desk/lines",
    "vouchers",
    "orders",
    "settings",
    "api-keys",
    "log",
    "ledger/entries",
  ])
    assert.doesNotMatch(JSON.stringify(await office("GET", path)), traces, path);
  const token = readFileSync(join(box.data, "secrets/api-token"), "utf8").trim();
  const bundle = await fetch(new URL("/api/v1/diagnostics", box.ready.http), {
    headers: { authorization: `Bearer ${token}` },
  });
  assert.doesNotMatch(gunzipSync(await bundle.arrayBuffer()).toString(), traces);
  await box.quoin("ledger", "verify");
});

/** Opens the sealed files of a folder, and the lists inside them. */
async function readSealedFiles(data: string, folder: string): Promise<string[]> {
  const secrets = await openSecrets({
    directory: join(data, "secrets"),
    random: systemRandom,
    clock: systemClock,
  });
  const names = readdirSync(join(data, folder)).filter((name) => !name.endsWith(".new"));
  return names.flatMap((name) => {
    const text = secrets.unseal(readIfThere(join(data, folder, name)));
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
