// Replays a scripted terminal session (visits/*.txt): its inputs, and the resulting screens as text and as a
// two-line display. `node test/daemon/terminals/play.ts FILE…` rewrites the screens in the files; review them
// before committing.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, QueueName } from "#domain/ids.ts";
import type { IdentityStrength } from "#domain/jobs/job.ts";
import type { ReleaseMode } from "#domain/people/user.ts";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import type { RefusalCode } from "#domain/refusal.ts";
import { createTerminal, type TerminalHandle, toTerminalKey } from "#terminals/terminal.ts";
import { padColumns } from "#terminals/text/cell-text.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import type { Viewer } from "#terminals/viewer.ts";
import { parseMoney } from "#test/daemon/domain/money/parse-money.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import type { Language } from "#words/index.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

type Facts = Readonly<Record<string, string>>;

/**
 * Runs the script in `text` and returns its transcript: the script's lines, each action followed by the
 * screen.
 */
export async function playScript(text: string): Promise<string> {
  const stage = new ScriptPlayer();
  const lines: string[] = [];
  for (const line of text.split("\n").filter((each) => /^[#=>]/.test(each))) {
    lines.push(line);
    if (line.startsWith("=")) stage.set(line.slice(1).trim());
    if (line.startsWith(">")) lines.push(...(await stage.act(line.slice(1).trim())), "");
  }
  stage.close();
  return `${lines.join("\n").trimEnd()}\n`;
}

class ScriptPlayer {
  readonly clock = new ManualClock();
  readonly service = new MemoryService();
  readonly #titles = new Map<string, string>();
  #reader: Viewer = {
    language: "fr",
    currency: "EUR",
    zone: "Europe/Paris",
    printerName: (printer) => this.#titles.get(printer) ?? printer,
  };
  #printers: PrinterName[] = [];
  #terminal: TerminalHandle | undefined;

  set(line: string): void {
    const { noun, name, facts } = parseLine(line);
    if (noun === "language") this.#reader = { ...this.#reader, language: name as Language };
    else if (noun === "printer") {
      this.service.price(name, parseAmount(facts["mono"]), parseAmount(facts["color"]));
      if (facts["title"]) this.#titles.set(name, facts["title"]);
      if (facts["staples"])
        this.service.able.set(name as PrinterName, { ...defaultCapabilities, finishings: { staple: 4 } });
      if (!this.#printers.includes(name as PrinterName)) this.#printers.push(name as PrinterName);
    } else if (noun === "queue") {
      if (facts["release"] === "automatic") this.service.automatic.push(name as QueueName);
    } else if (noun === "user") {
      const { credit, release, titles, time, ...rest } = facts;
      const money = credit === undefined ? undefined : parseMoney(credit);
      this.service.user({
        login: name,
        ...rest,
        ...defined({ credit: money }),
        ...(release ? { release: release as ReleaseMode } : {}),
        titlesHidden: titles === "hidden",
        moreTime: time === "more",
      });
    } else if (noun === "job") {
      const { pages = "", title = "", strength, only, password, pin } = facts;
      this.service.job({
        owner: name,
        title,
        pages,
        ...(strength ? { strength: strength as IdentityStrength } : {}),
        ...(only ? { only: only.split(",") } : {}),
        ...defined({ password, pin }),
      });
    } else if (noun === "credit")
      this.service.topUp(name, parseMoney(facts["add"] ?? "") ?? assert.fail(line));
    else assert.fail(`no such thing to set: ${line}`);
  }

  async act(line: string): Promise<string[]> {
    const terminal = (this.#terminal ??= createTerminal({
      cutOff: neverCutOff,
      terminal: { name: terminalName("hall"), printers: this.#printers },
      service: this.service,
      clock: this.clock,
      log: { warn: () => undefined, error: () => undefined },
    }));
    const { noun, name, facts } = parseLine(line);
    if (noun === "card") await terminal.card(name);
    else if (noun === "keys")
      for (const key of name) await terminal.key(toTerminalKey(key) ?? assert.fail(key));
    else if (noun === "type") await terminal.secret(name);
    else if (noun === "wait") this.clock.advance(Number(name) * 1000);
    else if (noun === "look") assert.equal(name, "");
    else if (noun === "printer") this.#printer(name, facts);
    else if (noun === "price")
      this.service.price(
        name,
        parseAmount(facts["mono"]),
        parseAmount(facts["color"]),
        facts["told"] !== "no",
      );
    else if (noun === "inspected")
      this.service.inspected(
        [...this.service.held.values()].find(({ title }) => title === name)?.id ?? assert.fail(name),
        facts["pages"] ?? "",
      );
    else if (noun === "refuse") this.service.refuseNext.push({ refused: name as RefusalCode });
    else this.set(line);
    // Advance the clock a little, because changes are announced after a short delay and answers arrive on
    // later turns of the event loop.
    if (noun !== "wait") this.clock.advance(100);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
    return renderScreen(terminal, this.#reader);
  }

  #printer(what: string, facts: Facts): void {
    const now = this.service.printing[0] ?? assert.fail("nothing is printing");
    const out = facts["out"] === undefined ? {} : { impressions: Number(facts["out"]) };
    if (what === "prints") now.reportProgress({ state: "printing", ...out });
    else if (what === "waits") now.reportProgress({ state: "waiting" });
    else if (what === "stops")
      now.reportProgress({
        state: "stopped",
        ...out,
        reasons: [facts["reason"] ?? "none"],
        ...(facts["may"] === "stop" ? { mayStop: true } : {}),
      });
    else if (what === "ends") now.end(Number(facts["out"] ?? now.quote.impressions), facts["review"]);
    else assert.fail(`a printer does not: ${what}`);
  }

  close(): void {
    this.#terminal?.close();
  }
}

const parseAmount = (fact: string | undefined): number =>
  fact === undefined ? 0 : (parseMoney(fact) ?? assert.fail(fact));

function renderScreen(terminal: TerminalHandle, reader: Viewer): string[] {
  const screen = terminal.screen();
  const pad = drawTwoLinePages(screen, reader).map(([first, second]) =>
    `   ${first.padEnd(padColumns)} ║ ${second}`.trimEnd(),
  );
  return [...drawTextScreen(screen, reader).map((line) => ` │ ${line}`.trimEnd()), ...pad];
}

/** Parses a line of the form `noun name fact=value fact="two words"`. */
function parseLine(line: string): { readonly noun: string; readonly name: string; readonly facts: Facts } {
  const words = [...line.matchAll(/(?:(\w+)=)?(?:"([^"]*)"|(\S+))/g)].map((match) => ({
    fact: match[1],
    value: match[2] ?? match[3] ?? "",
  }));
  const plain = words.filter(({ fact }) => fact === undefined).map(({ value }) => value);
  return {
    noun: plain[0] ?? "",
    name: plain[1] ?? "",
    facts: Object.fromEntries(
      words.flatMap(({ fact, value }) => (fact === undefined ? [] : [[fact, value]])),
    ),
  };
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) {
  for (const file of process.argv.slice(2)) writeFileSync(file, await playScript(readFileSync(file, "utf8")));
}
