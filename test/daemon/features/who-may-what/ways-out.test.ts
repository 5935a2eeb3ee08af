// Tests that orders, copiers and a terminal's other printers are not offered where they would be refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OrderId, PrinterName } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import type { CopierTerms } from "#domain/printers/copier.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { findCopyObstacle } from "#features/copiers/allowed-functions.ts";
import { createTerminalService } from "#features/terminals/terminal-backend.ts";
import { tellOfConfirmedJob } from "#printing/jobs/refused-release.ts";
import { quotePrices } from "#terminals/effect-runner.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { setQuota } from "#test/daemon/state/limits/counted-jobs.ts";
import { toPricedTerms } from "#test/daemon/state/printers/copier-fixtures.ts";
import { operator as by } from "#test/daemon/state/school.ts";
import { terminalName } from "#test/daemon/terminals/service-entries.ts";
import { until } from "#test/runner/deadline.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

const findUser = ({ box }: ServedBox, login: string) =>
  (box.deps.accounting.query({ name: "user-by-login", login }) as User).id;

test("a print-room order shows in advance why placing or accepting it would be refused", async () => {
  await using it = await startFurnishedApi();
  const { world } = it.box;
  const [ben, user] = [await signInBrowser(it, "ben"), findUser(it, "ben")];
  const job = it.box.hold("Booklet", user).id;
  const tryOrder = async (endpoint = ben) =>
    (await requestApi(endpoint, "GET", `/api/v1/me/order-trial?job=${job}&copies=2`)).json;
  assert.equal((await tryOrder()).refusal.code, "orders-off");
  world.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  assert.deepEqual(Object.keys(await tryOrder()), ["estimate"]);
  assert.equal((await tryOrder(await signInBrowser(it, "ann"))).code, "no-such-thing");

  const order: OrderId = (await requestApi(ben, "POST", "/api/v1/me/orders", { body: { job, copies: 2 } }))
    .json.id;
  const listRefusals = async () =>
    (await requestApi(ben, "GET", "/api/v1/me/orders")).json.orders[0].refusals;
  const accept = async (price: number) =>
    (await requestApi(ben, "PUT", `/api/v1/me/orders/${order}`, { body: { price } })).json;
  world.must({ name: "quote-order", by, user, order, price: money(30_000) });
  const [lack] = await listRefusals();
  assert.deepEqual([lack.purse, lack.code], ["credit", (await accept(30_000)).code]);
  assert.match(lack.whereToPay, /credit|crédit/);
  world.must({ name: "quote-order", by, user, order, price: money(0) });
  assert.equal(await listRefusals(), undefined);
  setQuota(world, { kind: "user", name: user }, { pages: 3 });
  assert.deepEqual(
    [(await listRefusals())[0].code, (await accept(0)).code],
    ["quota-reached", "quota-reached"],
  );
});

test("a terminal sends nobody to another printer at which their quota would refuse them too", async () => {
  await using it = await startFurnishedApi();
  const user = findUser(it, "ann");
  const { id, ticket } = it.box.hold("Essay", user);
  const parts = {
    accounting: it.box.deps.accounting,
    monitor: { condition: () => ({ state: "idle", reasons: [] }) },
  };
  const service = createTerminalService(parts as unknown as Parameters<typeof createTerminalService>[0]);
  const findOther = () => service.elsewhere(id, ticket, ["annex" as PrinterName])?.printer;
  assert.equal(findOther(), "hall");
  setQuota(it.box.world, { kind: "user", name: user }, { pages: 1 });
  assert.equal(findOther(), undefined);
});

/** Prices two documents of Ann's together at a terminal beside the annex, with one offered page fewer than both have. */
function priceTwoDocuments(it: ServedBox, beyond: "credit" | "refuse") {
  const user = findUser(it, "ann");
  const { accounting } = it.box.deps;
  const jobs = ["Essay", "Poem"].map((title) => it.box.hold(title, user));
  const pages = 2 * (jobs[0]?.document?.facts?.pages.length ?? 0) - 1;
  setQuota(it.box.world, { kind: "user", name: user }, { pages }, { offered: { beyond } });
  const parts = {
    accounting,
    monitor: { condition: () => ({ state: "idle", reasons: [] }) },
    releases: { findObstacle: () => undefined },
    locks: { of: () => undefined },
    isDocumentLost: () => false,
    unreachableBox: () => undefined,
  };
  const service = createTerminalService(parts as unknown as Parameters<typeof createTerminalService>[0]);
  const priceAt = (printer: PrinterName) => {
    const asks = jobs.map(({ id, ticket }, place) => ({ job: id, printer, ticket, together: { place } }));
    const terminal = { name: terminalName("desk"), printers: [printer] };
    return finishAtOnce(quotePrices(service, { name: "price", id: 1, asks }, terminal));
  };
  return { pages, jobs, atAnnex: priceAt("annex" as PrinterName), atHall: priceAt("hall" as PrinterName) };
}

test("a terminal names the price that another printer's terminal asks for the same selection", async () => {
  await using it = await startFurnishedApi();
  const { jobs, pages, atAnnex, atHall } = priceTwoDocuments(it, "credit");
  const quotes = atHall.prices.map(({ answer }) => answer as Quote);
  assert.deepEqual(
    quotes.map(({ total, offered }) => [total > 0, offered?.left.pages]),
    [
      [false, pages],
      [true, pages],
    ],
  );
  assert.deepEqual(
    jobs.map(({ id }) => atAnnex.elsewhere?.get(id)),
    quotes.map(({ total }) => ({ printer: "hall", price: total })),
  );
});

test("a document that the rest of its selection leaves too few pages says so, and is sent nowhere else", async () => {
  await using it = await startFurnishedApi();
  const { jobs, atAnnex, atHall } = priceTwoDocuments(it, "refuse");
  assert.deepEqual([...(atAnnex.elsewhere?.keys() ?? [])], [jobs[0]?.id]);
  const counted = /^The documents that print with it are counted first\. You have \d+ pages? left/;
  assert.match(refusalSentence("en", atHall.prices[1]?.answer as Refusal, "EUR"), counted);
});

test("a job that was refused after its owner had left the terminal leaves them a message", async () => {
  await using it = await startFurnishedApi();
  const user = findUser(it, "ann");
  const { id: job } = it.box.hold("Essay", user);
  const listMessages = () => it.box.deps.accounting.query({ name: "messages", user });
  await tellOfConfirmedJob(
    it.box.deps,
    { job, by: { kind: "user", name: "ann" } },
    refuse("price-changed", { total: money(500) }),
  );
  await until("the message", () => listMessages()[0]);
  assert.partialDeepStrictEqual(listMessages(), [{ job, title: "Essay", problem: "price-changed" }]);
});

test("the user is given the reason why a copier stays locked", () => {
  const price = money(500);
  const terms: CopierTerms = {
    functions: ["copy", "scan"],
    ...toPricedTerms({ copy: price, "copy-color": price, scan: money(0), fax: price }),
  };
  const find = (change: Partial<CopierTerms>) => findCopyObstacle({ ...terms, ...change }, []);
  assert.equal(find({ credit: price, pages: 1 }), undefined);
  assert.equal(find({ functions: ["scan"] }), "right");
  assert.equal(find({ credit: money(0), pages: 0 }), "quota");
  assert.equal(find({ credit: money(499) }), "credit");
  assert.equal(
    find({ credit: money(499), purse: "department:Letters" as NonNullable<CopierTerms["purse"]> }),
    "budget",
  );
});
