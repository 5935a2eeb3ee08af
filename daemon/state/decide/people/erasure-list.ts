// Lists the extras that store something about a user. Each deletes it in the transaction that erases or removes them.
import type { User } from "#domain/people/user.ts";
import { forgetPushedUser } from "#features/scim/decide/scim.ts";
import type { View } from "#state/storage/transaction-view.ts";

const erasers: readonly ((view: View, user: User) => void)[] = [forgetPushedUser];

export function forgetInExtras(view: View, user: User): void {
  for (const erase of erasers) erase(view, user);
}
