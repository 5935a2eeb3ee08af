// Tests the terminal without scripts on a real session, with a clock that the test moves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { type PanelQuery, panelQuery } from "#features/terminals/panel/address.ts";
import { Panel, type ShownPage } from "#features/terminals/panel/panel.ts";
import { listKeys } from "#terminals/panel/page.ts";
import { countdownMs, entryMs, inactivityMs, readingMs } from "#terminals/states-and-timeouts.ts";
import { createTerminal } from "#terminals/terminal.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { screens } from "#test/daemon/terminals/every-screen.ts";
import { MemoryService } from "#test/daemon/terminals/memory-service.ts";
import { buildPanelViewer, drawPanelHtml } from "#test/daemon/terminals/panel-viewer.ts";
import { terminalName } from "#test/daemon/terminals/service-entries.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { allLanguages } from "#words/index.ts";

/** Amélie has 0.50, and a page costs 0.05. `documents` gives each of her documents' number of pages. */
function startPanel(documents: readonly number[]) {
  const service = new MemoryService();
  const clock = new ManualClock();
  service.price("hall", 500, 2_000);
  service.user({ login: "amelie", name: "Amélie", code: "111111", credit: money(5_000) });
  service.user({ login: "karim", name: "Karim", card: "K1" });
  service.user({ login: "lea", name: "Léa", code: "222222", pin: "1234" });
  const jobs = documents.map(
    (pages, i) => service.job({ owner: "amelie", title: `Essay ${i}`, pages: "a".repeat(pages) }).id,
  );
  const terminal = createTerminal({
    cutOff: neverCutOff,
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service,
    clock,
    log: { warn: (event) => assert.fail(event), error: (event) => assert.fail(event) },
  });
  const panel = new Panel(terminal, "id");
  let query: PanelQuery = {};
  let forms = 0;
  const viewer = () => ({ ...buildPanelViewer("en"), view: query.view, page: query.page });
  function show(): ShownPage {
    const shown = panel.show(query, viewer());
    if (typeof shown !== "string") return shown;
    query = panelQuery.parse(Object.fromEntries(new URLSearchParams(shown.split("?")[1])));
    return show();
  }
  async function press(label: string, typed = "", { page, nameOf } = show()) {
    const key =
      listKeys(page).find((each) => each.label.startsWith(label)) ?? assert.fail(JSON.stringify(page));
    query = await panel.submit(
      query,
      { token: String(forms++), names: [nameOf(key)], typed, login: "" },
      viewer(),
    );
    return show().page;
  }
  return {
    service,
    clock,
    terminal,
    jobs,
    show,
    press,
    listReleased: () => service.asked.map(({ job }) => job),
  };
}

test("every screen has a page in every language, on which names and titles stay text", () => {
  for (const sample of screens) {
    const screen = JSON.parse(JSON.stringify(sample), (name, value) =>
      ["title", "person", "text"].includes(name) ? '"><script>' : value,
    );
    for (const language of allLanguages) {
      const body = drawPanelHtml(screen, language).replace(/.*<body>/s, "");
      assert.match(body, /<h1|class="document"/);
      assert.doesNotMatch(body, /<script|undefined|false|\{\w+\}/);
    }
  }
});

test("a list that reloads ends as early as one that does not, and leads to the page for the code", async () => {
  const { clock, show, press } = startPanel([1]);
  await press("Confirm", "111 111");
  for (let ms = 0; ms < inactivityMs + countdownMs; ms += 1_000) {
    assert.equal(show().page.title, "Amélie");
    clock.advance(1_000);
  }
  assert.deepEqual([show().page.heading, show().reload], ["Type your code", undefined]);
});

test("a code works on a page from before other sessions, and its PIN's page reloads only after its timeout", async () => {
  const { terminal, show, press } = startPanel([]);
  const old = show();
  await terminal.card("K1");
  await terminal.key("back");
  await terminal.key("7");
  assert.equal((await press("Confirm", "222222", old)).heading, "Your PIN");
  assert.equal(show().reload?.seconds, entryMs / 1_000 + 1);
  assert.equal((await press("Confirm", "1234")).title, "Léa");
});

