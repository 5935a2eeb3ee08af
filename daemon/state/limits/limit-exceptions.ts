// Lists the people whose own quota or payer replaces those of their groups.

import type { Reach } from "#domain/access/role-permissions.ts";
import type { OwnedPayerSetting } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import type { User } from "#domain/people/user.ts";
import { splitSearchWords } from "#domain/search-text.ts";
import { isPayerRemoved } from "../money/budgets.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";

export interface LimitExceptions {
  readonly people: readonly {
    readonly user: User;
    readonly quota: Quota | undefined;
    readonly payer: OwnedPayerSetting | undefined;
  }[];
  /** The number of people that the search finds. */
  readonly total: number;
}

export function listLimitExceptions(
  state: StateReader,
  {
    search,
    limit,
    within = "everywhere",
  }: { readonly search: string; readonly limit: number; readonly within?: Reach },
): LimitExceptions {
  const owners = new Set<string>();
  const payers = new Map(
    [...state.scan("/q/payer/")].flatMap((each) =>
      isPayerRemoved(state, each) ? [] : [[each.owner.name, each] as const],
    ),
  );
  for (const { owner } of [...state.scan("/q/quota/"), ...payers.values()])
    if (owner.kind === "user") owners.add(owner.name);
  const { ids, total } = state.people.page(
    { sort: "name", down: false, closed: false, words: splitSearchWords(search), within, limit },
    undefined,
    ({ id }) => owners.has(id),
  );
  const users = ids.flatMap((id) => state.get(keys.user(id)) ?? []);
  return {
    people: users.map((user) => ({
      user,
      quota: state.get(keys.quota("user", user.id)),
      payer: payers.get(user.id),
    })),
    total,
  };
}
