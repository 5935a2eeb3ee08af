// Has a person use the features of a box, so that an erasure has to find her name in each.

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { createTransport } from "nodemailer";
import { type StripeServer, stripeKey, stripeWebhookSecret } from "#demo/payments/stripe-server.ts";
import { addDays } from "#domain/calendar.ts";
import { group, keyword, mime, nameValue } from "#ipp-protocol/build.ts";
import { encode } from "#ipp-protocol/codec.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { buildIppRequest, post } from "#test/daemon/ipp/ipp-client.ts";
import type { SmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { fetchEndedJobs, printJob, type TestBox, until } from "./box-process.ts";
import { readIfThere } from "./data-folder.ts";
import { createSender, password, person, type Send, traces } from "./erased-person.ts";
import { fetchHeldJobs, waitForPricedJobs } from "./hall.ts";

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
export async function leaveTraces(box: TestBox, her: Send, office: Send): Promise<void> {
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

/** Has her type her name into the set-up, and close a month in which a budget bears it. */
export async function nameThingsAfterHer(her: Send, month: string): Promise<void> {
  const title = `Kept by ${person.name}`;
  const comment = `Ask [${person.login}], or QUARTZITE Zoe`;
  for (const unit of ["groups", "departments", "activities", "sites"])
    await her("PUT", `${unit}/theatre`, { title, comment, manager: person.login });
  await her("PATCH", "budgets/activity/theatre", { code: "6064", pays: true });
  await her("PUT", `budgets/activity/theatre/members/${person.login}`);
  await her("POST", "budgets/activity/theatre/allocations", { amount: 10_000, reason: title });
  for (const [units, kind] of [
    ["activities", "activity"],
    ["departments", "department"],
  ]) {
    await her("PUT", `${units}/choir`, { title: `${title} too`, manager: "amelie" });
    await her("PATCH", `budgets/${kind}/choir`, { code: `${kind}-1`, pays: true });
    await her("POST", `budgets/${kind}/choir/allocations`, { amount: 10_000, reason: title });
  }
  await her("PATCH", "bookkeeping", { preset: "french", siren: "732829320" });
  await her("PUT", `closed-months/${month}`);
  await her("PUT", "queues/annex", { mode: "pull", printers: ["hall"], title });
  await her("PUT", "tills/annex", { title });
  await her("PUT", "establishment", { name: "School", subtitle: title });
  await her("PUT", "scanning", { recipients: [person.email, "school.example"] });
  await her("PUT", "scanning/scanners/flatbed", { title, address: "127.0.0.1", password });
  await her("PUT", "job-fields", {
    fields: [{ name: "for", title, required: false, choices: [person.name] }],
  });
  await her("PUT", "leases/hall", { lessor: title, starts: `${month}-01`, ends: `${month}-28` });
  await her("POST", "leases/hall/invoices", {
    from: `${month}-01`,
    to: `${month}-28`,
    black: { clicks: 10 },
  });
  await her("PATCH", "settings", {
    values: { "receipts.issuer": title, "network.securityContact": person.email },
  });
  await her("POST", "imports", `login,name,comment\nlea,Léa,Niece of ${person.name}\n`);
  await her("POST", "imports", "login,name,comment\nlea,Léa,Moved\n");
}

/** Makes jobs of hers and about her that are printed, deleted and waiting. Returns their ids. */
export async function leaveJobs(box: TestBox, her: Send, amelie: Send): Promise<string[]> {
  const ids: string[] = [];
  const send = async (sender: string): Promise<string> => {
    const title = `${ids.length}_Zoe_Quartzite.pdf`;
    await printJob(box.ready.ipp, buildCalibrationPdf(title), sender, title);
    const { id } = await until("the price", async () =>
      (await fetchHeldJobs(box)).find((job) => job.title === title && job.price !== undefined),
    );
    ids.push(id);
    return id;
  };
  await her("POST", `jobs/${await send(person.login)}/release`, {
    printer: "hall",
    purse: "activity:theatre",
  });
  const printed = await send("amelie");
  await her("POST", `jobs/${printed}/release`, { printer: "hall" });
  await until("both prints", async () => {
    const ended = await fetchEndedJobs(box);
    return ids.every((id) => ended.some(({ job }) => job === id)) || undefined;
  });
  await amelie("POST", "me/refund-requests", {
    job: printed,
    pages: 1,
    reason: `${person.name} saw the stains`,
  });
  await her("DELETE", `jobs/${await send("amelie")}`);
  await amelie("PATCH", `me/jobs/${await send("amelie")}`, { fields: { for: person.name } });
  await send(`SCHOOL\\${person.login}`);
  await amelie("POST", "me/addresses", { queue: "school", device: `Laptop of ${person.name}` });
  const nextWeek = { until: addDays(new Date().toISOString().slice(0, 10), 7) };
  await amelie("PUT", `me/delegations/${person.login}`, nextWeek);
  await her("PUT", "me/delegations/amelie", nextWeek);
  return ids;
}

/** Sends a scan that bears her name. */
async function sendScan(port: number): Promise<void> {
  const url = `ftp://127.0.0.1:${port}/Zoe-Quartzite.pdf`;
  const upload = promisify(execFile)("curl", [
    "-sS",
    "--user",
    `flatbed:${password}`,
    "-P",
    "-",
    "-T",
    "-",
    url,
  ]);
  upload.child.stdin?.end(buildCalibrationPdf("Scan"));
  await upload;
}

/** The address with which she registers. Others write to her without the tag. */
export const taggedAddress = "quartz+print@school.example";
/** Neither follows from her login or her full name. */
export const windowsName = "CAMPUS\\zquartzite";
export const taughtName = "LAPTOP\\quartzi";
export const typedAccount = `Project of ${person.name}`;
export const sharedAddress = "127.0.0.2";

export async function register({ ready }: TestBox, mailServer: SmtpServer): Promise<void> {
  const stranger = createSender((...request) => requestApi({ url: ready.http }, ...request));
  const { token } = await stranger("POST", "registration", { ...person, email: taggedAddress });
  const { text } = await mailServer.mail(({ to }) => to.includes(taggedAddress));
  const code = /\b\d{6}\b/.exec(text.slice(text.search(/\n\r?\n/)))?.[0];
  await stranger("POST", "registration/confirmation", { token, code, password });
}

/** Sends jobs under her other names, with a typed account, and from a shared address. Returns their ids. */
export async function printUnderOtherNames(box: TestBox, her: Send, office: Send): Promise<string[]> {
  const ids: string[] = [];
  const listJobs = async (): Promise<{ id: string }[]> => [
    ...(await fetchHeldJobs(box)),
    ...(await office("GET", "jobs?unclaimed=true")).jobs,
  ];
  const send = async (user: string, from: string, job: readonly Attribute[] = []): Promise<string> => {
    const title = `Letter ${ids.length}`;
    const request = buildIppRequest({
      code: operations.printJob,
      user,
      operation: [nameValue("job-name", title), mime("document-format", "application/pdf")],
      job,
    });
    const earlier = (await listJobs()).map(({ id }) => id);
    await post(Number(new URL(box.ready.ipp).port), { from }, [encode(request), buildCalibrationPdf(title)]);
    const { id } = await until(title, async () =>
      (await listJobs()).find((each) => !earlier.includes(each.id)),
    );
    ids.push(id);
    return id;
  };
  await office("PATCH", `users/${person.login}`, { windowsNames: windowsName });
  await her("POST", `me/unclaimed/${await send(taughtName, "127.0.0.1")}`);
  const account = [nameValue("job-account-id", typedAccount)];
  for (const user of [windowsName, "amelie", windowsName]) await send(user, sharedAddress, account);
  await office("DELETE", `jobs/${await send("amelie", sharedAddress, account)}`);
  await send(taughtName, sharedAddress);
  // Nobody owns this one.
  await send("HOME-PC\\zquartzite", sharedAddress);
  return ids;
}

interface ScanMail {
  readonly subject: string;
  readonly from?: string;
  readonly to?: string[];
}

export async function mailScan(port: number, mail: ScanMail): Promise<void> {
  await createTransport({ host: "127.0.0.1", port, ignoreTLS: true }).sendMail({
    from: "flatbed@school.example",
    to: "documents@school.example",
    attachments: [{ filename: "Zoe_Quartzite.pdf", content: Buffer.from(buildCalibrationPdf(mail.subject)) }],
    ...mail,
  });
}

/** Leaves scans that bear her name: Amélie's, one for both of them, and the first parts of her own and of nobody's. */
export async function leaveScans(office: Send, ftp: number, smtp: number): Promise<void> {
  await sendScan(ftp);
  const scan = await until("the scan", async () => (await office("GET", "scans")).scans[0]);
  await office("PUT", `scans/${scan.id}/owner`, { login: "amelie" });
  await office("PATCH", "users/amelie", { email: "amelie@school.example" });
  await mailScan(smtp, { subject: "For both", to: [taggedAddress, "amelie@school.example"] });
  await mailScan(smtp, { subject: "Hers (1/2)", from: taggedAddress, to: [taggedAddress] });
  await mailScan(smtp, { subject: "Nobody's (1/2)" });
}

/** Has her add a card, and get a code for a copier that bears her name. */
export async function useCardAndCopier(her: Send): Promise<void> {
  await her("POST", "me/cards", { number: "BADCAFE5" });
  const title = `Beside ${person.name}`;
  await her("PUT", "copiers/codes", { title, address: "simulated:codes", interface: "codes" });
  await her("PUT", "copiers/panel", { title, address: "simulated:panel", interface: "counters" });
  await her("PUT", "copiers/panel/panel", {});
  await her("GET", "me/copier-code");
}

/** Has her pay online and get the money back, since credit would prevent the erasure. */
export async function payOnline(her: Send, office: Send, stripe: StripeServer): Promise<void> {
  const fields = { key: stripeKey, endpoint: stripeWebhookSecret, address: stripe.address };
  const title = `Signed by ${person.name}`;
  await office("PUT", "payment-contracts/cards", { provider: "stripe", title, offered: true, fields });
  const { payment } = await her("POST", "me/payments", { contract: "cards", amount: 50_000 });
  Object.assign(stripe.payments.at(-1) ?? {}, { end: "paid" });
  await office("POST", `payments/${payment}/question`);
  await office("POST", `payments/${payment}/reversal`, { total: 50_000, reason: `${person.name} leaves` });
}
