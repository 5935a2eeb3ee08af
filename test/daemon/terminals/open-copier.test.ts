// Tests when a terminal opens its copier: somebody who came to print must never pay for the next person's copies.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { ReleaseMode } from "#domain/people/user.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import { refuse } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { UnconfirmedCopies } from "#terminals/copy-question.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { currentPage, drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { drawPanelHtml } from "./panel-viewer.ts";
import { terminalName } from "./service-entries.ts";

/** Signs Hugo in beside a copier. */
async function signIn({
  documents = 1,
  release = "manual" as ReleaseMode,
  moreTime = false,
  credit = 9_000,
  keepsCopierShut = false,
  messages = [] as readonly Message[],
} = {}) {
  const service = new MemoryService();
  const clock = new ManualClock();
  service.price("hall", 800, 800);
  service.user({ login: "hugo", name: "Hugo Petit", card: "H1", credit: money(credit), release, moreTime });
  service.user({ login: "lea", card: "L1" });
  service.messagesByUser.set("u-hugo" as UserId, messages);
  const send = (): unknown => service.job({ owner: "hugo", title: "essay", pages: "a" });
  for (let n = 0; n < documents; n++) send();
  const copier = {
    payer: undefined as string | undefined,
    report: (_totals: CopierSessionTotals): void => undefined,
    isTimedOut: undefined as boolean | undefined,
    answers: [] as (string | number)[],
    unconfirmed: undefined as UnconfirmedCopies | undefined,
    changed: (): void => undefined,
  };
  const devices: Partial<TerminalService> = {
    hasCopier: () => true,
    unconfirmedCopies: () => copier.unconfirmed,
    leaveUnconfirmed: (_terminal, answer) => void copier.answers.push(answer),
    followCopiers: (changed) => {
      copier.changed = changed;
      return () => undefined;
    },
    keepsCopierShut: () => keepsCopierShut || service.printing.length > 0,
    openCopier: (user, _terminal, report, scansOnly) => {
      Object.assign(copier, { payer: scansOnly ? undefined : user, report });
      return {
        copyFor: () => undefined,
        payBy: (purse) => void copier.answers.push(purse),
        confirm: (pages) => void copier.answers.push(pages),
        end: (isTimedOut) => void Object.assign(copier, { payer: undefined, isTimedOut }),
      };
    },
  };
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service: Object.assign(service, devices),
    cutOff: neverCutOff,
    clock,
    log: { warn: () => undefined, error: () => undefined },
  });
  const wait = async (seconds: number): Promise<void> => {
    clock.advance(seconds * 1_000);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  };
  const press = async (keys: string): Promise<void> => {
    for (const key of keys) {
      await wait(1);
      await terminal.key(toTerminalKey(key) ?? assert.fail(key));
    }
  };
  const endPrint = async (): Promise<void> => {
    await wait(0);
    (service.printing[0] ?? assert.fail("nothing is printing")).end(1);
    await wait(0);
  };
  const showCard = async (number = "H1"): Promise<void> => {
    await wait(2);
    await terminal.card(number);
  };
  const copy = (pages: number): void => copier.report({ pages, amount: money(pages * 100) });
  /** The copier comes to rest after copies that are nobody's. */
  const askAbout = (pages: number): void => {
    const payers = (["department:Latin", "department:History", "credit"] as const).map((purse, n) => ({
      purse,
      amount: money(pages * 100),
      canPay: n > 0,
    }));
    copier.unconfirmed = { user: "u-hugo" as UserId, person: "Hugo Petit", pages, payers };
    copier.changed();
  };
  await showCard();
  return { askAbout, terminal, copier, send, wait, press, endPrint, showCard, copy };
}

test("a card with nothing to print opens the copier, and each page keeps it open", async () => {
  const { copier, wait, copy } = await signIn({ documents: 0 });
  for (let pages = 1; pages <= 3; pages++) {
    copy(pages);
    await wait(80);
    assert.equal(copier.payer, "u-hugo");
  }
  copy(3);
  await wait(20);
  assert.equal(copier.payer, undefined);
});

test("the copier stays shut for somebody whose document is waiting, printing or printed", async () => {
  const { copier, press, endPrint } = await signIn();
  assert.equal(copier.payer, undefined);
  await press("##");
  assert.equal(copier.payer, undefined);
  await endPrint();
  assert.equal(copier.payer, undefined);
});

