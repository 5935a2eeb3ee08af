// Tests paying for one print by bank card, and a vending machine that charges a user's credit, through
// simulated MDB adapters on a serial line.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { money } from "#domain/money/money.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { CardOnReader, type MdbAdapter, VendingMachine } from "#test/fakes/devices/mdb-adapter.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, newDirectory, type TestBox, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  type Hall,
  pressKeys,
  returnToIdleScreen,
  startHall,
  startHallInOwnProcess,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { insertCoin } from "../support/locked-copier.ts";

const skip = needs("socat");

async function hallWith(t: TestContext, driver: string, adapter: MdbAdapter): Promise<Hall> {
  const data = await newDirectory();
  const port = join(data, "mdb");
  const cable = await adapter.plugIn(port);
  const config = `${hallConfig}      - { driver: ${driver}, port: ${port} }\n`;
  const here = await startHallInOwnProcess(t, { box: { data, config } });
  t.after(() => cable.unplug());
  await until("the adapter", async () => {
    const { devices } = await here.box.client.call("GET /api/v1/status", {});
    return devices.find(({ name, state }) => name === `hall/${driver}` && state === "ready");
  });
  return here;
}

/** Sends a document without an account, and returns its six-digit release code. */
async function sendAsVisitor({ client, ready }: TestBox): Promise<string> {
  await client.call("PATCH /api/v1/settings", { body: { values: { "visits.open": "true" } } });
  const at = (path: string): URL => new URL(path, ready.http);
  const begun = await fetch(at("/api/v1/visits"), { method: "POST" });
  const cookie = begun.headers
    .getSetCookie()
    .map((each) => each.split(";")[0])
    .join("; ");
  const { csrf } = (await begun.json()) as { csrf: string };
  const headers = { cookie, "quoin-csrf": csrf };
  const document = {
    method: "POST",
    headers: { ...headers, "content-type": "application/pdf" },
    body: Buffer.from(buildCalibrationPdf("Exposé")),
  };
  assert.equal((await fetch(at("/api/v1/me/documents?title=Expose.pdf"), document)).status, 200);
  return ((await (await fetch(at("/api/v1/me/visit"), { headers })).json()) as { code: string }).code;
}

async function holdCard(card: CardOnReader): Promise<void> {
  await untilEqual("the reader to ask for a card", () => card.state, "VEND");
  card.hold();
}

const cash = async (box: TestBox) =>
  (await box.client.call("GET /api/v1/tills", {})).tills.find(({ name }) => name === "coins-hall")?.held;

test("a bank card pays for a visitor's print in full or not at all", { skip }, async (t) => {
  const card = new CardOnReader(1_000);
  const { box, printer } = await hallWith(t, "mdb-card-terminal", card);
  const code = await sendAsVisitor(box);
  await waitForPricedJobs(box, 1);
  await pressKeys(box, `${code}#`);
  await waitForScreen(box, /to print/);
  await pressKeys(box, "#");
  await waitForScreen(box, /pay €0\.30 by card/);
  await pressKeys(box, "#");
  await waitForScreen(box, /Hold your card/);
  await holdCard(card);
  await waitForScreen(box, /printed|came out|charged/);
  await untilEqual("the sale to end", () => card.state, "IDLE");
  assert.equal(card.balance, 970);
  assert.equal((await cash(box))?.card, 3_000);
  assert.equal(printer.jobs.length, 1);
  assert.equal((await box.quoin("ledger", "verify"))["ok"], true);

  card.connect(false);
  await until("the finding", async () => {
    const { findings } = await box.client.call("GET /api/v1/findings", {});
    return findings.find(
      ({ code, subject }) => code === "device-mdb-no-reader" && subject === "hall/mdb-card-terminal",
    );
  });
});

