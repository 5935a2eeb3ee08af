// Tests that pages, terminals and forms work at an observer as at a voter, and that the observer's key without a
// person's proof opens none of it. The tests share one pair of boxes, and the last one switches the voter off.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { openSecrets } from "#runtime/crypto/secrets.ts";
import { systemRandom } from "#runtime/random.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { startDispenser } from "#test/fakes/devices/card-dispenser.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { authenticatorCode } from "#test/fakes/sign-in/authenticator-app.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, hallConfig, printJob } from "../support/box-process.ts";
import { type BoxPlan, formCluster, startBoxes, until } from "../support/boxes.ts";
import { cookiesOf, createSender, password, type Send, signIn } from "../support/erased-person.ts";
import {
  pressKeys,
  returnToIdleScreen,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { insertCoin } from "../support/locked-copier.ts";
import { callAs, sendCommandAs } from "../support/observer.ts";

async function startSite() {
  const stack = new AsyncDisposableStack();
  const mail = stack.use(await startSmtpServer());
  const printer = stack.adopt(await startFakePrinter(), (each) => each.close());
  const giveOut = (card: string): void => void tapCard(boxes.at(1), card);
  const dispenser = stack.adopt(await startDispenser(["CAFE0001"], giveOut), (each) => each.close());
  const shared = `mail: { server: 127.0.0.1, port: ${mail.port}, encryption: none, sender: print@school.example }
registration: { open: true }
visits: { open: true }`;
  const devices = `      - driver: simulated-coins
      - { driver: card-dispenser, address: "${dispenser.address}", options: { price: 1.50 } }`;
  const boxes = stack.use(
    await startBoxes(2, [`version: 1\n${shared}`, `${hallConfig}${devices}\n${shared}`]),
  );
  const [voter, observer] = boxes.all as [BoxPlan, BoxPlan];
  const office = createSender((...request) =>
    requestApi({ socketPath: join(voter.data, "quoin.sock") }, ...request),
  );
  await furnishBox(voter.box, printer.uri);
  await office("POST", "users", { login: "odile", name: "Odile" });
  await office("PATCH", "users/odile", { roles: ["administrator"] });
  for (const login of ["odile", "amelie"]) await office("PUT", `users/${login}/password`, { password });
  await office("PUT", "print-room", { open: true, papers: [], bindings: [] });
  await formCluster(boxes, 1);
  const address = (await boxes.view(0)).boxes.find(({ here }) => here)?.addresses[0] ?? "";
  const odile = await signIn(observer.box, "odile");
  const post = (path: string, body: object) =>
    requestApi({ url: observer.box.ready.http }, "POST", `/api/v1/${path}`, { body });
  /** Asks the voter for an act with the observer's key, as a thief could, and returns the code of its refusal. */
  const forge = async (path: string, request: object): Promise<string | undefined> =>
    (await callAs<{ answer: { refused?: string } }>(observer, address, path, { request, revision: 0 })).answer
      .refused;
  return { stack, mail, printer, boxes, voter, observer, address, office, odile, post, forge };
}

const countCards = async (office: Send, login: string): Promise<number> =>
  (await office("GET", `users/${login}/cards`)).cards.length;

let site: Awaited<ReturnType<typeof startSite>>;

async function addPersonWithCode(login: string, code: string, pin?: string): Promise<UserId> {
  const { id } = await site.odile("POST", "users", { login, name: login });
  await site.odile("PUT", `users/${login}/code`, { code });
  if (pin) await site.odile("PUT", `users/${login}/pin`, { pin });
  return id;
}

async function offerCard(card: string, code: string, pin?: string): Promise<void> {
  const { box } = site.observer;
  await returnToIdleScreen(box);
  await tapCard(box, card);
  await waitForScreen(box, /Unknown card/);
  await pressKeys(box, `${code}#`);
  if (pin) {
    await waitForScreen(box, /PIN/);
    await pressKeys(box, `${pin}#`);
  }
  await waitForScreen(box, /Show it again/);
}

async function rehearseActs(): Promise<void> {
  const { observer, odile } = site;
  const amelie = await signIn(observer.box, "amelie");
  await printJob(observer.box.ready.ipp, buildCalibrationPdf("Exam"));
  const [{ id: job } = assert.fail()] = await waitForPricedJobs(observer.box, 1);
  assert.deepEqual(await amelie("GET", `me/order-trial?job=${job}&copies=5`), { estimate: 15_000 });
  await odile("POST", "users", { login: "leaver", name: "Leaver" });
  assert.equal((await odile("GET", "users/leaver?erasure=true")).refusal, undefined);
}

async function useSecondFactor(): Promise<void> {
  const { observer, voter, office } = site;
  await office("POST", "users", { login: "carl", name: "Carl" });
  await office("PUT", "users/carl/password", { password });
  await office("PATCH", "users/carl", { roles: ["cashier"] });
  const carl = await until(() => signIn(observer.box, "carl"), "Carl signs in");
  const { secret } = await carl("POST", "me/second-factor", {});
  const code = authenticatorCode(secret, systemClock.now());
  const { recovery } = await carl("PUT", "me/second-factor", { secret, code });
  const next = authenticatorCode(secret, systemClock.now(), 1);
  await carl("POST", "session/proof", { secret: next });
  const signInWith = async (typed: string): Promise<string | undefined> => {
    const body = { login: "carl", password, code: typed };
    return (await requestApi({ url: voter.box.ready.http }, "POST", "/api/v1/session", { body })).json.code;
  };
  assert.deepEqual([await signInWith(next), await signInWith(recovery[0])], ["code-wrong", undefined]);
}

async function addCards(): Promise<void> {
  const { observer, office, address, forge } = site;
  const [ben, cat] = [
    await addPersonWithCode("ben", "83520797"),
    await addPersonWithCode("cat", "46190253", "7391"),
  ];
  for (const [login, card, code, pin] of [
    ["ben", "ABCD00AA", "83520797"],
    ["cat", "ABCD00BB", "46190253", "7391"],
  ] as const) {
    await offerCard(card, code, pin);
    await tapCard(observer.box, card);
    await untilEqualInCluster("the cards", () => countCards(office, login), 1);
  }
  const by = { kind: "user", name: "ben", user: ben } as const;
  const sent = await sendCommandAs(observer, address, { name: "add-card", by, user: ben, index: "1.thief" });
  assert.equal(sent.outcome?.refused, "browser-needed");
  const card = { terminal: "hall", number: "BAD0", replace: false };
  for (const [user, proof] of [
    [ben, { code: "11111111" }],
    [ben, { login: "cat", secret: "7391" }],
    [cat, { code: "46190253" }],
    [cat, { pin: "0000" }],
  ] as const)
    assert.equal(await forge("add-shown-card", { ...card, user, proof }), "sign-in-failed");
  assert.deepEqual([await countCards(office, "ben"), await countCards(office, "cat")], [1, 1]);
}

async function register(): Promise<void> {
  const { observer, mail, post, forge } = site;
  const person = { login: "zoe", name: "Zoé", email: "zoe@school.example" };
  const { token } = (await post("registration", person)).json;
  const { text } = await mail.mail(({ to }) => to.includes(person.email));
  const code = /\b\d{6}\b/.exec(text.slice(text.search(/\n\r?\n/)))?.[0];
  const stolen = await openSecrets({
    directory: join(observer.data, "secrets"),
    random: systemRandom,
    clock: systemClock,
  });
  assert.equal(stolen.decrypt(token), undefined, "the observer cannot read the code");
  const forged = stolen.encrypt(
    JSON.stringify({ ...person, code: "123456", until: systemClock.now() + 60_000 }),
  );
  const step = { body: { token: forged, code: "123456", password }, address: "", language: "en" };
  assert.equal(await forge("finish-registration", step), "registration-over");
  assert.equal(
    (await post("registration/confirmation", { token, code: "x", password })).json.code,
    "registration-code",
  );
  const opened = await post("registration/confirmation", { token, code, password });
  assert.equal(opened.json.login, "zoe", opened.text);
}

async function resetPassword(): Promise<void> {
  const { observer, mail, odile, post } = site;
  const email = "noe@school.example";
  await odile("POST", "users", { login: "noe", email });
  await odile("PUT", "users/noe/password", { password });
  assert.deepEqual((await post("password-reset", { login: "noe" })).json, { done: true });
  const { text } = await mail.mail(({ to }) => to.includes(email));
  const link = /\/my\/welcome#(\S+)/.exec(text.replaceAll(/=\r?\n/g, ""))?.[1];
  const entered = await post("session/link", { link });
  assert.equal(entered.json.mustChangePassword, true, entered.text);
  assert.equal((await post("session/link", { link })).json.code, "slip-ended");
  const headers = { cookie: cookiesOf(entered), "quoin-csrf": entered.json.csrf };
  const body = { password: "three green herons" };
  await requestApi({ url: observer.box.ready.http, headers }, "PUT", "/api/v1/me/password", { body });
  assert.equal((await post("session", { login: "noe", ...body })).status, 200);
}

async function sellCard(): Promise<void> {
  const { observer, odile, office } = site;
  await odile("PUT", "tills/coins-hall", { automatic: true });
  await returnToIdleScreen(observer.box);
  await waitForScreen(observer.box, /# buy a card/);
  await pressKeys(observer.box, "#");
  await insertCoin(observer.box, 20_000);
  await waitForScreen(observer.box, /# buy the card/);
  await pressKeys(observer.box, "#");
  await waitForScreen(observer.box, /Take your card\. Credit: €0\.50/);
  const { users } = await office("GET", "users?search=card-");
  assert.deepEqual(
    users.map(({ balance }: { balance: number }) => balance),
    [5_000],
  );
}

async function giveVisitorVoucher(): Promise<void> {
  const { observer, odile, post, forge } = site;
  const begun = await post("visits", {});
  const headers = { cookie: cookiesOf(begun), "quoin-csrf": begun.json.csrf };
  const visitor = createSender(
    (...request) => requestApi({ url: observer.box.ready.http }, ...request),
    headers,
  );
  await odile("POST", `users/${begun.json.login}/top-ups`, { amount: 3_000, reason: "cash" });
  const [{ code }, { key }] = [await visitor("GET", "me/visit"), await visitor("GET", "me/visit/receipt")];
  assert.equal((await post("visits/receipt", { key })).json.visit.givesVoucher, true);
  assert.equal(await forge("give-visit-voucher", { key, code: "0", address: "" }), "no-such-thing");
  const voucher = await post("visits/receipt/voucher", { key, code });
  assert.equal(voucher.json.amount, 3_000, voucher.text);
}

async function refundTestPrint(): Promise<void> {
  const { voter, odile, office, forge } = site;
  await odile("POST", "first-run/test-print", { login: "amelie", printer: "hall" });
  const [{ charged } = assert.fail()] = await waitForEndedJobs(voter.box);
  assert.ok(charged > 0);
  await untilEqualInCluster("her credit", async () => (await office("GET", "users/amelie")).balance, 50_000);
  const by = { kind: "operator", name: "odile", user: (await office("GET", "users/odile")).id };
  assert.equal(await forge("note-test-print", { job: "j", reason: "test", by }), "browser-needed");
}

async function movePayer(): Promise<void> {
  const { observer, odile, office } = site;
  const [{ id: job } = assert.fail()] = await waitForPricedJobs(observer.box, 1);
  await odile("POST", `jobs/${job}/release`, { printer: "hall" });
  const balance = async (): Promise<number> => (await office("GET", "users/amelie")).balance;
  await untilEqualInCluster("her credit", balance, 47_000);
  await waitForEndedJobs(observer.box, 2);
  await odile("PATCH", "users/amelie", { department: "Lettres" });
  await odile("PATCH", "budgets/department/Lettres", {});
  await odile("POST", "budgets/department/Lettres/allocations", { amount: 10_000, reason: "year" });
  const purse = "department:Lettres";
  assert.equal((await odile("GET", `jobs/${job}?payer=${purse}`)).refusal, undefined);
  await odile("PUT", `jobs/${job}/payer`, { purse, reason: "class" });
  await untilEqualInCluster("her credit", balance, 50_000);
}

async function recordOthersPrinter(): Promise<void> {
  const { voter, printer, odile, office, forge } = site;
  const uri = `ipp://localhost:${printer.port}/ipp/print?box=${voter.box.ready.box}`;
  await odile("PUT", "printers/office", { uri });
  assert.ok((await odile("POST", "printers/office/recording")).ipp);
  const by = { kind: "operator", name: "odile", user: (await office("GET", "users/odile")).id };
  assert.equal(await forge("record-device", { kind: "printer", name: "office", by }), "browser-needed");
}

async function importPins(): Promise<void> {
  const { boxes, observer, office, forge } = site;
  const logins = Array.from({ length: 6 }, (_, n) => `pupil${n}`);
  const session = await signIn(observer.box, "odile");
  const list = `login,name,pin\n${logins.map((login) => `${login},${login},8642\n`).join("")}`;
  assert.equal((await session("POST", "imports", list)).pins, logins.length);
  await session("DELETE", "session");
  await observer.box.stop();
  await boxes.restart(1);
  const havePins = () =>
    Promise.all(logins.map(async (login) => (await office("GET", `users/${login}`)).pin));
  await untilEqualInCluster(
    "the PINs",
    havePins,
    logins.map(() => true),
  );
  const [{ id: user }, { id }] = [await office("GET", "users/amelie"), await office("GET", "users/odile")];
  const by = { kind: "operator", name: "odile", user: id };
  assert.equal(await forge("seal-pin-mandate", { user, by }), "browser-needed");
  const mandate = JSON.stringify({ pinOf: user, by });
  assert.equal(await forge("use-pin-mandate", { mandate, hash: "h" }), "browser-needed");
}

async function linkScreenByCode(): Promise<void> {
  const { odile, office, post } = site;
  const { address } = await odile("POST", "screen-code", { terminal: "door", printer: "hall" });
  const linked = await post("kiosk", { token: address.split("/").at(-1) });
  assert.equal(linked.status, 200, linked.text);
  assert.equal((await office("GET", "terminals/door/screens")).screens.length, 1);
}

async function sayWhyItWaits(): Promise<void> {
  const { boxes, observer, post } = site;
  const odile = await signIn(observer.box, "odile");
  await odile("POST", "users", { login: "sam", name: "Sam" });
  await odile("PUT", "users/sam/code", { code: "61370524" });
  await odile("PATCH", "users/sam", { suspension: { reason: "Flyers" } });
  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ cutOffSince }) => cutOffSince !== undefined, "it is cut off");
  const { json } = await post("registration", { login: "yan", name: "Yan", email: "yan@school.example" });
  assert.equal(json.code, "box-cut-off");
  assert.equal((await post("password-reset", { login: "noe" })).json.code, "box-cut-off");
  await returnToIdleScreen(observer.box);
  await pressKeys(observer.box, "61370524#");
  await waitForScreen(observer.box, /suspended\.\s+Reason:\s+Flyers/);
  assert.equal((await odile("POST", "first-run/test-print", { login: "amelie" })).staysCharged, true);
  await offerCard("ABCD00CC", "83520797");
  await tapCard(observer.box, "ABCD00CC");
  await waitForScreen(observer.box, /cut off/);
}

