// Rows of the ledger that were written wrongly: listed, reported as findings, and corrected by entries that name them.
import { type BookMistake, correctionFor, maxCorrectionsAtOnce } from "../../../domain/book-mistakes.ts";
import { defined } from "../../../domain/defined.ts";
import { money } from "../../../domain/money.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { isFault } from "../../../runtime/faults.ts";
import { formatMoney } from "../../../words/format.ts";
import type { Language } from "../../../words/say.ts";
import type { bookMistakeRoutes, MistakeView } from "../routes/book-mistakes.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { Core } from "../../../core.ts";

export const bookMistakeHandlers: Handlers<typeof bookMistakeRoutes> = {
  "GET /api/v1/ledger/mistakes": async (deps, { query: { skip, limit } }) => {
    const all = await deps.books.mistakes();
    return {
      mistakes: all.slice(skip, skip + limit).map((mistake) => mistakeView(deps, mistake)),
      total: all.length,
      correctable: all.filter(correctionFor).length,
      vat: sumVat(all),
    };
  },

  "POST /api/v1/ledger/corrections": async ({ books, accounting }, { body: { row }, by }) => {
    const chosen = (await books.mistakes()).filter((mistake) => row === undefined || mistake.row === row);
    if (row !== undefined && !books.entry(row as BookMistake["row"]))
      return refuse("no-such-thing", { kind: "receipt", name: row });
    const all = chosen.flatMap((mistake) => correctionFor(mistake) ?? []);
    let corrected = 0;
    for (let first = 0; first < all.length; first += maxCorrectionsAtOnce) {
      const outcome = await accounting.propose({
        name: "correct-books",
        by,
        corrections: all.slice(first, first + maxCorrectionsAtOnce),
      });
      if (isRefusal(outcome)) return outcome;
      corrected += outcome.corrected;
    }
    return { corrected };
  },
};

function mistakeView({ books }: Core, mistake: BookMistake): MistakeView {
  const { seq: number, vat, ...rest } = mistake;
  const login = books.entry(mistake.row)?.row.login || undefined;
  return {
    ...rest,
    number,
    ...defined({ login, vat: vat && [...vat] }),
    correctable: correctionFor(mistake) !== undefined,
  };
}

const sumVat = (mistakes: readonly BookMistake[]): number =>
  mistakes.reduce((sum, { vat = [] }) => vat.reduce((total, { amount }) => total + amount, sum), 0);

interface MistakeFinding {
  readonly level: "needs" | "advice";
  readonly code: string;
  readonly facts?: Readonly<Record<string, string | number>>;
  readonly command?: string;
}

/** The first review of a large ledger takes longer than a page should wait: it goes on, and a later request has its result. */
const patienceMs = 1_000;
const maxNamed = 5;

/** Findings about wrong VAT, and about tills whose lines keep the archive from verifying. */
export async function mistakeFindings(deps: Core, language: Language): Promise<readonly MistakeFinding[]> {
  const all = await reviewWithin(deps, patienceMs);
  if (!all) return [{ level: "advice", code: "books-in-review" }];
  const named = (names: readonly string[]): string =>
    [...names.slice(0, maxNamed), ...(names.length > maxNamed ? ["…"] : [])].join(", ");
  const taxed = all.filter(({ vat }) => vat);
  const receipts = all.flatMap(({ receipt }) => receipt ?? []);
  const rows = all.filter((mistake) => !correctionFor(mistake)).map(({ seq }) => String(seq));
  const found = [
    {
      code: "books-vat",
      facts: { n: taxed.length, amount: formatMoney(language, money(sumVat(taxed)), deps.currency) },
    },
    { code: "archive-receipts", facts: { n: receipts.length, receipts: named(receipts) } },
    { code: "archive-lines", facts: { n: rows.length, rows: named(rows) } },
  ];
  return found
    .filter(({ facts }) => facts.n > 0)
    .map((finding) => ({ ...finding, level: "needs", command: "quoin ledger mistakes" }));
}

/** undefined: the review has not ended yet. A damaged ledger is a finding of its own. */
function reviewWithin({ books, clock }: Core, ms: number): Promise<readonly BookMistake[] | undefined> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(ms, () => resolve(undefined));
    books
      .mistakes()
      .then(resolve, (error: unknown) => (isFault(error, "data-damaged") ? resolve([]) : reject(error)))
      .finally(cancel);
  });
}
