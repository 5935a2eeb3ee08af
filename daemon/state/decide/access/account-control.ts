// Runs after every decision, and records who set another user's password, second factor or role, and who
// removed an administrator. It goes by the changed records, so no command can leave it out.
import { gainsRole, gainsSignInMeans, withRecent } from "#domain/access/account-control.ts";
import type { SecondFactor } from "#domain/access/identity-provider.ts";
import type { UserId } from "#domain/ids.ts";
import { isActiveAdministrator, type User } from "#domain/people/user.ts";
import { weekMs } from "#domain/time-units.ts";
import { listPeopleBehind } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { RecordChange } from "#state/storage/record-table.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";
import type { CommandHeader } from "../command-table.ts";
import { followMakers } from "./key-makers.ts";

/** Whether an app or a passkey was set, replaced or removed, rather than just used. */
export const changesFactor = ({ before, after }: RecordChange<SecondFactor>): boolean =>
  before?.secret !== after?.secret || listPublicKeys(before) !== listPublicKeys(after);

const listPublicKeys = (factor: SecondFactor | undefined): string =>
  (factor?.passkeys ?? []).map(({ publicKey }) => publicKey).join();

/** Updates the records that follow from a command's changes of users and second factors. */
export function recordAccountControl(view: View, command: CommandHeader): void {
  const changes = listChanges(view, "/q/user/");
  followMakers(view, command, changes);
  if (command.by.kind !== "operator") return;
  const factors = listChanges(view, "/q/factor/").filter(changesFactor);
  if (changes.length + factors.length === 0) return;
  const authors = listPeopleBehind(view.earlier, command.by);
  for (const change of changes) {
    if (change.after && givesControl(change.before, change.after, view.at))
      markUser(view, change.after.id, authors);
    recordRemoval(view, change, authors);
  }
  for (const factor of factors) markUser(view, (factor.before ?? factor.after)!.user, authors);
}

/** Whether a change can let its author act as the user. For a new user, an entered mail address can. */
const givesControl = (before: User | undefined, after: User, now: number): boolean =>
  gainsRole(before, after, now) ||
  (before ? gainsSignInMeans(before, after) : after.enteredEmail !== undefined);

function markUser(view: View, id: UserId, authors: readonly UserId[]): void {
  const user = view.get(keys.user(id));
  const others = authors.filter((author) => author !== id);
  if (user && !user.closed && others.length > 0)
    view.put(keys.user(id), { ...user, setBy: withRecent(user.setBy, others, view.at) });
}

/**
 * Records who ended another administrator's rights, now or within a week. Otherwise they could make
 * themselves the only administrator, who needs no approval to lift the approval rule.
 */
function recordRemoval(view: View, { before, after }: RecordChange<User>, authors: readonly UserId[]): void {
  if (!isActiveAdministrator(before, view.at) || isActiveAdministrator(after, view.at + weekMs)) return;
  const endsLater = isActiveAdministrator(after, view.at);
  if (endsLater && after?.endsAt === before?.endsAt) return;
  const others = authors.filter((author) => author !== before?.id);
  if (others.length === 0) return;
  const removals = view.get(keys.administratorRemovals);
  view.put(
    keys.administratorRemovals,
    withRecent(removals, others, view.at, endsLater ? after?.endsAt : view.at),
  );
}
