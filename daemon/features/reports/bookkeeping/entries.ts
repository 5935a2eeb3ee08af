// Serves the accounting entries of a closed month: their totals, and their files.
import { Readable } from "node:stream";
import type { Core } from "#core.ts";
import { accountRoles, type BookkeepingSettings } from "#domain/money/bookkeeping.ts";
import type { JournalMonth, JournalYear } from "#domain/money/journal-entries.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import type { FileAnswer } from "#http/handler.ts";
import { inTurns, mapInTurns } from "#runtime/event-loop.ts";
import type { EntriesFileChoice, EntriesSummary } from "../routes/bookkeeping.ts";
import { csvFormat, type EntryFormat, fecFormat, isFecAccount } from "./file-formats.ts";
import { type FileLine, toFileLine } from "./file-line.ts";

interface FoundYear extends JournalYear {
  readonly last: JournalMonth;
  readonly current: BookkeepingSettings;
}

async function findYear({ accounting, books }: Core, month: string): Promise<FoundYear | Refusal> {
  const current = accounting.query({ name: "bookkeeping" });
  if (!current) return refuse("accounts-not-set");
  if (books.isDamaged) return refuse("ledger-damaged");
  const year = await books.journalYear(month);
  const last = year?.months.at(-1);
  return year && last ? { ...year, last, current } : refuse("month-not-closed", { month });
}

const hasSameAccounts = (a: BookkeepingSettings, b: BookkeepingSettings): boolean =>
  a.journalCode === b.journalCode &&
  a.siren === b.siren &&
  accountRoles.every((role) => a.accounts[role] === b.accounts[role]);

export async function summarizeEntries(core: Core, month: string): Promise<EntriesSummary | Refusal> {
  const year = await findYear(core, month);
  if (isRefusal(year)) return year;
  const lines = year.lines.filter((line) => line.month === month);
  const { credit = 0, "free-credit": freeCredit = 0, debts = 0 } = year.balances;
  return {
    entries: new Set(lines.map(({ number }) => number)).size,
    total: sumBy(lines, ({ amount }) => Math.max(0, amount)),
    credit,
    freeCredit,
    debts: 0 - debts,
    unknownAccounts: [...new Set(lines.flatMap(({ role, detail }) => (role === "unknown" ? [detail] : [])))],
    hasNewerAccounts: !year.months.every(({ settings }) => hasSameAccounts(settings, year.current)),
  };
}

export async function exportEntries(
  core: Core,
  month: string,
  choice: EntriesFileChoice,
): Promise<FileAnswer | Refusal> {
  const year = await findYear(core, month);
  if (isRefusal(year)) return year;
  const { journalCode, siren, accounts } = year.current;
  const withChosenAccounts = (closed: JournalMonth): JournalMonth =>
    choice.accounts === "current"
      ? { ...closed, settings: { ...closed.settings, journalCode, siren, accounts } }
      : closed;
  const months = (choice.span === "year" ? year.months : [year.last]).map(withChosenAccounts);
  let lines: FileLine[] = [];
  for (const closed of months) {
    const ofMonth = year.lines.filter((line) => line.month === closed.month);
    lines = lines.concat(await mapInTurns(ofMonth, (line) => toFileLine(line, closed)));
  }
  const unfit = choice.as === "fec" && lines.find(({ account }) => !isFecAccount(account));
  if (unfit) return refuse("not-a-fec-account", { name: unfit.account });
  const last = withChosenAccounts(year.last);
  const format =
    choice.as === "fec"
      ? fecFormat(last, choice.span === "year")
      : csvFormat(last, months[0]?.month ?? month);
  return {
    name: format.name,
    type: format.type,
    body: Readable.from(render(format, lines), { objectMode: false }),
  };
}

async function* render(format: EntryFormat, lines: readonly FileLine[]): AsyncGenerator<Uint8Array> {
  yield format.header;
  for await (const line of inTurns(lines)) yield format.write(line);
}
