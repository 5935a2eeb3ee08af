// Tests that a terminal marks a document that was sent twice or under a typed name, and prints it only if the user
// selects it explicitly.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { ReleaseMode } from "#domain/people/user.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import type { Language } from "#words/index.ts";
import { MemoryService } from "./memory-service.ts";
import { type NewJob, terminalName } from "./service-entries.ts";

async function startSession(release: ReleaseMode, mark: Partial<NewJob> = { sentTwice: true }) {
  const service = new MemoryService();
  const clock = new ManualClock();
  const log = { warn: () => undefined, error: () => undefined };
  service.price("hall", 500, 500);
  service.user({ login: "hugo", card: "H1", release });
  const first = service.job({ owner: "hugo", title: "essay", pages: "a" });
  const again = service.job({ owner: "hugo", title: "essay", pages: "a", ...mark });
  const printers = ["hall" as PrinterName];
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers },
    service,
    cutOff: neverCutOff,
    clock,
    log,
  });
  await terminal.card("H1");
  const settle = async (): Promise<void> => {
    clock.advance(200);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  };
  const press = async (keys: string): Promise<void> => {
    for (const key of keys) await terminal.key(toTerminalKey(key) ?? assert.fail(key));
    await settle();
  };
  const text = (language: Language): string => {
    const reader = { language, currency: "EUR" };
    const pad = drawTwoLinePages(terminal.screen(), reader).flat();
    return [...drawTextScreen(terminal.screen(), reader), "|", ...pad].join(" ").replaceAll(/\s+/g, " ");
  };
  return {
    service,
    terminal,
    press,
    text,
    settle,
    first,
    again,
    asked: () => service.asked.map(({ job }) => job),
  };
}

test('"print all" skips a job marked as a duplicate, which can still be selected by its key', async () => {
  const { terminal, press, text, first, again, asked, service, settle } = await startSession("manual");
  assert.match(text("en"), /sent twice · €0\.05 .*\| .*essay sent twice/);
  assert.match(text("fr"), /envoyé deux fois · 0,05 € .*\| .*essay envoyé deux fois/);
  const chosen = () => {
    const screen = terminal.screen();
    assert.ok(screen.state === "list");
    return screen.rows.filter((row) => row.chosen).map(({ job }) => job);
  };
  await press("0");
  assert.deepEqual(chosen(), [first.id]);
  await press("0");
  assert.deepEqual(chosen(), []);
  await press("##");
  assert.deepEqual(asked(), [first.id], "printing without choosing is “all”, too");
  service.printing[0]?.end(1);
  await settle();
  await press("##");
  assert.match(text("en"), /You just sent the same document\. Print this one only/);
  assert.deepEqual(asked(), [first.id], "the last one is looked at first");
  await press("#");
  assert.deepEqual(asked(), [first.id, again.id]);
});

test("a job that bears only a typed name is marked on the two lines, and 0 leaves it out", async () => {
  const typed = { strength: "named", steps: ["typed-user"] } as const;
  const { press, text, first, asked } = await startSession("manual", typed);
  assert.match(text("en"), /unverified sender · €0\.05 .*\| .*essay Is it yours\?/);
  await press("0##");
  assert.deepEqual(asked(), [first.id]);
});

test("when a user sent the same document twice, automatic printing on a card tap prints only the first job", async () => {
  const { service, terminal, settle, first, asked } = await startSession("automatic");
  await settle();
  assert.deepEqual(asked(), [first.id]);
  service.printing[0]?.end(1);
  await settle();
  assert.equal(terminal.screen().state, "result");
  assert.deepEqual(asked(), [first.id]);
});
