// Searches movements of money: by kind, day, amount, user or reason.
import { defined } from "../../../domain/defined.ts";
import type { MoneyRow } from "../../../domain/ledger.ts";
import { type Language, plain } from "../../../words/index.ts";
import type { EntryView, entryRoutes } from "../routes/entries.ts";
import { reasonOf } from "../credit-parts.ts";
import type { Entry } from "../../../books/index.ts";
import type { Handlers } from "../../../http/handler.ts";
import { actorName } from "./ledger.ts";

export const entryHandlers: Handlers<typeof entryRoutes> = {
  "GET /api/v1/ledger/entries": async (deps, { query, signal, language }) => {
    const { search = "", least = 0, most = Number.MAX_SAFE_INTEGER, limit, ...asked } = query;
    const wanted = plain(search.trim());
    const found: EntryView[] = [];
    for (const entry of deps.books.entries(asked)) {
      if (signal.aborted) break;
      if (entry === undefined) await deps.clock.sleep(0);
      else {
        const moved = Math.abs(entry.row.legs[0]?.amount ?? 0);
        if (moved < least || moved > most || !textOf(entry.row).includes(wanted)) continue;
        if (found.length === limit) return { entries: found, next: found.at(-1)?.seq ?? 0 };
        found.push({ ...entryView(language, entry), by: actorName(deps, entry.row.by.name) });
      }
    }
    return { entries: found };
  },
};

const textOf = ({ login, title = "", reason = title, by }: MoneyRow): string =>
  plain(`${login} ${reason} ${by.name}`);

function entryView(language: Language, { seq, row }: Entry): EntryView {
  const [own] = row.legs;
  return {
    seq,
    id: row.id,
    at: row.at,
    kind: row.kind,
    login: row.login,
    amount: own?.amount ?? 0,
    balance: own?.balance ?? 0,
    by: row.by.name,
    ...defined({ reason: reasonOf(language, row), job: row.job }),
  };
}
