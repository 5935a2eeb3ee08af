// Runs after every decision, and records with which rights each credential of a user was set
// (`daemon/domain/access/credential-trust.ts`).
import { signInAddressOf } from "#domain/access/account-control.ts";
import { intersectRights } from "#domain/access/credential-trust.ts";
import { defined } from "#domain/defined.ts";
import {
  type SetterRights,
  type User,
  type UserCredentialKind,
  userCredentialKinds,
} from "#domain/people/user.ts";
import { listBrowserCredentials, listReleaseCredentials } from "#state/access/trusted-credentials.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";
import { findOwnRights, findSetter } from "./setter-rights.ts";

/** Updates `setWith` of each user, card and personal address that the command has written. */
export function recordCredentialSetters(view: View, command: Command): void {
  // The first administrator is not stored yet. The box's setup code has proved their rights.
  if (command.name === "claim-box") return;
  for (const { before, after } of listChanges(view, "/q/user/"))
    if (after) recordInUser(view, command, before, after);
  for (const key of [...view.writes.keys()])
    if (key.startsWith(keys.card("")) || key.startsWith(keys.token("")))
      recordInOwnRecord(view, command, key as CredentialKey);
}

/** The key of a credential that has a record of its own. */
type CredentialKey = ReturnType<typeof keys.card> | ReturnType<typeof keys.token>;

function recordInOwnRecord(view: View, { by }: Command, key: CredentialKey): void {
  const record = view.get(key);
  if (!record || view.getStored(key)?.user === record.user) return;
  const setter = findSetter(view, by, record.user);
  // A card is also enrolled at a terminal, by whoever knows the user's code.
  const list = key.startsWith(keys.card("")) ? listReleaseCredentials : listBrowserCredentials;
  const setWith = setter === "self" ? findOwnRights(view, record.user, list) : setter;
  // One that comes from a joined account keeps the limits that it had there.
  const rights = intersectRights([setWith, record.setWith]);
  if (rights) view.put(key, { ...record, setWith: rights });
}

function recordInUser(view: View, command: Command, before: User | undefined, after: User): void {
  const isSet = (kind: UserCredentialKind): boolean => isNew(kind, before, after);
  const touched = userCredentialKinds.filter(
    (kind) => isSet(kind) || (after.setWith?.[kind] && isEnteredAgain(kind, command, after)),
  );
  if (touched.length === 0) return;
  const setter = findSetter(view, command.by, after.id);
  const inherit = (kind: UserCredentialKind): SetterRights | undefined => {
    // A new password needs the former one, and nothing else.
    if (kind === "password") return after.setWith?.password;
    const own = findOwnRights(view, after.id);
    return kind === "pin" || kind === "code" ? own : intersectRights([after.setWith?.[kind], own]);
  };
  const isJoining = after.joinedFrom?.length !== before?.joinedFrom?.length;
  const setWith = { ...after.setWith };
  for (const kind of touched) {
    const own = setter === "self" ? inherit(kind) : setter;
    // Whoever set the address gets the link that is mailed to it.
    const isMailed = kind === "password" && after.slip?.mailed;
    const rights = intersectRights([
      own,
      isMailed ? after.setWith?.email : undefined,
      isJoining ? after.setWith?.[kind] : undefined,
    ]);
    const isRemoved = kind !== "email" && kind !== "logins" && after[kind] === undefined;
    if (rights === undefined || isRemoved) delete setWith[kind];
    else if (isSet(kind) || rights.givesRolesIn) setWith[kind] = rights;
  }
  if (JSON.stringify(setWith) !== JSON.stringify(after.setWith ?? {}))
    view.put(keys.user(after.id), withSetters(after, setWith, setter !== "self"));
}

function isNew(kind: UserCredentialKind, before: User | undefined, after: User): boolean {
  if (kind === "email")
    return after.email !== before?.email || signInAddressOf(after) !== (before && signInAddressOf(before));
  if (kind !== "logins") return after[kind] !== before?.[kind];
  const known = before && [before.login, ...(before.logins ?? [])];
  return known !== undefined && [after.login, ...(after.logins ?? [])].some((each) => !known.includes(each));
}

/** An address or a login is no secret: somebody with more rights vouches for it by saving it again. */
const isEnteredAgain = (kind: UserCredentialKind, command: Command, { id }: User): boolean =>
  command.name === "change-user" &&
  command.user === id &&
  ((kind === "email" && "enteredEmail" in command.change) ||
    (kind === "logins" && "logins" in command.change));

/**
 * Whoever came in through a sign-in service by a former address or login may still be signed in, and bound to
 * the user. Both end when somebody else vouches for the address or login.
 */
function withSetters(user: User, setWith: NonNullable<User["setWith"]>, isByOther: boolean): User {
  const { setWith: former = {}, subjects, ...rest } = user;
  const isVouchedFor =
    isByOther &&
    (["email", "logins"] as const).some(
      (kind) => former[kind] && JSON.stringify(former[kind]) !== JSON.stringify(setWith[kind]),
    );
  return {
    ...rest,
    ...(isVouchedFor && subjects ? { returns: (user.returns ?? 0) + 1 } : defined({ subjects })),
    ...(Object.keys(setWith).length === 0 ? {} : { setWith }),
  };
}
