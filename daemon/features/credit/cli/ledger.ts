// Commands `ledger`. They query the running box, or read the data directory of a stopped one.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { mentionOlder } from "#cli/all-pages.ts";
import { type Context, choice, command, noun, type Output, text } from "#cli/declare.ts";
import { translateKeyword } from "#cli/keywords.ts";
import { isFault } from "#runtime/faults.ts";
import type { Language } from "#words/index.ts";
import { movementLabelOf } from "#words/money/movement-label.ts";
import { mistakeVerbs } from "./book-mistakes.ts";
import { suspenseVerbs } from "./suspense.ts";

export const ledgerCommands = noun("ledger", [
  ...mistakeVerbs,
  ...suspenseVerbs,
  command("dump", { run: dump }),
  command("verify", { run: verify }),
  command("statement <login>", {
    options: { limit: text("cli.option.limit") },
    route: "GET /api/v1/ledger/statements/{login}",
    show: ({ say, list }, { rows, next }) => [
      list(rows, "cli.no-rows", [
        ["cli.head.date", { date: "at" }],
        ["cli.head.kind", (row) => say(movementLabelOf(row))],
        ["cli.head.amount", { money: "amount" }, "right"],
        ["thing.balance", { money: "balance" }, "right"],
        ["cli.head.reason", "reason"],
      ]),
      mentionOlder(say, next),
    ],
  }),
  command("archive <year> <file>", {
    route: "GET /api/v1/ledger/archive",
    download: true,
    json: (_, { year, file }) => ({ year: Number(year), file }),
    done: "cli.archived",
  }),
  command("vat [due]", {
    options: { due: choice(["print", "payment"]), rate: text("cli.option.vat-rate") },
    async run({ client, say }, { due, rate }) {
      const { version: _seen, ...before } = await client.call("GET /api/v1/ledger/vat-rule");
      const permille = rate === undefined ? before.permille : Math.round(Number(rate.replace(",", ".")) * 10);
      const rule = due
        ? await client.call("PUT /api/v1/ledger/vat-rule", { body: { due, permille } })
        : before;
      return { value: rule, lines: say(`vat.due.${rule.due}`, { percent: rule.permille / 10 }) };
    },
  }),
]);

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
      yield* books.dumpShown();
    } finally {
      books.close();
    }
    return;
  }
  yield* live;
}

async function verify(context: Context): Promise<Output> {
  const verdict = await context.client
    .call("GET /api/v1/ledger/verification")
    .catch((error: unknown) => openStoppedBooks(context, error).then(verifyAndClose, toDamagedVerdict));
  if (verdict.ok) return { value: verdict, lines: context.say("ledger.right", { n: verdict.rows ?? 0 }) };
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
  dumpShown(): Iterable<string>;
  verify(): { readonly ok: true; readonly rows: number } | { readonly ok: false; readonly sentence: string };
  close(): void;
}

/**
 * Opens a stopped box's ledger read-only. Rethrows `error` if the box is running or remote, or has no ledger.
 */
async function openStoppedBooks(context: Context, error: unknown): Promise<StoppedBooks> {
  const file = join(context.data, "books.sqlite");
  if (!context.local || !isFault(error, "not-running") || !existsSync(file)) throw error;
  const { openBooks } = await import("#books/index.ts");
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
  const { say, money, date, language } = context;
  const moved = row.legs?.find((leg) => leg.n !== undefined)?.amount;
  const detail =
    row.kind === "job"
      ? say("cli.row-job", { n: row.impressions ?? 0, charged: money(row.charged ?? 0) })
      : row.kind === "audit"
        ? `${row.act ?? ""} ${row.subject ?? ""}`
        : row.reading
          ? `${row.reading.printer} ${row.reading.total}`
          : money(moved ?? 0);
  return [
    date(row.at),
    rowLabel(language, row.kind).padEnd(kindColumnWidth),
    (row.login ?? row.named ?? row.by.name).padEnd(12),
    detail,
    [row.purse, row.reason].filter((text) => text !== undefined).join("  "),
  ]
    .join("  ")
    .trimEnd();
}

/** Names the kind of a ledger row; an unknown keyword is shown as it is. */
const rowLabel = (language: Language, kind: string): string =>
  translateKeyword(language, kind === "job" ? "thing.job" : `money.${kind}`, kind);