test("a print that was released elsewhere keeps the copier shut, and a document that arrives shuts it", async () => {
  assert.equal((await signIn({ documents: 0, keepsCopierShut: true })).copier.payer, undefined);
  const { copier, send, wait } = await signIn({ documents: 0 });
  send();
  await wait(1);
  assert.equal(copier.payer, undefined);
});

test("a notice in front of a shut copier shows the key that opens it", async () => {
  const { terminal, copier, press } = await signIn({
    documents: 0,
    keepsCopierShut: true,
    messages: [{ id: "debt", at: 0, event: "credit-low", notice: "info", facts: { owes: 1 } }],
  });
  const screen = terminal.screen();
  const viewer = { language: "en", currency: "EUR" } as const;
  assert.equal(screen.state, "told");
  assert.match(drawPanelHtml(screen, "en"), /Photocopy/);
  for (const lines of [drawTextScreen(screen, viewer), drawTwoLinePages(screen, viewer).flat()])
    assert.match(lines.join(" "), /9 \w*cop/i);
  assert.equal(copier.payer, undefined);
  await press("9");
  assert.equal(copier.payer, "u-hugo");
});

test("where an empty list keeps the copier shut, the card opens it when it is shown again", async () => {
  const { copier, showCard } = await signIn({ documents: 0, keepsCopierShut: true });
  await showCard();
  assert.equal(copier.payer, "u-hugo");
});

test("the session ends ten seconds after the last sheet, or thirty for who chose so, whatever strangers touch or copy", async () => {
  for (const seconds of [10, 30]) {
    const { terminal, press, endPrint, wait, copy } = await signIn({ moreTime: seconds === 30 });
    await press("##");
    await endPrint();
    assert.partialDeepStrictEqual(terminal.screen(), { state: "result", person: "Hugo Petit", seconds });
    await wait(4);
    await terminal.touch({ on: "stop" });
    copy(5);
    await wait(seconds - 5);
    assert.partialDeepStrictEqual(terminal.screen(), { state: "result", seconds: 1 });
    await wait(1);
    assert.equal(terminal.screen().state, "idle");
  }
});

test("a two-line display turns to the name and the copier's key during the countdown", async () => {
  const { terminal, press, endPrint, wait } = await signIn();
  await press("##");
  await endPrint();
  const shown = new Set<string>();
  for (let second = 0; second < 9; second++) {
    await wait(1);
    const pages = drawTwoLinePages(terminal.screen(), { language: "fr", currency: "EUR" });
    shown.add(currentPage(pages, terminal.page()).join(" | "));
  }
  assert.ok(
    shown.has("Hugo Petit | Sortie dans 6 s") && shown.has("# photocopier | *quitter"),
    [...shown].join("\n"),
  );
});

test("a touch or a key opens the copier, and the next print shuts it again", async () => {
  const { terminal, copier, press, endPrint, wait } = await signIn({ documents: 2 });
  await press("9");
  assert.equal(copier.payer, "u-hugo");
  await press("1##");
  await endPrint();
  assert.equal(copier.payer, undefined);
  await terminal.touch({ on: "photocopy" });
  await wait(80);
  assert.equal(copier.payer, "u-hugo");
  await press("##");
  await endPrint();
  await terminal.key("enter");
  assert.equal(copier.payer, undefined, "a # too many");
  await press("#");
  assert.equal(copier.payer, "u-hugo");
});

test("with only a reader, the card opens the copier when it is shown again after the print, not during it", async () => {
  const { copier, showCard, endPrint } = await signIn({ release: "automatic" });
  await showCard();
  assert.equal(copier.payer, undefined);
  await endPrint();
  await showCard();
  assert.equal(copier.payer, "u-hugo");
});

test("a card that is shown again opens the copier if it cannot print what is waiting; another card does not", async () => {
  for (const how of [{}, { release: "automatic", credit: 100 }] as const) {
    const { terminal, copier, showCard } = await signIn(how);
    await showCard();
    assert.equal(copier.payer, "u-hugo");
    await showCard("L1");
    assert.equal(terminal.signedIn(), "u-lea");
    await showCard();
    assert.equal(copier.payer, undefined);
  }
});

