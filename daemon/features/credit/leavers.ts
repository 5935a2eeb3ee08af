// Lists the people who left and still have credit of their own.
import { defined } from "../../domain/defined.ts";
import type { UserId } from "../../domain/ids.ts";
import type { LeaverView } from "./routes/pay-outs.ts";
import type { Core } from "../../core.ts";

/** People on one list: with more, the accountant pays the first ones first. */
const mostLeavers = 1_000;

function leavers({ accounting }: Core): LeaverView[] {
  const { users } = accounting.query({
    name: "people",
    sort: "login",
    down: false,
    words: [],
    closed: true,
    limit: mostLeavers,
  });
  return users.flatMap(({ id, login, name, department }): LeaverView[] => {
    const { own = 0 } = accounting.query({ name: "user-credit", user: id as UserId }) ?? {};
    return own > 0 ? [{ id, login, name, ...defined({ department }), amount: own }] : [];
  });
}

/** Lists what is still to be paid out, with its total. */
export function listPayOuts(deps: Core): { people: LeaverView[]; total: number } {
  const people = leavers(deps);
  return { people, total: people.reduce((sum, { amount }) => sum + amount, 0) };
}
