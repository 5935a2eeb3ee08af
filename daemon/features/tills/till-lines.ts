// Reads one page of a till's journal from the ledger.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { RowId, TillName } from "#domain/ids.ts";
import type { Refusal } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import type { Call } from "#http/handler.ts";
import { byNameOf } from "#http/person-names.ts";
import type { routes, TillLineView } from "./routes.ts";
import { refuseUnknownTill, toTillLineViews } from "./views.ts";

type LinesQuery = Call<(typeof routes)["GET /api/v1/tills/{till}/lines"]>["query"];

export function listTillLines(
  core: Core,
  till: TillName,
  { closings, before, limit }: LinesQuery,
): { lines: TillLineView[]; next?: RowId } | Refusal {
  if (!core.accounting.query({ name: "till", till })) return refuseUnknownTill(till);
  const rows = core.books.tillRows(till, { closings, limit: limit + 1, ...defined({ before }) });
  const page = rows.slice(0, limit);
  const lines = page.flatMap((row) =>
    toTillLineViews(row).map((line) => ({ ...line, ...byNameOf(core, row.by, row.at) })),
  );
  return {
    lines: closings ? withSums(core, till, lines) : lines,
    ...(rows.length > limit ? defined({ next: page.at(-1)?.id }) : {}),
  };
}

/** Adds the takings and the cash differences of its period to each till count and closing. */
function withSums({ books }: Core, till: TillName, lines: readonly TillLineView[]): TillLineView[] {
  const differences = books.tillDifferences(till);
  const reversals = books.tillReversals(till);
  return lines.map((each) => {
    const first = each.closing?.first ?? each.counted?.first ?? each.line;
    const last = each.closing?.last ?? each.line;
    const covers = (line: number): boolean => line >= first && line <= last;
    const { taken = 0, back = 0 } = each.closing ?? each.counted ?? {};
    const booked = reversals.filter(({ line }) => covers(line));
    const undone = totalAmount(booked.filter(({ paidLine }) => covers(paidLine)));
    const takings = {
      taken: taken - totalAmount(reversals.filter(({ countsAt }) => covers(countsAt))),
      back: back - totalAmount(booked),
    };
    const difference = totalAmount(differences.filter(({ line }) => covers(line)));
    return { ...each, difference, takings, ...(undone > 0 && { undone }) };
  });
}
