// Tests which mails findings cause, and that "Solved" is said only of what was seen solved.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { turnMs } from "#domain/boxes/rollout.ts";
import type { BoxId, PrinterName, ProviderName, UserId } from "#domain/ids.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import { checkAlertRecipients } from "#features/diagnosis/findings/mail.ts";
import { listLostTogether } from "#features/diagnosis/incident-causes.ts";
import { IncidentReporter } from "#features/diagnosis/incidents.ts";
import { sendQueuedMessages } from "#features/notifications/mail-queue-sender.ts";
import type { PendingMail } from "#runtime/mail/pending-mail.ts";
import { keys } from "#state/storage/keys.ts";
import { addCopier } from "#test/daemon/state/printers/copier-fixtures.ts";
import { byBox, hall, operator } from "#test/daemon/state/school.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { fakeThreeBoxes } from "./three-boxes.ts";

async function setUp(t: TestContext) {
  const site = fakeThreeBoxes();
  const { fake, clock, world } = site;
  const data = await mkdtemp(join(tmpdir(), "quoin-incidents-"));
  t.after(() => rm(data, { recursive: true }));
  fake.config.mail = mailSettings(1, { anomalies: ["office@school.example"] });
  const deps = { ...fake.deps, data, settings: { ...fake.deps.settings, config: fake.config } };
  const subjects: string[] = [];
  deps.mailer.send = async ({ subject }) => subjects.push(subject) > 0;
  let reporter = new IncidentReporter(deps);
  const restart = (): void => {
    reporter = new IncidentReporter(deps);
  };
  /** Lets a minute pass, and returns the subjects of its mails, one on each line. */
  const nextMails = async (): Promise<string> => {
    for (let round = 0; round < 3; round++) {
      world.now = clock.now();
      await reporter.report();
      clock.advance(20_000);
    }
    await sendQueuedMessages(deps);
    return subjects.splice(0).sort().join("\n");
  };
  const giveTurn = (box?: string): void => {
    const turn = box && { box, at: clock.now(), statusAt: 0 };
    const value = { round: 1, release: { version: "9.0.0", built: 1 }, files: [], state: "running", turn };
    world.records.set(keys.rollout, { value, revision: world.revision });
  };
  return { ...site, deps, giveTurn, restart, nextMails, reportOnce: () => reporter.report() };
}

const stoppedLedger = { books: { rows: 1, behind: 1, problem: "EIO" } };

test("a certificate that expires is solved only by a new one", async (t) => {
  const { deps, clock, restart, nextMails } = await setUp(t);
  const inForce = { names: ["print.school.example"], issuer: "School", until: clock.now() + dayMs };
  Object.assign(deps.certificates, { state: () => ({ source: "uploaded", inForce, names: [] }) });
  assert.match(await nextMails(), /^On corridor: The certificate .*$/);
  clock.advance(2 * dayMs);
  restart();
  assert.match(await nextMails(), /^On corridor: .* expired .*$/);
  inForce.until += 365 * dayMs;
  assert.match(await nextMails(), /^Solved: .* expired .*$/);
});

test("a copier that cannot be read while its printer is fine is mailed, and solved only by a reading", async (t) => {
  const { fake, deps, world, clock, nextMails } = await setUp(t);
  const mailsOfSixMinutes = async (): Promise<string> => {
    const mails: string[] = [];
    for (let minute = 0; minute < 6; minute++) mails.push(await nextMails());
    return mails.join("");
  };
  const setPrinter = (state: "unreachable" | "idle") =>
    fake.conditions.set("hall", { name: "hall", state, reasons: [] });
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "ipp://192.0.2.5/ipp/print" });
  world.must({ ...addCopier(), copier: { ...addCopier().copier, interface: "counters", printer: hall } });
  let silentSince: number | undefined = clock.now();
  Object.assign(deps.copiers, { point: () => ({ silentSince, record: {} }) });

  setPrinter("unreachable");
  assert.doesNotMatch(await mailsOfSixMinutes(), /counters/, "a machine that is off is one problem");
  setPrinter("idle");
  assert.doesNotMatch(await nextMails(), /counters/, "the copier may answer later than its printer");
  assert.match(await mailsOfSixMinutes(), /^On corridor: The counters of .* can't be read/);
  // Saving the copier restarts its controller.
  silentSince = clock.now();
  assert.equal(await mailsOfSixMinutes(), "");
  silentSince = undefined;
  assert.match(await nextMails(), /^Solved: .*The counters of /);
});

