// Tests a terminal whose printer does not take a print, because it was just switched off or is waking up.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Progress } from "#printing/printers/drivers/driver-interface.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import type { Input } from "#terminals/states-and-timeouts.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { press, startSessionWithCard } from "./terminal-simulation.ts";

const silence: Progress = { state: "waiting", reasons: ["printer-unreachable"] };
const back: Input = { name: "key", key: "back" };
const viewer = { language: "en", currency: "EUR" } as const;

function startPrint(progress: Progress) {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const id = life.lastId;
  const report = (next: Progress) => life.receive({ name: "progress", id, progress: next });
  report(progress);
  const screen = () => buildScreen(life.session, life.now);
  return {
    life,
    report,
    isStoppedBy: (input: Input) => life.receive(input).some(({ name }) => name === "stop"),
    text: () => drawTextScreen(screen(), viewer).join(" "),
    twoLines: () => drawTwoLinePages(screen(), viewer).flat().join(" "),
  };
}

test("leaving a printer that does not take the print stops the print", () => {
  const ways: Input[] = [
    back,
    { name: "touch", touch: { on: "leave" } },
    { name: "card", number: "card-robot" },
  ];
  for (const reason of ["printer-unreachable", "media-empty-error", "printer-not-accepting"])
    for (const way of ways)
      assert.ok(
        startPrint({ state: "waiting", reasons: [reason] }).isStoppedBy(way),
        `${reason}, ${way.name}`,
      );
});

test("the screen says what leaving does, and does not call a waking printer stopped", () => {
  const { text, twoLines } = startPrint(silence);
  assert.match(text(), /Waiting for the printer: it does not answer\..*\* leave and stop/);
  assert.match(twoLines(), /Not printing yet \*leave and stop/);
  assert.doesNotMatch(text() + twoLines(), /stopped/);
});

test("a print that the printer has not taken can be stopped at once, without signing out", () => {
  const { life, isStoppedBy } = startPrint(silence);
  assert.ok(isStoppedBy({ name: "key", key: "2" }));
  assert.equal(life.session.state.name, "releasing");
});

test("somebody who waits for a sleeping printer without touching anything gets their pages", () => {
  const { life, report } = startPrint(silence);
  for (let seconds = 0; seconds < 85; seconds += 5) {
    life.wait(5_000);
    report(silence);
  }
  report({ state: "printing" });
  assert.deepEqual(
    life.session.background.map(({ current, left }) => [current?.stopping, left.length]),
    [[undefined, 1]],
  );
});

test("behind somebody else's jam, the screen shows neither name nor title, and leaving stops the print", () => {
  const { life, text, isStoppedBy } = startPrint({ state: "waiting", reasons: ["media-jam"], ahead: 1 });
  assert.partialDeepStrictEqual(buildScreen(life.session, life.now), { title: "•••", person: "" });
  assert.match(text(), /It will finish the previous document first\..*\* leave and stop/);
  assert.ok(isStoppedBy(back));
});

const behindJam: Progress = { state: "waiting", reasons: ["media-jam"], ahead: 1 };

test("somebody who walks away from another's jam is signed out as usual, which stops their print", () => {
  for (const trouble of [behindJam, { state: "waiting", reasons: ["media-empty-error"] } as const]) {
    const { life, report } = startPrint(trouble);
    for (let seconds = 0; seconds < 45; seconds += 5) {
      life.wait(5_000);
      report(trouble);
    }
    const { state, background } = life.session;
    assert.deepEqual(
      [state.name, background.map(({ current, left }) => [current?.stopping, left.length])],
      ["idle", [[true, 0]]],
    );
  }
});

test("a print whose owner has gone is stopped when the print before it jams, and they are told", () => {
  const { life } = startPrint({ state: "waiting", ahead: 1 });
  life.rest();
  const id = life.session.background[0]?.current?.id ?? assert.fail();
  const effects = life.receive({ name: "progress", id, progress: behindJam });
  assert.deepEqual(
    effects.map(({ name }) => name),
    ["tell", "stop"],
  );
});

test("leaving does not stop a print that waits behind one that is printing, or for a busy printer", () => {
  const waits: Progress[] = [
    { state: "waiting", ahead: 1 },
    { state: "waiting", reasons: ["printer-busy"] },
    { state: "waiting" },
  ];
  for (const progress of waits) assert.ok(!startPrint(progress).isStoppedBy(back));
});

test("the idle screen does not say that a printer which does not answer is still printing", () => {
  for (const progress of [silence, { ...silence, ahead: 1 }]) {
    const { life, report, text } = startPrint({ state: "sending" });
    life.receive(back);
    assert.match(text(), /still printing/);
    report(progress);
    assert.doesNotMatch(text(), /still printing/);
  }
});