test("a visitor who leaves at a jam gets back all but the price of the page that came out", async (t) => {
  const config = `${hallConfig}      - driver: simulated-coins\n`;
  const { box, printer } = await startHall(t, { box: { config } });
  await box.client.call("POST /api/v1/printers/{printer}/calibration", { params: { printer: "hall" } });
  const code = await sendAsVisitor(box);
  await waitForPricedJobs(box, 1);
  printer.jam(1);
  await pressKeys(box, `${code}#`);
  await waitForScreen(box, /to print/);
  await insertCoin(box, 20_000);
  await waitForScreen(box, /Credit €2\.00/);
  await pressKeys(box, "##");
  await waitForScreen(box, /jam/i);
  await pressKeys(box, "*");
  await waitForScreen(box, /Hold up your card/);
  const { visitors } = await box.client.call("GET /api/v1/visitors", { query: {} });
  assert.partialDeepStrictEqual(visitors, [{ spent: 500, left: 0 }]);
  assert.equal((await cash(box))?.cash, 500);
});

test("after a jam, the unspent part of a visitor's bank card payment becomes a voucher; with no page printed it is refunded", {
  skip,
}, async (t) => {
  const card = new CardOnReader(1_000);
  const { box, printer } = await hallWith(t, "mdb-card-terminal", card);
  await box.client.call("POST /api/v1/printers/{printer}/calibration", { params: { printer: "hall" } });
  const sides = printer.paper.length;
  const code = await sendAsVisitor(box);
  const [job] = await waitForPricedJobs(box, 1);
  printer.jam(1);
  await pressKeys(box, `${code}#`);
  await waitForScreen(box, /to print/);
  await pressKeys(box, "##");
  await waitForScreen(box, /Hold your card/);
  await holdCard(card);
  await until("the first side", async () => printer.paper.length > sides || undefined);
  await box.quoin("job", "stop", String(job?.number));
  await waitForScreen(box, /refunded|given back|came out/);
  await untilEqual("the sale to end", () => card.state, "IDLE");
  const charged = 1_000 - card.balance;
  assert.equal(charged, 30, "MDB knows no part of an amount");
  await pressKeys(box, "*");
  const voucher = /Write down ([A-Z0-9-]{14})/.exec(await waitForScreen(box, /Write down/))?.[1] ?? "";
  const before = (await fetchUser(box)).balance;
  const body = { code: voucher };
  await box.client.call("POST /api/v1/users/{login}/vouchers", {
    params: { login: "amelie" },
    once: "the-rest-of-a-print",
    body,
  });
  assert.equal((await fetchUser(box)).balance - before, money(2_500), "one page of five cents came out");

  printer.resume();
  for (const { id } of await fetchHeldJobs(box)) await box.quoin("job", "delete", id);
  const next = await sendAsVisitor(box);
  await waitForPricedJobs(box, 1);
  await returnToIdleScreen(box);
  await pressKeys(box, `${next}#`);
  await waitForScreen(box, /to print/);
  await pressKeys(box, "##");
  await waitForScreen(box, /Hold your card/);
  printer.refuse(operations.createJob, statuses.forbidden, 1);
  await holdCard(card);
  await until("the whole back on the card", async () => card.received.includes("D,END,-1") || undefined);
  assert.equal(card.balance, 970);
});

test("a vending machine charges the signed-in user, and refunds if nothing is dispensed", {
  skip,
}, async (t) => {
  const machine = new VendingMachine();
  const { box } = await hallWith(t, "mdb-vending", machine);
  machine.choose(80, 5);
  await until("a refusal", async () => (machine.denied > 0 ? true : undefined));
  await box.client.call("POST /api/v1/terminals/{terminal}/card", {
    params: { terminal: "hall" },
    body: { number: "C0FFEE" },
  });
  await untilEqual("the credit on the machine", () => machine.credit, 500);
  machine.choose(80, 5);
  await untilEqual("the rest on the machine", () => machine.credit, 420);
  assert.deepEqual([machine.sold, (await fetchUser(box)).balance], [1, money(42_000)]);
  machine.outcome = "failure";
  machine.choose(80, 5);
  await untilEqual(
    "the failure",
    () => machine.received.filter((line) => line.startsWith("C,VEND")).length,
    2,
  );
  await untilEqual("the money back", () => machine.credit, 420);
  machine.choose(9_900, 5);
  await until("a refusal", async () => (machine.denied > 1 ? true : undefined));
  assert.equal((await fetchUser(box)).balance, money(42_000));
});
