// Authority of observers: what a box that does not vote may request. Its disk may be stolen, so it is believed about jobs,
// cards and printers, and needs a user's browser session, opened by a voter, for anything else.
import { isKeyOver, keyOfActor } from "../../domain/api-key.ts";
import { type Money, money } from "../../domain/money.ts";
import { hasPermission } from "../../domain/permissions.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { mostTakenADay, takenNow } from "../../domain/takings.ts";
import { isAdministrator, isOfNow, isOver, isPresent, type User } from "../../domain/user.ts";
import type { Command, CommandName } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { apiKeyOf } from "./api-keys.ts";

/**
 * `nothing`: acts of the box by itself, also cut off, where its journal is believed. `itself`: the same, of this very box only. `person`:
 * needs the user concerned, or an administrator. `voter`: not for observers.
 */
type Need = "nothing" | "itself" | "person" | "administrator" | "voter";

/** A command that is not judged does not compile. */
export const needs: { readonly [N in CommandName]: Need } = {
  "init-box": "voter",
  "add-join-token": "voter",
  "end-join-token": "voter",
  "join-box": "voter",
  "report-box": "itself",
  "promote-box": "voter",
  "demote-box": "voter",
  "remove-box": "itself",
  "declare-dead": "itself",
  "recover-cluster": "voter",
  "pass-over-box": "voter",
  "raise-level": "voter",
  "claim-box": "voter",
  "record-restore": "voter",
  "record-backup": "voter",
  "set-nightly-backup": "administrator",
  "remove-nightly-backup": "administrator",
  "begin-nightly-backup": "voter",
  "end-nightly-backup": "voter",
  "set-notices": "voter",
  "add-user": "administrator",
  "change-user": "person",
  "close-user": "administrator",
  // Anybody may begin one, at any box: it opens nothing but itself.
  "begin-visit": "nothing",
  "sell-card": "voter",
  "set-unit": "administrator",
  "remove-unit": "administrator",
  "set-quota": "administrator",
  "reset-quota": "administrator",
  "set-right": "administrator",
  "set-report-mail": "administrator",
  "remove-report-mail": "administrator",
  "claim-report-mail": "voter",
  "add-api-key": "administrator",
  "end-api-key": "administrator",
  "see-api-key": "nothing",
  "set-webhook": "administrator",
  "remove-webhook": "administrator",
  "report-webhook": "voter",
  "set-job-fields": "administrator",
  "set-approval-rule": "administrator",
  // The box that is asked carries it out, without a browser.
  "ask-approval": "voter",
  "judge-act": "administrator",
  "end-act": "itself",
  "report-incident": "itself",
  "report-alert": "itself",
  "claim-mail-orders": "voter",
  "claim-received-mail": "voter",
  "set-rules": "administrator",
  "set-delegation": "person",
  "remove-delegation": "person",
  "set-source": "administrator",
  "remove-source": "administrator",
  // Any voter may read a directory.
  "begin-run": "voter",
  "end-run": "voter",
  "sync-person": "voter",
  "leave-source": "voter",
  "set-provider": "administrator",
  "remove-provider": "administrator",
  // A voter checks what a provider answered, and the codes of a second factor.
  "record-sign-in": "voter",
  "spend-second-factor": "voter",
  "set-cloud-access": "person",
  "remove-cloud-access": "person",
  "set-second-factor": "person",
  "remove-second-factor": "person",
  "set-retention": "administrator",
  "erase-user": "administrator",
  "remove-user": "voter",
  "add-card": "person",
  "remove-card": "person",
  "set-code": "person",
  "remove-code": "person",
  "add-queue-token": "person",
  "remove-queue-token": "person",
  "choose-notice": "person",
  "add-push": "person",
  "remove-push": "person",
  // A box has the tills that an administrator gave it, and acts on no others.
  "set-till": "administrator",
  "remove-till": "administrator",
  "open-till": "nothing",
  "empty-till": "nothing",
  "close-till": "nothing",
  "close-till-periods": "nothing",
  "report-unclaimed": "nothing",
  "hand-out-receipt": "nothing",
  "take-back": "administrator",
  "pay-out-cash": "administrator",
  "set-vat": "administrator",
  "correct-books": "administrator",
  "add-vouchers": "administrator",
  "end-vouchers": "administrator",
  "redeem-voucher": "person",
  "give-voucher": "person",
  "top-up": "administrator",
  "grant-credit": "administrator",
  "take-back-grant": "administrator",
  "book-grants": "voter",
  "set-grant-plan": "administrator",
  adjust: "administrator",
  refund: "administrator",
  "set-payment-contract": "administrator",
  "remove-payment-contract": "administrator",
  // A voter speaks to the provider, and checks what it answers.
  "begin-payment": "voter",
  "change-payment": "voter",
  "credit-payment": "voter",
  "reverse-payment": "administrator",
  "record-payment-finding": "voter",
  "withdraw-payment-finding": "voter",
  "settle-payment-finding": "administrator",
  "request-refund": "person",
  "decide-refund": "administrator",
  "pay-out": "administrator",
  "settle-debt": "administrator",
  transfer: "person",
  "set-transfers": "administrator",
  "set-print-room": "administrator",
  "set-scanning": "administrator",
  "place-order": "person",
  "quote-order": "administrator",
  "answer-order": "person",
  "finish-order": "administrator",
  "set-printer": "administrator",
  "remove-printer": "administrator",
  "set-queue": "administrator",
  "remove-queue": "administrator",
  "set-price": "administrator",
  "remove-price": "administrator",
  "remove-terminal": "administrator",
  "set-copier": "administrator",
  "remove-copier": "administrator",
  "give-copier-codes": "administrator",
  // A box sees what its copiers count, as it sees what its printers print.
  "book-copies": "nothing",
  "report-copier": "nothing",
  "clear-overrun": "administrator",
  "set-reader-profile": "administrator",
  "add-screen": "administrator",
  "remove-screen": "administrator",
  "assign-job": "administrator",
  "move-job": "administrator",
  "approve-charge": "administrator",
  // A box's settings name its terminals; and it sees how a printer counts as well as it sees what came out.
  "set-terminal": "nothing",
  "report-printer": "nothing",
  "accept-job": "nothing",
  "describe-document": "nothing",
  "change-job": "nothing",
  "claim-job": "nothing",
  "cancel-job": "nothing",
  "warn-expiry": "nothing",
  "count-prints": "nothing",
  "delete-later": "nothing",
  "keep-copy": "nothing",
  reserve: "nothing",
  settle: "nothing",
  void: "nothing",
  "open-session": "nothing",
  "see-session": "nothing",
  "end-session": "nothing",
  "count-wrong-try": "nothing",
  "forgive-tries": "nothing",
  "tell-refusal": "nothing",
  "confirm-message": "nothing",
  "record-refusal": "nothing",
  "grant-allowance": "itself",
  "recall-allowance": "nothing",
  drain: "itself",
};