describe("at an observer", { skip: needs("etcd"), timeout: 600_000 }, () => {
  before(
    async () => {
      site = await startSite();
    },
    { timeout: 400_000 },
  );
  after(() => site.stack.disposeAsync());

  test("a page that tries an order or an erasure first gets the answer that a voter gives", rehearseActs);
  test("a second factor is set up, and a code that was used there is spent at every box", useSecondFactor);
  test("a new card is added with a code, or a code and its PIN, but not with the box's key alone", addCards);
  test("somebody creates an account with a mailed code, which the box can neither read nor forge", register);
  test("a forgotten password is reset with a mailed link", resetPassword);
  test("a dispenser sells a card for coins", sellCard);
  test("a visitor turns their rest into a voucher with their code", giveVisitorVoucher);
  test("the first run's test print is refunded", refundTestPrint);
  test("a charge is moved to another payer, after a page has tried that first", movePayer);
  test(
    "a printer that only the voter reaches is recorded, but not with the box's key alone",
    recordOthersPrinter,
  );
  test("a short code links a screen in the name of the administrator who showed it", linkScreenByCode);
  test("the PINs of a list are set after the operator has signed out and the box has restarted", importPins);
  test(
    "while the box is cut off a suspension holds, and forms, a test print and a new card say what cannot be done",
    sayWhyItWaits,
  );
});
