// Granted money of an account: regular grants as they are due, and the end of each.
import type { Account } from "../../domain/account.ts";
import { takenFromGrants } from "../../domain/grant.ts";
import { userAccount } from "../../domain/ids.ts";
import { money } from "../../domain/money.ts";
import { contraAccountOf, movements } from "../../domain/movement.ts";
import { dueGrants } from "../../domain/regular-grant.ts";
import type { User } from "../../domain/user.ts";
import { entitlementOf } from "../credit.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";

/** The account of a user as it is now, with a row for each grant that ended or was due since it was last touched. */
export function accountNow(view: View, user: User, account: Account): Account {
  let now = account;
  for (const { before, after, grant } of dueGrants(account, entitlementOf(view, user, account), view.today)) {
    const amount = money(after.balance - before.balance);
    now = after;
    if (amount === 0) continue;
    view.append(`grant.${account.id}.${after.n}`, {
      kind: movements.grant.kind,
      by: { kind: "box", name: view.box },
      legs: [customerLeg(after, amount), contraLeg(contraAccountOf({ movement: "grant" }), amount)],
      ...whose(user),
      grants: grant ? [grant] : takenFromGrants(before, after),
    });
  }
  if (now !== account) view.put(keys.account(account.id), now);
  return now;
}

/** Takes back all granted money of a person who leaves, except what is set aside: that follows once it is free. */
export function endGrantsOf(view: View, user: User): void {
  const account = view.get(keys.account(userAccount(user.id)));
  if (account) accountNow(view, { ...user, closed: true }, account);
}
