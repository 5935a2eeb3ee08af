// Finds the customer at the cash desk by card, by the code of a visitor without an account, or by name.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { creditOf } from "#domain/money/account.ts";
import type { User } from "#domain/people/user.ts";
import { splitSearchWords } from "#domain/search-text.ts";
import { computeVisitBill } from "#features/people/index.ts";
import type { HandlerAnswer } from "#http/route.ts";
import type { routes } from "./routes.ts";

/** Limit on the open accounts that a search returns, and on the closed ones. */
const maxSearchResults = 8;

/**
 * Finds a visitor (a person who prints without an account) by the code that they were given for their
 * documents. A regular user's sign-in code is deliberately not matched.
 */
function findVisitorByCode({ accounting, secrets }: Core, code: string): User | undefined {
  const user = accounting.query({
    name: "user-by-code",
    indexes: [secrets.codeIndex(code.replace(/\s/g, ""))],
  });
  return user?.visit === undefined ? undefined : user;
}

/** Lists the matching people with their credit, then those who left with a balance. A card or a code matches only its owner. */
export function findPayers(
  core: Core,
  search: string,
): HandlerAnswer<(typeof routes)["GET /api/v1/tills/{till}/people"]> {
  const { accounting, secrets } = core;
  const owner =
    accounting.query({ name: "user-by-card", indexes: secrets.cardIndexes(search) }) ??
    findVisitorByCode(core, search);
  const words = splitSearchWords(search);
  const query = { name: "people", sort: "name", down: false, words, limit: maxSearchResults } as const;
  const found = owner
    ? [owner]
    : [false, true].flatMap((closed) => accounting.query({ ...query, closed }).users);
  return {
    people: found.map((user) => {
      const { id, login, name, department, limited } = user;
      const credit = accounting.query({ name: "user-credit", user: id });
      const { spendable = 0, own = 0, debt = 0, usable } = credit ?? {};
      return {
        login,
        name,
        spendable,
        credit: credit ? creditOf(credit) : 0,
        own,
        ...defined({ department, usable, closedId: user.closed ? id : undefined }),
        ...(limited && debt > 0 ? { debt } : {}),
        ...(user.visit === undefined ? {} : { visit: computeVisitBill(core, user) }),
      };
    }),
  };
}
