// Finds the person who stands at the cash desk: by card, by the code of a visit, or by name.
import { defined } from "../../domain/defined.ts";
import { wordsIn } from "../../domain/plain.ts";
import type { HandlerAnswer } from "../../http/route.ts";
import type { routes } from "./routes.ts";
import type { User } from "../../domain/user.ts";
import type { Core } from "../../core.ts";

/** People shown to choose from. */
const mostFound = 8;

/** Finds a visitor without an account by the code of their documents. Codes of users tell nothing here. */
function visitOf({ accounting, secrets }: Core, typed: string): User | undefined {
  const user = accounting.query({ name: "user-by-code", indexes: [secrets.codeIndex(typed)] });
  return user?.visit === undefined ? undefined : user;
}

/** Lists the matching people with their credit. A card or a code matches only its owner. */
export function findPayers(
  deps: Core,
  search: string,
): HandlerAnswer<(typeof routes)["GET /api/v1/tills/{till}/people"]> {
  const { accounting, secrets } = deps;
  const owner =
    accounting.query({ name: "user-by-card", indexes: secrets.cardIndexes(search) }) ?? visitOf(deps, search);
  const words = wordsIn(search);
  const query = {
    name: "people",
    sort: "name",
    down: false,
    words,
    closed: false,
    limit: mostFound,
  } as const;
  const found = owner ? [owner] : accounting.query(query).users;
  return {
    people: found.map(({ id, login, name, department, limited }) => {
      const { spendable = 0, own = 0, debt = 0 } = accounting.query({ name: "user-credit", user: id }) ?? {};
      return {
        login,
        name,
        spendable,
        own,
        ...defined({ department }),
        ...(limited && debt > 0 ? { debt } : {}),
      };
    }),
  };
}
