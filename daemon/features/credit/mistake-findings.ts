// Reports wrong rows of the ledger as findings of the doctor.
import { type BookMistake, correctionFor } from "../../domain/book-mistakes.ts";
import { money } from "../../domain/money.ts";
import { isFault } from "../../runtime/faults.ts";
import { formatMoney } from "../../words/format.ts";
import type { Language } from "../../words/say.ts";
import type { Core } from "../../core.ts";
import { sumVat } from "./book-mistakes.ts";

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