test("a stopped printer is not solved by going offline, being unknown or being removed", async (t) => {
  const { fake, world, nextMails } = await setUp(t);
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "ipp://192.0.2.5/ipp/print" });
  for (const [state, expected] of [
    ["stopped", /^hall .*$/],
    ["unreachable", /^$/],
    ["unreachable", /^$/],
    ["unreachable", /^hall doesn't answer.*$/],
    ["unknown", /^$/],
  ] as const) {
    fake.conditions.set("hall", { name: "hall", state, reasons: [] });
    assert.match(await nextMails(), expected);
  }
  world.must({ name: "remove-printer", by: operator, printer: hall });
  assert.equal(await nextMails(), "");
});

test("a printer and a reader that are out of reach are mailed only after two minutes", async (t) => {
  const { fake, world, nextMails } = await setUp(t);
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "ipp://192.0.2.5/ipp/print" });
  const mailsAfter = async (minutes: number, network: "up" | "down"): Promise<string> => {
    const isUp = network === "up";
    fake.conditions.set("hall", { name: "hall", state: isUp ? "idle" : "unreachable", reasons: [] });
    fake.status = {
      devices: [{ name: "hall/network-line", kind: "reader", state: isUp ? "ready" : "absent" }],
    };
    let mails = "";
    for (let minute = 0; minute < minutes; minute++) mails += await nextMails();
    return mails;
  };
  assert.equal(await mailsAfter(2, "down"), "");
  assert.equal(await mailsAfter(3, "up"), "");
  assert.match(await mailsAfter(3, "down"), /^.*Card reader .*\nhall doesn't answer\.$/);
  assert.match(await mailsAfter(1, "up"), /^Solved: .*\nSolved: .*$/);
});

test("a broken printer is solved by its repair, and not by being put out of service", async (t) => {
  const { fake, world, nextMails } = await setUp(t);
  const set = { name: "set-printer", by: operator, printer: hall, uri: "ipp://192.0.2.5/ipp/print" } as const;
  world.must(set);
  fake.conditions.set("hall", { name: "hall", state: "stopped", reasons: [] });
  const first = await nextMails();
  world.must({ ...set, outOfService: true });
  assert.equal(await nextMails(), "");
  fake.conditions.set("hall", { name: "hall", state: "idle", reasons: [] });
  world.must({ ...set, outOfService: false });
  assert.equal(await nextMails(), `Solved: ${first}`);
});

test("a failing sign-in service is not solved by being switched off", async (t) => {
  const { deps, world, nextMails } = await setUp(t);
  const provider = { name: "cas" as ProviderName, kind: "cas", address: "https://cas.example" } as const;
  world.must({ name: "set-provider", by: operator, provider: { ...provider, offered: true } });
  Object.assign(deps.certificates, { publicName: "print.school.example" });
  deps.providers.health.findProblem = () => ({ code: "client-secret" });
  assert.match(await nextMails(), /cas/);
  world.must({ name: "set-provider", by: operator, provider: { ...provider, offered: false } });
  assert.equal(await nextMails(), "");
});

test("a problem that a restart makes the box forget ends without a mail, and is mailed when it returns", async (t) => {
  const { fake, clock, restart, nextMails } = await setUp(t);
  fake.status = stoppedLedger;
  const first = await nextMails();
  fake.status = {};
  restart();
  clock.advance(hourMs);
  assert.equal(await nextMails(), "");
  fake.status = stoppedLedger;
  assert.equal(await nextMails(), first);
  fake.status = {};
  assert.equal(await nextMails(), `Solved: ${first}`);
});

test("broken links, differing clocks and a full disk are solved even if a restart was part of the repair", async (t) => {
  const { deps, setContact, restart, nextMails } = await setUp(t);
  setContact({ unlinked: ["attic", "library"], clocksOff: [{ id: "attic", aheadMs: hourMs }] });
  const facts = { free: 1, least: 2, data: "/data" };
  deps.checkDataDirectory = async () => [{ level: "needs", code: "disk-low", facts }];
  const first = (await nextMails()).split("\n");
  assert.equal(first.length, 3);
  setContact({});
  deps.checkDataDirectory = async () => [];
  restart();
  assert.equal(await nextMails(), first.map((subject) => `Solved: ${subject}`).join("\n"));
});