test("the countdown of an untouched list ignores stray touches, and * leaves", async () => {
  const { terminal, wait, press } = await signIn();
  await wait(30);
  await terminal.touch({ on: "document", job: "any" });
  await wait(2);
  assert.partialDeepStrictEqual(terminal.screen(), {
    state: "countdown",
    seconds: 8,
    under: { person: "Hugo Petit" },
  });
  await terminal.touch({ on: "stay" });
  assert.equal(terminal.screen().state, "list");
  await wait(30);
  await press("*");
  assert.equal(terminal.screen().state, "idle");
});

test("the next person's code, typed on a result or a countdown, ends the session and opens no copier in it", async () => {
  for (const isCountdown of [false, true]) {
    const { terminal, copier, press, endPrint, wait } = await signIn();
    if (isCountdown) await wait(31);
    else await press("##").then(endPrint);
    assert.equal(terminal.screen().state, isCountdown ? "countdown" : "result");
    await press("4521");
    assert.deepEqual(terminal.screen(), { state: "code", digits: 4 });
    await press("#");
    assert.deepEqual([terminal.signedIn(), copier.payer], [undefined, undefined]);
  }
});

test("a phone at the reader ends the previous person's session, unless it came with their card", async () => {
  const { terminal, wait } = await signIn();
  terminal.refuseCard(refuse("card-random-number"));
  assert.equal(terminal.screen().state, "list");
  await wait(5);
  terminal.refuseCard(refuse("card-random-number"));
  assert.deepEqual([terminal.screen().state, terminal.signedIn()], ["message", undefined]);
});

test("the copier learns whether a session ended by its goodbye or by a key", async () => {
  const [waited, left] = [await signIn(), await signIn()];
  for (const { press, endPrint } of [waited, left]) await press("##").then(endPrint);
  await waited.wait(10);
  await left.terminal.touch({ on: "leave" });
  assert.deepEqual([waited.copier.isTimedOut, left.copier.isTimedOut], [true, false]);
});

/** Sets up a terminal at which Hugo has printed, and whose copier has since counted ten copies. */
async function askAfterPrint() {
  const place = await signIn();
  await place.press("##");
  await place.endPrint();
  place.askAbout(10);
  return place;
}

test("a yes to copies after a print counts once the same card is shown, and leaves the copier open", async () => {
  const { terminal, copier, showCard } = await askAfterPrint();
  await terminal.touch({ on: "payer", purse: "department:Latin" });
  assert.equal(terminal.screen().state, "copy-question", "a budget that cannot pay");
  await terminal.touch({ on: "payer", purse: "department:History" });
  assert.partialDeepStrictEqual(terminal.screen(), { state: "idle", confirmsCopies: { pages: 10 } });
  assert.deepEqual(copier.answers, []);
  await showCard();
  assert.deepEqual([copier.answers, copier.payer], [["department:History", 10], "u-hugo"]);
  assert.partialDeepStrictEqual(terminal.screen(), { state: "list", forCopies: true });
});

test("on a keypad # steps through those who can pay for such copies, and * says no", async () => {
  const yes = await askAfterPrint();
  await yes.press("##");
  await yes.showCard();
  assert.deepEqual(yes.copier.answers, ["credit", 10]);
  const no = await askAfterPrint();
  await no.press("#**");
  assert.deepEqual(no.copier.answers, ["no"]);
});

test("such copies stay nobody's after another card, after leaving and after silence", async () => {
  const other = await askAfterPrint();
  await other.press("#");
  await other.showCard("L1");
  await other.showCard();
  const left = await askAfterPrint();
  await left.terminal.touch({ on: "leave" });
  const silent = await askAfterPrint();
  await silent.wait(29);
  assert.deepEqual(
    [silent.terminal.screen().state, silent.terminal.signedIn()],
    ["copy-question", undefined],
  );
  await silent.wait(1);
  assert.equal(silent.terminal.screen().state, "idle");
  const gone = await askAfterPrint();
  await gone.press("#");
  await gone.wait(60);
  assert.deepEqual(
    [other, gone, left, silent].map(({ copier }) => copier.answers),
    [["yes"], ["yes"], ["none"], ["none"]],
  );
});

test("a card alone confirms no copies, and a yes does not cover those that come out after it", async () => {
  const { terminal, copier, press, showCard, askAbout } = await askAfterPrint();
  await showCard();
  await press("#");
  askAbout(25);
  await showCard();
  assert.partialDeepStrictEqual(terminal.screen(), { state: "copy-question", pages: 25 });
  assert.deepEqual(copier.answers, []);
});
