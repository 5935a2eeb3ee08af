// Searches the ledger for movements of money.

import type { Entry } from "#books/index.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { purposeOf, unpaidOriginOf } from "#domain/money/credit-origin.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import { containsText } from "#domain/search-text.ts";
import type { Call } from "#http/handler.ts";
import { userIdOf, userNameOf } from "#http/person-names.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { foldForSearch, type Language } from "#words/index.ts";
import { describeMovementReason } from "./credit-breakdown-view.ts";
import type { EntryView, entryRoutes } from "./routes/entries.ts";
import { actorName, namesInRow } from "./statement-view.ts";

const searchableTextOf = (
  { login, title = "", reason = title, by, purse }: MoneyRow,
  names: readonly string[],
): string => foldForSearch(`${names.join(" ")} ${login} ${reason} ${by.name} ${purse ?? ""}`);

function toEntryView(language: Language, { seq, row }: Entry): EntryView {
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
    ...defined({
      reason: describeMovementReason(language, row),
      job: row.job,
      purse: row.purse,
      origin: unpaidOriginOf(row),
      purpose: purposeOf(row),
    }),
  };
}

type EntrySearch = Call<(typeof entryRoutes)["GET /api/v1/ledger/entries"]>;

/**
 * Finds one page of the ledger entries that match a search. It yields to the event loop while it reads, and
 * stops if the request is aborted.
 */
export async function searchEntries(
  core: Core,
  { query, signal, language }: EntrySearch,
): Promise<{ entries: EntryView[]; next?: number }> {
  const { search = "", least = 0, most = Number.MAX_SAFE_INTEGER, limit, ...ledgerQuery } = query;
  const searchText = foldForSearch(search.trim());
  const found: EntryView[] = [];
  for (const entry of core.books.entries(ledgerQuery)) {
    if (signal.aborted) break;
    if (entry === undefined) await yieldToEventLoop();
    else {
      const moved = Math.abs(entry.row.legs[0]?.amount ?? 0);
      if (moved < least || moved > most) continue;
      const owner = userNameOf(core, entry.row);
      const names = namesInRow(core, entry.row);
      if (!containsText(searchableTextOf(entry.row, Object.values({ ...owner, ...names })), searchText))
        continue;
      if (found.length === limit) return { entries: found, next: found.at(-1)?.seq ?? 0 };
      const by = actorName(core, entry.row.by.name);
      found.push({ ...toEntryView(language, entry), ...owner, ...userIdOf(core, entry.row), ...names, by });
    }
  }
  return { entries: found };
}
