// Receipts, and their VAT.
import { defined } from "../../../domain/defined.ts";
import { suspense, userAccount } from "../../../domain/ids.ts";
import { chargeIdOf } from "../../../domain/refund.ts";
import type { MoneyRow } from "../../../domain/ledger.ts";
import { refuse } from "../../../domain/refusal.ts";
import { addVat, listVat, type VatTotal } from "../../../domain/vat.ts";
import type { receiptRoutes, VatMonthView } from "../routes/receipts.ts";
import { beginningOf } from "../../../runtime/days.ts";
import type { Handlers } from "../../../http/handler.ts";
import { ofJob } from "./ledger.ts";
import { viewed } from "../../jobs/handlers/my-history.ts";
import { refundRowOf } from "../refunds.ts";
import type { Core } from "../../../core.ts";

export const receiptHandlers: Handlers<typeof receiptRoutes> = {
  "GET /api/v1/me/receipt": (deps, { me, query }) => {
    const found = deps.books.entry(query.of);
    const own = found?.row.legs.find(({ account }) => account === userAccount(me.id));
    if (!found || !own || (found.row.kind !== "charge" && found.row.kind !== "top-up"))
      return refuse("no-such-thing", { kind: "receipt", name: query.of });
    const { at, by, title, reason = title, lines, login, legs, box, job } = found.row;
    const vat = found.row.vat ?? deps.books.correctedVat(found.row.id)[0];
    const refund = job && refundRowOf(deps, chargeIdOf({ ...found.row, job }));
    const issuer = deps.accounting.ask({ name: "issuer", box, at });
    const owed = own.amount < 0 ? Math.min(-own.amount, -(own.balance ?? 0)) : 0;
    const uncovered = -(legs.find(({ account }) => account === suspense)?.amount ?? 0);
    return {
      number: found.seq,
      ...defined({ till: found.row.till?.receipt }),
      at,
      kind: found.row.kind,
      by: by.name,
      name: me.name,
      login,
      ...defined({ issuer, reason }),
      ...ofJob(deps, found.row),
      total: Math.abs(own.amount),
      ...(owed > 0 ? { owed } : {}),
      ...(uncovered > 0 ? { uncovered } : {}),
      ...defined({ givenBack: refund?.legs[0]?.amount }),
      ...(vat ? { vat } : {}),
      lines: viewed(lines),
    };
  },

  "GET /api/v1/ledger/vat": async ({ books, clock, zone }, { query: { year }, signal }) => {
    const begins = Array.from({ length: 13 }, (_, i) =>
      beginningOf(`${year + Math.floor(i / 12)}-${twoDigits((i % 12) + 1)}-01`, zone),
    );
    const months = Array.from({ length: 12 }, () => new Map<number, VatTotal>());
    for (const entry of books.entries({ from: begins[0] ?? 0, to: begins[12] ?? 0 })) {
      if (signal.aborted) break;
      if (entry === undefined) await clock.sleep(0);
      else
        addRow(months[begins.findLastIndex((begin) => begin <= entry.row.at)] ?? new Map(), entry.row, books);
    }
    return {
      months: months.flatMap((totals, i): VatMonthView[] =>
        [...totals.values()]
          .filter(({ receipts, net }) => receipts > 0 || net !== 0)
          .sort((a, b) => a.permille - b.permille)
          .map((total) => ({ month: `${year}-${twoDigits(i + 1)}`, ...total })),
      ),
    };
  },
};

const twoDigits = (n: number): string => String(n).padStart(2, "0");

/** A correcting entry counts in the month of the row that it names. */
function addRow(totals: Map<number, VatTotal>, row: MoneyRow, books: Core["books"]): void {
  for (const vat of listVat(row)) addVat(totals, vat);
  if (row.means !== undefined || row.till !== undefined || row.kind === "top-up")
    for (const vat of books.correctedVat(row.id)) addVat(totals, vat, row.means === "online");
}
