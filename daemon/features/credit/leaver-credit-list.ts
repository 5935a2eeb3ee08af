// Lists the people who left and still have credit of their own.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { totalAmount } from "#domain/sum.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import type { LeaverView } from "./routes/pay-outs.ts";

function describeLeaver({ accounting }: Core, id: UserId): LeaverView[] {
  const user = accounting.query({ name: "user", id });
  const { own = 0 } = accounting.query({ name: "user-credit", user: id }) ?? {};
  if (!user || own === 0) return [];
  const { login, name, department } = user;
  return [{ id, login, name, ...defined({ department }), amount: own }];
}

/** Lists the people who left and whose own credit is still to be paid back, with the total. */
export async function listPayOuts(core: Core): Promise<{ people: LeaverView[]; total: number }> {
  const ids = core.accounting.query({ name: "leavers-with-credit" });
  const people = (await mapInTurns(ids, (id) => describeLeaver(core, id)))
    .flat()
    .sort((a, b) => (a.login < b.login ? -1 : 1));
  return { people, total: totalAmount(people) };
}