/** Fields that users may change about themselves; the rest needs an administrator. */
const ownFields: ReadonlySet<string> = new Set([
  "email",
  "release",
  "titlesHidden",
  "moreTime",
  "password",
  "pin",
  "language",
]);

/** Says whether the box that requests a command is an observer. */
export const observes = (view: View, { box }: Pick<Stamp, "box">): boolean =>
  view.get(keys.box(box))?.role === "observer";

/**
 * Reason why this box may not request the command; undefined: it may. Acts of a box that is cut off are judged when its journal is booked.
 */
export function refusesBox(command: Command, view: View, stamp: Stamp): Refusal | undefined {
  // A till's own limit holds, for which an administrator set it up.
  const need = command.name === "top-up" && command.till !== undefined ? "nothing" : needs[command.name];
  if (need === "nothing" || stamp.journal !== undefined || !observes(view, stamp)) return undefined;
  if (need === "voter") return refuse("box-observes");
  if (need === "itself")
    return "box" in command && command.box === stamp.box ? undefined : refuse("box-observes");
  if (isKeyShown(command, view, stamp)) return undefined;
  const user = shownBy(view, stamp);
  // Operators are judged by their roles after this (`daemon/state/decide/operators.ts`).
  const operates =
    user !== undefined && command.by.kind === "operator" && hasPermission(user, "console.open");
  const may =
    user?.login === command.by.name &&
    (isAdministrator(user) || operates || (need === "person" && isOwn(command, user)));
  return may ? undefined : refuse("browser-needed");
}

/** Says whether the API key that acts was shown: its scopes are judged after this. */
function isKeyShown({ by }: Command, view: View, { session, at }: Stamp): boolean {
  const key = apiKeyOf(view, keyOfActor(by.name) ?? "");
  return session !== undefined && key?.hash === session && !isKeyOver(key, at);
}

/** User whose browser was shown, in a session that a voter opened: an observer knows everything about sessions of its own. */
function shownBy(view: View, { session: id, at }: Stamp): User | undefined {
  const session = id === undefined ? undefined : view.get(keys.session(id));
  if (!session || session.onlyAt !== undefined || isOver(session, at)) return undefined;
  const user = view.get(keys.user(session.user));
  return user && isPresent(user, at) && isOfNow(session, user) ? user : undefined;
}

const isOwn = (command: Command, { id }: User): boolean =>
  "user" in command &&
  command.user === id &&
  (command.name !== "change-user" || Object.keys(command.change).every((field) => ownFields.has(field)));

/** Counts a payment at an observer, or refuses it, uncounted, beyond `most`. */
export function takeIn(
  view: View,
  box: Stamp["box"],
  { amount, now, most }: { amount: Money; now: number; most: Money },
): Refusal | undefined {
  if (!observes(view, { box })) return undefined;
  const before = view.get(keys.taken(box));
  const taken = takenNow(before, now);
  if (taken + amount > most)
    return refuse("box-takes-no-more", { most: mostTakenADay, left: Math.max(0, most - taken) });
  view.put(keys.taken(box), { ...before, amount: money(taken + amount), at: Math.max(now, before?.at ?? 0) });
  return undefined;
}