test("links that are broken for a moment before and after a box was suspended are not mailed", async (t) => {
  const { clock, setContact, reportOnce, nextMails } = await setUp(t);
  setContact({ unlinked: ["attic", "library"] });
  await reportOnce();
  clock.advance(34_000);
  await reportOnce();
  setContact({});
  assert.equal(await nextMails(), "");
});

test("a silent box is solved by its answer, and not by its removal", async (t) => {
  const { clock, loseAttic, setContact, setBox, nextMails } = await setUp(t);
  loseAttic();
  const first = await nextMails();
  assert.match(first, /^The box attic doesn't answer\.$/);
  setContact({});
  assert.equal(await nextMails(), `Solved: ${first}`);
  clock.advance(hourMs);
  loseAttic();
  assert.equal(await nextMails(), first);
  setBox("attic", { removed: { at: 1, reason: "dead" } });
  assert.equal(await nextMails(), "");
  clock.advance(hourMs);
  assert.match(
    await nextMails(),
    /^If a main box fails .*$/,
    "the lost spare vote is now a problem of its own",
  );
});

test("a box that restarts for its update is mailed only if it does not come back", async (t) => {
  const { clock, giveTurn, loseAttic, setContact, nextMails } = await setUp(t);
  giveTurn("attic");
  loseAttic();
  assert.equal(await nextMails(), "");
  setContact({});
  giveTurn();
  clock.advance(hourMs);
  assert.equal(await nextMails(), "");
  giveTurn("attic");
  loseAttic();
  assert.equal(await nextMails(), "");
  clock.advance(turnMs);
  assert.match(await nextMails(), /^The box attic doesn't answer\.$/m);
});

test("a box that fails at the moment when another restarts for its update is mailed", async (t) => {
  const { deps, clock, giveTurn, setBox, setContact, nextMails } = await setUp(t);
  setBox("library", { role: "observer" });
  giveTurn("attic");
  setContact({ answering: [] });
  const silent = deps.cluster.silent().map((box) => ({ ...box, seenAt: clock.now() }));
  deps.cluster.silent = () => silent;
  assert.equal(await nextMails(), "The box library doesn't answer.");
});

test("a cut that the main box's update causes is mailed only if that box does not come back", async (t) => {
  const { deps, clock, giveTurn, setBox, setContact, nextMails } = await setUp(t);
  setBox("library", { role: "observer" });
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  for (const box of [deps.box, "attic"]) {
    giveTurn(box);
    assert.equal(await nextMails(), "");
  }
  clock.advance(turnMs);
  assert.match(await nextMails(), /^No answer from attic, library\. corridor has been cut off .*$/);
});

test("a cut that the update of another box does not explain is mailed at once", async (t) => {
  const { clock, giveTurn, setContact, nextMails } = await setUp(t);
  giveTurn("attic");
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  assert.match(await nextMails(), /corridor has been cut off/);
});

test("a site that is cut off sends one mail for its boxes and printers, and one when it is back", async (t) => {
  const { deps, fake, world, clock, setContact, nextMails } = await setUp(t);
  const boxes = ["attic", "library"];
  const annex = { kind: "site", name: "annex", boxes };
  world.records.set(keys.unit("site", "annex"), { value: annex, revision: world.revision });
  world.must({
    name: "set-printer",
    by: operator,
    printer: hall,
    uri: "ipp://192.0.2.5/ipp/print",
    site: "annex",
  });
  fake.conditions.set("hall", { name: "hall", state: "unreachable", reasons: [] });
  setContact({ answering: [], mayFail: 0, mayFailAtBest: 0 });
  const silent = deps.cluster.silent().map((box) => ({ ...box, seenAt: clock.now() }));
  deps.cluster.silent = () => silent;
  assert.equal(await nextMails(), "The box attic doesn't answer.");
  setContact({});
  assert.equal(await nextMails(), "Solved: The box attic doesn't answer.");
  clock.advance(hourMs);
  assert.match(await nextMails(), /^hall doesn't answer\.$/, "a printer that stays away is mailed");
});

test("boxes that fall silent one after another are all named in one mail", (t) => {
  const { deps, clock, setBox, setContact } = fakeThreeBoxes();
  setBox("cellar");
  setBox("dorm");
  setContact({ answering: [] });
  const secondsAgo: Record<string, number> = { attic: 0, cellar: 20, library: 40, dorm: 300 };
  const silent = deps.cluster
    .silent()
    .map((box) => ({ ...box, seenAt: clock.now() - 1_000 * (secondsAgo[box.id] ?? 0) }));
  t.mock.method(deps.cluster, "silent", () => silent);
  assert.deepEqual(listLostTogether(deps, "attic"), ["attic", "cellar", "library"]);
  assert.deepEqual(listLostTogether(deps, "dorm"), ["dorm"]);
});

test("a box that has long been off does not hide that the spare vote is lost", async (t) => {
  const { clock, setBox, setContact, nextMails } = await setUp(t);
  setBox("cellar", { role: "observer" });
  assert.equal(await nextMails(), "The box cellar doesn't answer.");
  clock.advance(hourMs);
  setBox("attic", { removed: { at: 1, reason: "sold" } });
  setContact({ answering: ["library"], mayFail: 0, mayFailAtBest: 0 });
  assert.match(await nextMails(), /^If a main box fails /);
});

test("a link that fails every minute does not hold back the mail of another problem", async (t) => {
  const { fake, clock, setContact, reportOnce, nextMails } = await setUp(t);
  fake.status = stoppedLedger;
  const subjects: string[] = [];
  for (let minute = 0; minute < 4; minute++) {
    setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
    await reportOnce();
    setContact({});
    subjects.push(await nextMails());
  }
  assert.match(subjects.join("|"), /^\|+On corridor: The ledger can't be saved[^|]*\|*$/);
});

test("a cut does not hold back the mail about clocks that differ, which only a link can show", async (t) => {
  const { clock, setContact, reportOnce, nextMails } = await setUp(t);
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  await reportOnce();
  setContact({ clocksOff: [{ id: "attic", aheadMs: hourMs }] });
  assert.match(await nextMails(), /^Clocks differ: attic ahead .*$/);
});

test("after a takeover the outage is answered, and the lost box's incidents silence nothing", async (t) => {
  const { fake, world, clock, setBox, setContact, nextMails } = await setUp(t);
  world.must({
    name: "report-incident",
    by: byBox,
    box: "attic" as BoxId,
    incident: "books-stopped",
    texts: {},
  });
  setBox("library", { role: "observer", removed: { at: 1, reason: "gone" } });
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  assert.match(await nextMails(), /corridor has been cut off/);
  setBox("attic", { role: "observer", awaited: true });
  setContact({ mayFail: 0, answering: [] });
  assert.match(await nextMails(), /^Solved: corridor has been cut off .*$/);
  clock.advance(hourMs);
  assert.match(await nextMails(), /^attic hasn't rejoined .*$/);
  fake.status = stoppedLedger;
  assert.match(await nextMails(), /^On corridor: The ledger can't be saved.*$/);
});

test("a ledger that waits for rows of another box does not blame the disk", async (t) => {
  const { fake, nextMails } = await setUp(t);
  fake.status = { books: { ...stoppedLedger.books, lacksRows: true } };
  assert.match(await nextMails(), /^On corridor: The ledger lacks entries here.*$/);
});

test("after a cut that both sides mailed, the box that was cut off announces the end of its own mail", async (t) => {
  const { world, clock, setContact, nextMails } = await setUp(t);
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  assert.match(await nextMails(), /corridor has been cut off/);
  const report = {
    name: "report-incident",
    by: byBox,
    box: "attic" as BoxId,
    incident: "box-silent corridor",
  } as const;
  world.must({ ...report, texts: {} });
  setContact({});
  assert.match(await nextMails(), /^Solved: corridor has been cut off [^|]*$/);
});

test("a mail that could not leave while its problem lasted is not sent afterwards", async (t) => {
  const { deps, fake, clock, setContact, nextMails } = await setUp(t);
  let queue: PendingMail[] = [];
  const mailer: typeof deps.mailer = {
    isSetUp: true,
    isFull: false,
    turnedAway: 0,
    servers: deps.mailer.servers.bind(deps.mailer),
    outlook: () => ({ waiting: queue.length }),
    attempt: async () => undefined,
    retry: async () => undefined,
    followAddresses: async () => undefined,
    send: async (mail, options) => queue.push({ id: "", ...options, mail, at: 0, tries: 1, nextAt: 0 }) > 0,
    pending: () => queue,
    withdraw: async (topic) => {
      queue = queue.filter((each) => each.topic !== topic);
    },
  };
  Object.assign(deps, { mailer });
  const listWaiting = async (): Promise<string> => {
    await nextMails();
    return queue.map(({ mail }) => mail.subject).join("\n");
  };
  fake.status = stoppedLedger;
  const first = await listWaiting();
  assert.equal(await listWaiting(), first);
  fake.status = {};
  assert.equal(await listWaiting(), `Solved: ${first}`);
  queue = [];
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  assert.match(await listWaiting(), /corridor has been cut off/);
  setContact({});
  assert.equal(await listWaiting(), "");
});

test("a box that reaches no mail server leaves a mail to the other voters for a minute", async (t) => {
  const { deps, fake, clock, nextMails } = await setUp(t);
  const servers = deps.mailer.servers();
  const failure = { problem: "unreachable", told: "", isFinal: false } as const;
  deps.mailer.servers = () => servers.map((server) => ({ ...server, failure, isLasting: false }));
  fake.status = stoppedLedger;
  assert.equal(await nextMails(), "");
  clock.advance(hourMs);
  assert.match(await nextMails(), /The ledger can't be saved/);
});

test("a box that was removed does not mail that it is cut off", async (t) => {
  const { deps, clock, setContact, nextMails } = await setUp(t);
  Object.assign(deps, { cutOff: { ...deps.cutOff, shutOut: () => "removed" } });
  setContact({ cutOffSince: clock.now(), mayFail: 0, answering: [] });
  assert.equal(await nextMails(), "");
});

test("a lone box mails that its update fell back, once", async (t) => {
  const { deps, setBox, setContact, nextMails } = await setUp(t);
  for (const id of ["attic", "library"]) setBox(id, { role: "observer", removed: { at: 1, reason: "gone" } });
  setContact({ answering: [] });
  deps.updates.state = async () => ({ state: "went-back", at: 1, version: "9.0.0" });
  assert.match(await nextMails(), /Version 9\.0\.0 didn't work/);
  assert.equal(await nextMails(), "");
});

test("an incident that a removed box left open does not silence the same problem at another", async (t) => {
  const { fake, world, clock, setBox, nextMails } = await setUp(t);
  world.must({
    name: "report-incident",
    by: byBox,
    box: "attic" as BoxId,
    incident: "books-stopped",
    texts: {},
  });
  setBox("attic", { removed: { at: 1, reason: "dead" } });
  clock.advance(2 * hourMs);
  fake.status = stoppedLedger;
  assert.match(await nextMails(), /^On corridor: .*$/);
});

test("without a majority one box mails the outage, once, also across a restart", async (t) => {
  const { clock, reports, setContact, restart, nextMails } = await setUp(t);
  const outage = { cutOffSince: clock.now(), mayFail: 0 };
  reports.set("attic", { findings: [], outageMail: "able" });
  setContact({ ...outage, answering: ["attic"] });
  assert.equal(await nextMails(), "", "attic comes first");
  setContact({ ...outage, answering: [] });
  const first = await nextMails();
  assert.match(first, /^No answer from attic, library\. corridor has been cut off .*$/);
  restart();
  assert.equal(await nextMails(), "");
  setContact({});
  assert.equal(await nextMails(), first.replace("No answer from attic, library.", "Solved:"));
});

test("a mail about a solved problem gives its time as the problem's beginning", async (t) => {
  const { deps, fake, nextMails } = await setUp(t);
  fake.status = stoppedLedger;
  await nextMails();
  const texts: string[] = [];
  deps.mailer.send = async ({ text }) => texts.push(text) > 0;
  fake.status = {};
  await nextMails();
  assert.match(texts.join(), /^Solved: .*\n\nThe problem began on .* at the latest\./);
});

test("an alarm names its box and links to the console, and one about a printer names the machine", async (t) => {
  const { fake, deps, world, loseAttic, nextMails } = await setUp(t);
  const texts: string[] = [];
  deps.mailer.send = async ({ text }) => texts.push(text) > 0;
  const uri = "ipp://192.0.2.5/ipp/print";
  const machine = { identity: { serial: "CN4711" }, capabilities: { makeModel: "Acme 500" } };
  for (const name of [hall, "attic" as PrinterName]) {
    const value = { name, uri, ...machine };
    world.records.set(keys.printer(name), { value, revision: world.revision });
  }
  for (const state of ["stopped", "idle"] as const) {
    fake.conditions.set("hall", { name: "hall", state, reasons: [] });
    await nextMails();
    const text = texts.splice(0).join();
    assert.match(text, /\n\nhall\nAcme 500\nSerial number CN4711\n\n/);
    assert.match(text, /\n\nSent by the box corridor\.\nhttp:\/\/127\.0\.0\.1:8080\/admin$/);
  }
  Object.assign(deps.certificates, { publicName: "print.school.example" });
  loseAttic();
  await nextMails();
  assert.match(texts.join(), /^The box attic .*\nhttp:\/\/print\.school\.example:8080\/admin$/s);
  assert.doesNotMatch(texts.join(), /Acme/, "a printer with the name of the box is another machine");
});

test("a printer that stops again within the hour is mailed if it stays stopped, and not while it flaps", async (t) => {
  const { fake, world, nextMails } = await setUp(t);
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "ipp://192.0.2.5/ipp/print" });
  const passMinutes = async (minutes: number, ...reasons: string[]): Promise<string> => {
    fake.conditions.set("hall", { name: "hall", state: reasons[0] ? "stopped" : "idle", reasons });
    let mails = "";
    for (let minute = 0; minute < minutes; minute++) mails += await nextMails();
    return mails;
  };
  assert.match(await passMinutes(1, "door-open"), /door is open/);
  assert.match(await passMinutes(1), /Solved/);
  for (let round = 0; round < 3; round++)
    assert.equal((await passMinutes(3, "door-open")) + (await passMinutes(1)), "");
  assert.match(await passMinutes(6, "toner-empty"), /toner is empty/);
  assert.equal(await passMinutes(10, "toner-empty"), "");
  assert.match(await passMinutes(1), /Solved/);
});

test("in a cluster a subject begins with the establishment, and names only the faulty box", async (t) => {
  const { world, loseAttic, nextMails } = await setUp(t);
  world.must({ name: "set-establishment", by: operator, title: "Elm School" });
  loseAttic();
  assert.match(await nextMails(), /^Elm School: The box attic doesn't answer\.$/m);
});

test("a mail server without anybody to alert is a finding", async (t) => {
  const { fake, deps, world } = await setUp(t);
  const user = "u-ada" as UserId;
  world.must({ name: "add-user", by: operator, user, login: "ada", displayName: "Ada", limited: false });
  world.must({ name: "change-user", by: operator, user, change: { roles: ["administrator"] } });
  assert.deepEqual([...checkAlertRecipients(deps)], []);
  fake.config.mail = mailSettings(1, { anomalies: ["administrator"] });
  assert.deepEqual([...checkAlertRecipients(deps)], [{ level: "advice", code: "alerts-unaddressed" }]);
});

test("the alarm of a single box names the establishment in its subject", async (t) => {
  const { deps, nextMails, clock } = await setUp(t);
  const { query } = deps.accounting;
  Object.assign(deps.accounting, {
    query: (asked: Parameters<typeof query>[0]) => {
      if (asked.name === "establishment") return { name: "Hill School" };
      return asked.name === "boxes" ? query(asked).filter(({ id }) => id === deps.box) : query(asked);
    },
  });
  const inForce = { names: ["print.school.example"], issuer: "School", until: clock.now() + dayMs };
  Object.assign(deps.certificates, { state: () => ({ source: "uploaded", inForce, names: [] }) });
  assert.match(await nextMails(), /^Hill School: .*certificate/);
});