test("a key on the list's second page prints only its document, also after the countdown has begun", async () => {
  const { clock, terminal, jobs, show, press, listReleased } = startPanel([1, 2, 2, 2, 2]);
  await press("Confirm", "111111");
  await terminal.key("1");
  await press("More");
  const second = show();
  clock.advance(inactivityMs);
  assert.equal(show().page.heading, "Still there?");
  await press("Print", "", second);
  assert.deepEqual(listReleased(), [jobs[0]]);
});

test("if the credit covers only some documents, one more page says so before any prints", async () => {
  const { jobs, press, listReleased } = startPanel([6, 7]);
  await press("Confirm", "111111");
  assert.match(String((await press("Print all · €0.65")).sentences), /covers 1 of 2/);
  assert.equal((await press("My list")).documents?.length, 2);
  await press("Print all");
  assert.deepEqual(listReleased(), []);
  await press("Print · €0.30");
  assert.deepEqual(listReleased(), [jobs[0]]);
});

test("a page of one question does not answer the next, even about a document of the same title", async () => {
  const { service, clock, show, press, listReleased } = startPanel([]);
  service.codes = ["Chess", "Choir"];
  for (const pages of ["a", "aa"]) service.job({ owner: "amelie", title: "Essay", pages });
  const release = service.release.bind(service);
  service.release = async (request) =>
    "jobAnswer" in request ? release(request) : refuse("activity-needed");
  await press("Confirm", "111111");
  assert.match((await press("Print all")).heading ?? "", /What is “Essay” for/);
  const first = show();
  for (const _ of ["pressed", "sent again"]) {
    clock.advance(readingMs);
    await press("Choir", "", first);
  }
  assert.equal(listReleased().length, 1);
  assert.partialDeepStrictEqual(show().page.right, { label: "Same for the rest: Choir" });
});

test("a document's password can be typed until the session ends", async () => {
  const { service, clock, show, press } = startPanel([]);
  service.job({ owner: "amelie", title: "Payslip", pages: "a", password: "sesame" });
  await press("Confirm", "111111");
  const { choices } = await press("Continue");
  await press(choices?.[0]?.label ?? assert.fail());
  const asking = show();
  clock.advance(((asking.reload?.seconds ?? 0) - 2) * 1_000);
  assert.equal(show().page.heading, "Still there?");
  assert.equal((await press("Confirm", "sesame", asking)).documents?.[0]?.price, "€0.05");
});

test("a card that comes between the steps of a key stops them, and its session is not shown", async () => {
  const { service, terminal, press, listReleased } = startPanel([1, 2]);
  service.job({ owner: "karim", title: "Same price", pages: "aaa" });
  await press("Confirm", "111111");
  const unfollow = terminal.follow(() => {
    unfollow();
    void terminal.card("K1");
  });
  assert.equal((await press("Print all")).heading, "This page has expired");
  assert.deepEqual([terminal.screen().state, listReleased()], ["list", []]);
});

test("a person with two payers chooses one for copies, and one on a further page before a print", async () => {
  const { service, jobs, press, listReleased } = startPanel([1]);
  const chosen: string[] = [];
  Object.assign(service, {
    payers: () => ({ choices: [{ purse: "credit" }, { purse: "department:Arts" }], copies: "credit" }),
    choosePayer: async (_jobs, purse) => void chosen.push(`print ${purse}`),
    hasCopier: () => true,
    openCopier: () => ({
      payBy: (purse) => void chosen.push(`copies ${purse}`),
      copyFor: () => undefined,
      confirm: () => undefined,
      end: () => undefined,
    }),
  } satisfies Partial<TerminalService>);
  await press("Confirm", "111111");
  for (const label of ["Photocopy", "Who pays", "Arts", "My list", "Print", "Who pays", "Arts"])
    await press(label);
  assert.deepEqual([chosen, listReleased()], [["copies department:Arts", "print department:Arts"], []]);
  await press("Print");
  assert.deepEqual(listReleased(), jobs);
});
