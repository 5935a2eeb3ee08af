// Lists everybody whom a search of the people finds, so that an action can take them all.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { maxActUsers } from "#http/schemas/bulk-actions.ts";
import { inTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import type { Answer, Query } from "#state/queries.ts";
import { findPasswordSource } from "./password-source.ts";
import type { MatchedUser } from "./routes/users.ts";

const pageSize = 500;

/** Goes by login, since an order such as that of credit changes between two pages. */
export async function listAllMatches(
  { accounting }: Core,
  { after: _page, ...search }: Query<"people">,
  signal: AbortSignal,
): Promise<MatchedUser[] | Refusal> {
  const matches: MatchedUser[] = [];
  let after: Query<"people">["after"];
  do {
    await yieldToEventLoop();
    signal.throwIfAborted();
    const order = { sort: "login", down: false, limit: pageSize, ...defined({ after }) } as const;
    const page: Answer<"people"> = accounting.query<"people">({ ...search, ...order });
    if (page.total > maxActUsers) return badInput("all", "too-many", { n: maxActUsers });
    for await (const user of inTurns(page.users)) {
      const { id, login, name } = user;
      const debt = accounting.query({ name: "user-credit", user: id })?.debt;
      const passwordSource = findPasswordSource({ accounting }, user);
      matches.push({ id, login, name, ...defined({ debt: debt || undefined, passwordSource }) });
    }
    after = page.next;
  } while (after);
  return matches;
}
