// Says whether a user's credentials open a power (`daemon/domain/access/credential-trust.ts`). A command does not say
// how its sender signed in, so every credential that leads to the power has to open it.

import { heading, type Power, releasingAll, releasingFor } from "#domain/access/credential-trust.ts";
import type { ProviderName } from "#domain/ids.ts";
import {
  type GroupedPrinter,
  judgeRight,
  listNamedPrinters,
  type Rights,
} from "#domain/limits/access-right.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { type CredentialKind, isCardValid, type SetterRights, type User } from "#domain/people/user.ts";
import { readRightsOf } from "../limits/rights.ts";
import { groupsOf } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader, TimedReader } from "../storage/transaction-view.ts";

/** A credential that was set with limited rights. */
export interface LimitedCredential {
  readonly kind: CredentialKind;
  readonly rights: SetterRights;
}

export const toLimited = (kind: CredentialKind, rights: SetterRights | undefined): LimitedCredential[] =>
  rights ? [{ kind, rights }] : [];

/** An address or a login counts once a sign-in service has found the user by it, which links the two. */
export function listBrowserCredentials(
  view: TimedReader,
  { setWith, subjects = {} }: User,
): LimitedCredential[] {
  if (!setWith) return [];
  const found = Object.keys(subjects).map((name) =>
    view.get(keys.provider(name as ProviderName))?.finds === "email" ? "email" : "logins",
  );
  return (["password", ...found] as const).flatMap((kind) => toLimited(kind, setWith[kind]));
}

/** Lists what signs the user in at a terminal or in a browser. Documents are released from both. */
export const listReleaseCredentials = (view: TimedReader, user: User): LimitedCredential[] => [
  ...listBrowserCredentials(view, user),
  ...toLimited("pin", user.setWith?.pin),
  ...toLimited("code", user.setWith?.code),
  ...user.cards.flatMap((index) => {
    const card = view.get(keys.card(index));
    return card && isCardValid(card, view.at) ? toLimited("cards", card.setWith) : [];
  }),
];

const allOpen = (credentials: readonly LimitedCredential[], power: Power): boolean =>
  credentials.every(({ rights }) => power(rights));

/** Whether a user may release other people's documents by their own role, or as the delegate of `holder`. */
export const isTrustedToRelease = (view: TimedReader, user: User, holder: User = user): boolean =>
  !holder.roles?.length || allOpen(listReleaseCredentials(view, user), releasingFor(holder));

const isOwnAdminRight = (rights: Rights, groups: readonly string[], printer?: GroupedPrinter): boolean =>
  judgeRight(rights, groups, "admin", printer).allowed && !judgeRight(rights, [], "admin", printer).allowed;

function hasOwnAdminRight(view: TimedReader, user: User, printer: GroupedPrinter): boolean {
  const groups = groupsOf(view, user);
  return isOwnAdminRight(readRightsOf(view, groups, printer), groups, printer);
}

/** Whether the members of these groups have the right "Admin" at some printer where not everybody has it. */
export function hasOwnAdminRightAnywhere(view: KeyReader, groups: readonly string[]): boolean {
  const rights = readRightsOf(view, groups, "every");
  return listNamedPrinters(rights, ["admin"]).some((printer) => isOwnAdminRight(rights, groups, printer));
}

/** Whether a user may use the right "Admin" that their groups have at a printer. */
export const isTrustedWithAdminRight = (view: TimedReader, user: User, printer: GroupedPrinter): boolean =>
  !hasOwnAdminRight(view, user, printer) || allOpen(listReleaseCredentials(view, user), releasingAll);

/** Whether a user is the head of a department or activity, and their ways to sign in open that. */
export const actsAsHead = (
  view: TimedReader,
  user: User,
  unit: Pick<Unit, "kind" | "name" | "manager">,
): boolean => unit.manager === user.id && allOpen(listBrowserCredentials(view, user), heading(unit));
