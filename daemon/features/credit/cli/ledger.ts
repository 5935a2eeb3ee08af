// Commands `ledger`. They query the running box, or read the data directory of a stopped one.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { mentionOlder } from "../../../cli/all-pages.ts";
import type { Cli, Context, Output, RunCommand } from "../../../cli/context.ts";
import { translateKeyword } from "../../../cli/keywords.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { isFault } from "../../../runtime/faults.ts";
import { movementLabelOf } from "../../../words/movement-label.ts";
import { type Language, say } from "../../../words/index.ts";
import type { StatementRow } from "../routes/ledger.ts";
import { mistakeCommands } from "./book-mistakes.ts";

export const ledgerCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("ledger", say(language, "cli.help.ledger"), (ledger) =>
    mistakeCommands(ledger, run, language)
      .command(
        "dump",
        say(language, "cli.help.ledger.dump"),
        (y) => y,
        run((context) => dump(context)),
      )
      .command(
        "verify",
        say(language, "cli.help.ledger.verify"),
        (y) => y,
        run((context) => verify(context)),
      )
      .command(
        "statement <login>",
        say(language, "cli.help.ledger.statement"),
        (y) =>
          y.positional("login", { type: "string", demandOption: true }).option("limit", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.limit"),
          }),
        run(async (context, { login, limit }) => {
          const found = await context.client.call("GET /api/v1/ledger/statements/{login}", {
            params: { login },
            query: limit === undefined ? {} : { limit },
          });
          return {
            value: found,
            lines: [...formatStatement(context, found.rows), ...mentionOlder(context.language, found)],
          };
        }),
      )
      .command(
        "archive <year> <file>",
        say(language, "cli.help.ledger.archive"),
        (y) =>
          y
            .positional("year", { type: "string", demandOption: true })
            .positional("file", { type: "string", demandOption: true }),
        run(async (context, { year, file }) => {
          await context.client.save("GET /api/v1/ledger/archive", { query: { year } }, file);
          return {
            value: { year: Number(year), file },
            lines: [say(context.language, "cli.archived", { file })],
          };
        }),
      )
      .command(
        "vat [due]",
        say(language, "cli.help.ledger.vat"),
        (y) =>
          y.positional("due", { choices: ["print", "payment"] as const }).option("rate", {
            type: "string",
            requiresArg: true,
            describe: say(language, "cli.option.vat-rate"),
          }),
        run(async (context, { due, rate }) => {
          const { version: _seen, ...before } = await context.client.call("GET /api/v1/ledger/vat-rule", {});
          const permille =
            rate === undefined ? before.permille : Math.round(Number(rate.replace(",", ".")) * 10);
          const rule =
            due === undefined
              ? before
              : await context.client.call("PUT /api/v1/ledger/vat-rule", { body: { due, permille } });
          return {
            value: rule,
            lines: [say(context.language, `vat.due.${rule.due}`, { percent: rule.permille / 10 })],
          };
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

/** Prints the ledger with one row per line. It is streamed, because the ledger may be larger than memory. */
async function dump(context: Context): Promise<Output> {
  for await (const line of streamRows(context))
    await context.printSlowly(context.json ? line : formatRow(context, JSON.parse(line) as DumpedRow));
  return { value: undefined, lines: [] };
}

async function* streamRows(context: Context): AsyncGenerator<string> {
  const live = context.client.rawLines("GET /api/v1/ledger/rows", {});
  try {
    const first = await live.next();
    if (!first.done) yield first.value;
  } catch (error) {
    const books = await openStoppedBooks(context, error);
    try {
      yield* books.dump();
    } finally {
      books.close();
    }
    return;
  }
  yield* live;
}

async function verify(context: Context): Promise<Output> {
  const verdict = await context.client
    .call("GET /api/v1/ledger/verification", {})
    .catch((error: unknown) => openStoppedBooks(context, error).then(verifyAndClose, toDamagedVerdict));
  if (verdict.ok)
    return { value: verdict, lines: [say(context.language, "ledger.right", { n: verdict.rows ?? 0 })] };
  return { value: verdict, lines: [verdict.sentence ?? ""], code: 1 };
}

type Verdict = { readonly ok: boolean; readonly rows?: number; readonly sentence?: string };

function verifyAndClose(books: StoppedBooks): Verdict {
  try {
    return books.verify();
  } finally {
    books.close();
  }
}

/** Converts the error thrown when a ledger is too damaged to open into a failed verification result. */
function toDamagedVerdict(error: unknown): Verdict {
  if (isFault(error, "data-damaged")) return { ok: false, sentence: error.message };
  throw error;
}

interface StoppedBooks {
  dump(): Iterable<string>;
  verify(): { readonly ok: true; readonly rows: number } | { readonly ok: false; readonly sentence: string };
  close(): void;
}

/**
 * Opens a stopped box's ledger read-only. Rethrows `error` if the box is running or remote, or has no ledger.
 */
async function openStoppedBooks(context: Context, error: unknown): Promise<StoppedBooks> {
  const file = join(context.data, "books.sqlite");
  if (!context.local || !isFault(error, "not-running") || !existsSync(file)) throw error;
  const { openBooks } = await import("../../../books/index.ts");
  return openBooks(file, { readOnly: true });
}

interface DumpedRow {
  readonly at: number;
  readonly kind: string;
  readonly login?: string;
  readonly named?: string;
  readonly purse?: string;
  readonly reading?: { readonly printer: string; readonly total: number };
  readonly by: { readonly name: string };
  readonly legs?: readonly { readonly account: string; readonly amount: number; readonly n?: number }[];
  readonly charged?: number;
  readonly impressions?: number;
  readonly act?: string;
  readonly subject?: string;
  readonly reason?: string;
}

/**
 * Width of the longest label for a kind of ledger row. The width is fixed because the ledger dump is
 * streamed, so its columns cannot be measured first.
 */
const kindColumnWidth = 14;

function formatRow(context: Context, row: DumpedRow): string {
  const { language } = context;
  const moved = row.legs?.find((leg) => leg.n !== undefined)?.amount;
  const detail =
    row.kind === "job"
      ? say(language, "cli.row-job", { n: row.impressions ?? 0, charged: context.money(row.charged ?? 0) })
      : row.kind === "audit"
        ? `${row.act ?? ""} ${row.subject ?? ""}`
        : row.reading
          ? `${row.reading.printer} ${row.reading.total}`
          : context.money(moved ?? 0);
  return [
    context.date(row.at),
    rowLabel(language, row.kind).padEnd(kindColumnWidth),
    (row.login ?? row.named ?? row.by.name).padEnd(12),
    detail,
    [row.purse, row.reason].filter((text) => text !== undefined).join("  "),
  ]
    .join("  ")
    .trimEnd();
}

function formatStatement(context: Context, found: readonly StatementRow[]): string[] {
  const { language } = context;
  if (found.length === 0) return [say(language, "cli.no-rows")];
  const head = [
    say(language, "cli.head.date"),
    say(language, "cli.head.kind"),
    say(language, "cli.head.amount"),
    say(language, "thing.balance"),
    say(language, "cli.head.reason"),
  ];
  const rows = found.map((row) => [
    context.date(row.at),
    say(language, movementLabelOf(row)),
    context.money(row.amount),
    context.money(row.balance),
    row.reason ?? "",
  ]);
  return formatTable(head, rows, ["left", "left", "right", "right"]);
}

/** Names the kind of a ledger row; an unknown keyword is shown as it is. */
const rowLabel = (language: Language, kind: string): string =>
  translateKeyword(language, kind === "job" ? "thing.job" : `money.${kind}`, kind);
