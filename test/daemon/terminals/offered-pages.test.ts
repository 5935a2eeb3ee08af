// Tests what text screens and two-line displays say of offered pages, and that a cut-off box asks before it
// charges for more.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { Offer } from "#domain/limits/offer.ts";
import { finishAtOnce, mapInSteps } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { offerSentences } from "#words/money/offered-pages.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

const french = { language: "fr", currency: "EUR" } as const;
const blackPages = (pages: number): Offer["use"] => ({ pages, sheets: pages, color: 0, amount: 500 * pages });
const inOneLine = (lines: readonly string[]): string => lines.join(" ").replaceAll(/\s+/g, " ");

/** Signs Hugo in by card. Each of his held documents has three black pages at 0.05. */
async function startSession(
  offer: Offer,
  release: "manual" | "automatic" = "manual",
  titles = ["exposé"],
  service = new MemoryService(),
) {
  const clock = new ManualClock();
  service.price("hall", 500, 2_000);
  service.offer = offer;
  service.user({ login: "hugo", card: "H1", release, credit: money(50_000) });
  for (const title of titles) service.job({ owner: "hugo", title, pages: "aaa", strength: "proven" });
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service,
    cutOff: neverCutOff,
    clock,
    log: { warn: () => undefined, error: () => undefined },
  });
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 8; turn++) await new Promise((resolve) => setImmediate(resolve));
    clock.advance(2_000);
  };
  const keys = async (typed: string): Promise<void> => {
    for (const name of typed) {
      await terminal.key(toTerminalKey(name) ?? assert.fail(name));
      await settle();
    }
  };
  await terminal.card("H1");
  await settle();
  return {
    service,
    keys,
    text: () => inOneLine(drawTextScreen(terminal.screen(), french)),
    pad: () => inOneLine(drawTwoLinePages(terminal.screen(), french).flat()),
  };
}

test("a free job shows the remaining free pages in place of its price", async () => {
  const { service, keys, text, pad } = await startSession({ use: blackPages(3), left: { pages: 62 } });
  assert.match(text(), /exposé .* Offert Offert · il vous reste 62 pages/);
  await keys("#");
  assert.match(text(), /Offert · il vous reste 62 pages/);
  assert.match(pad(), /Offert · il vous reste 62 pages Offert/);
  await keys("#");
  assert.equal(service.printing[0]?.quote.total, 0);
});

test("automatic release names the job that stays held because of a quota", async () => {
  const service = new MemoryService();
  const quoteAll = service.quoteAll.bind(service);
  const answer = refuse("quota-reached", {
    owner: "user",
    unit: "pages",
    span: "month",
    pages: 2,
    missing: 1,
  });
  service.quoteAll = (queries) =>
    mapInSteps(finishAtOnce(quoteAll(queries)).entries(), ([n, each]) =>
      queries[n] && service.held.get(queries[n].job)?.title === "roman" ? { answer } : each,
    );
  const { keys, text } = await startSession(
    { use: blackPages(0), left: {} },
    "automatic",
    ["exposé", "roman"],
    service,
  );
  assert.equal(service.asked.length, 1);
  service.printing[0]?.end(3);
  await keys("");
  await new Promise((resolve) => setImmediate(resolve));
  assert.match(text(), /roman.*Il vous reste 2 pages/);
});

test("a partly free job shows its free pages and the amount to pay", async () => {
  const { keys, text, pad } = await startSession({
    use: blackPages(2),
    left: { pages: 2 },
    beyond: "credit",
  });
  await keys("#");
  for (const shown of [text(), pad()]) assert.match(shown, /2 pages offertes · 0,05 € à payer/);
});

test("one sentence says what is offered of all the selected jobs, and what is to pay for them", async () => {
  const offer = { use: blackPages(2), left: { pages: 4 }, beyond: "credit" } as const;
  const { keys, text, pad } = await startSession(offer, "manual", ["a", "b"]);
  await keys("0#");
  for (const shown of [text(), pad()])
    assert.deepEqual(shown.match(/\d pages offertes · \S+ € à payer/g), [
      "4 pages offertes · 0,10 € à payer",
    ]);
});

test("jobs that each fit the remaining free pages, but not together, are not shown as all free", async () => {
  const { keys, text } = await startSession({ use: blackPages(3), left: { pages: 4 } }, "manual", ["a", "b"]);
  await keys("0#");
  assert.match(text(), /Ensemble, ces documents dépassent vos pages offertes/);
});

const shortByCut = { use: blackPages(1), left: { pages: 1 }, beyond: "credit", cutOff: true } as const;

test("a cut-off box says why it charges beside the price, and prints at that price without a second question", async () => {
  const { service, keys, text, pad } = await startSession(shortByCut);
  await keys("#");
  assert.equal(service.printing.length, 0);
  for (const shown of [text(), pad()]) assert.match(shown, /pages offertes.*0,10 €/);
  await keys("#");
  assert.equal(service.printing[0]?.request.shown, 1_000);
});

test("a cut-off box explains why it would charge and waits for confirmation, if a card alone prints", async () => {
  const { service, keys, text, pad } = await startSession(shortByCut, "automatic");
  assert.equal(service.printing.length, 0);
  for (const shown of [text(), pad()]) assert.match(shown, /réseau est coupée.*coûte 0,10 €/);
  await keys("#");
  assert.equal(service.printing[0]?.request.shown, 1_000);
});

test("a cut-off box promises no amount that offered pages may use up", async () => {
  for (const isShared of [false, true]) {
    const service = new MemoryService();
    const { userCredit } = service;
    service.userCredit = (user) => ({
      ...(userCredit.call(service, user) ?? assert.fail()),
      usable: { amount: money(20_000), reason: "cut-off" },
      ...(isShared ? { isSharedWithOffer: true } : {}),
    });
    const { text, pad } = await startSession(shortByCut, "manual", ["exposé"], service);
    for (const shown of [text(), pad()]) assert.equal(/2,00 € à dépenser/.test(shown), !isShared, shown);
  }
});

test("the remaining quota is shown in its own unit, in both languages", () => {
  const colored = { ...blackPages(1), color: 1 };
  for (const [offer, fr, en] of [
    [
      { use: colored, left: { pages: 62, color: 12 } },
      "62 pages, dont 12 en couleur",
      "62 pages, 12 of them in colour",
    ],
    [{ use: colored, left: { color: 20 } }, "20 pages couleur", "20 colour pages"],
    [{ use: colored, left: { sheets: 1 } }, "1 feuille", "1 sheet"],
    [{ use: colored, left: { amount: 32_000 } }, "3,20 €", "€3.20"],
  ] as const) {
    assert.equal(inOneLine(offerSentences(french, { price: 0, offer })), `Offert · il vous reste ${fr}`);
    assert.equal(
      inOneLine(offerSentences({ ...french, language: "en" }, { price: 0, offer })),
      `Free · you still have ${en}`,
    );
  }
  assert.deepEqual(
    offerSentences(french, { price: 500, offer: { use: blackPages(0), left: { color: 20 } } }),
    [],
  );
});
