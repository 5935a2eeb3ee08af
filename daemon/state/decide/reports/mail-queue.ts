// Decides commands for the cluster's shared queue of outgoing mail. A box that has a mail server claims mails
// from that queue and sends them. Also decides which box takes an incoming mail.

import type { UserId } from "#domain/ids.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { isMailClaimable, type MailOrder, mailWays } from "#domain/reports/mail-queue.ts";
import { maxPushAddresses, type PushAddress } from "#domain/reports/push-address.ts";
import type { Message, NoticeEvent } from "#domain/reports/user-notification.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";

export interface MailOrderCommands {
  /**
   * A box claims these queued mails in order to send them. With `isOver`, the box confirms that it has stored
   * the mails on its own disk.
   */
  "claim-mail-orders": {
    input: { ids: readonly string[]; isOver?: true };
    answer: { mine: readonly string[] };
  };
  /** Subscribes a user's browser to push notifications. */
  "add-push": { input: { user: UserId; push: PushAddress }; answer: Done };
  "remove-push": { input: { user: UserId; endpoint: string }; answer: Done };
  /**
   * A box claims an incoming mail with documents, or with `isOver` marks the mail as processed. The answer
   * says who holds the claim.
   */
  "claim-received-mail": {
    input: { mail: string; isOver?: true };
    answer: { state: "mine" | "taken" | "over" };
  };
}

export const mailOrderCommands: CommandTable<MailOrderCommands> = {
  "claim-mail-orders": { decide: claimMailOrders, ...usualRules.voter("administrator") },
  "add-push": { decide: addPush, ...usualRules.person("administrator") },
  "remove-push": { decide: removePush, ...usualRules.person("administrator") },
  "claim-received-mail": { decide: claimReceivedMail, ...usualRules.voter("administrator") },
};

type Command<N extends keyof MailOrderCommands> = CommandOf<MailOrderCommands, N>;

type OrderContent = MailOrder extends infer Order
  ? Order extends MailOrder
    ? Omit<Order, "at">
    : never
  : never;

export function enqueueMail(view: View, mail: OrderContent): void {
  const order = { ...mail, at: view.at } as MailOrder;
  view.put(keys.mailOrder(order.kind === "push" ? "push" : "mail", order.id), order);
}

/** Queues a push message for a user's browsers, and a mail if they chose that for this event. */
export function enqueueNotification(
  view: View,
  user: User,
  event: NoticeEvent,
  message: Message,
  isShown: boolean,
): void {
  if (isShown && (view.get(keys.pushAddresses(user.id))?.length ?? 0) > 0)
    enqueueMail(view, { id: `push ${user.id} ${message.id}`, kind: "push", user: user.id, message });
  if (user.email !== undefined && user.mailed?.includes(event))
    enqueueMail(view, { id: `${user.id} ${message.id}`, kind: "message", user: user.id, message });
}

function addPush({ user, push }: Command<"add-push">, view: View): Done | Refusal {
  if (!view.get(keys.user(user))) return notFound("user", user);
  const others = (view.get(keys.pushAddresses(user)) ?? []).filter(
    ({ endpoint }) => endpoint !== push.endpoint,
  );
  view.put(keys.pushAddresses(user), [...others, push].slice(-maxPushAddresses));
  return done;
}

function removePush({ user, endpoint: removedEndpoint }: Command<"remove-push">, view: View): Done {
  const before = view.get(keys.pushAddresses(user)) ?? [];
  const after = before.filter(({ endpoint }) => endpoint !== removedEndpoint);
  if (after.length === 0 && before.length > 0) view.delete(keys.pushAddresses(user));
  else if (after.length < before.length) view.put(keys.pushAddresses(user), after);
  return done;
}

/** Claimed mails stay queued until the box confirms them with `isOver`. */
function claimMailOrders(
  { ids, isOver }: Command<"claim-mail-orders">,
  view: View,
): { mine: readonly string[] } {
  const mayTake = (order: MailOrder): boolean => isOver ?? isMailClaimable(order, view.at);
  const waiting = view.get(keys.mailOrders) ?? [];
  const mine = waiting.filter((each) => ids.includes(each.id) && mayTake(each));
  const left = isOver
    ? waiting.filter((each) => !mine.includes(each))
    : waiting.map((each) => (mine.includes(each) ? { ...each, takenAt: view.at } : each));
  if (mine.length > 0) view.put(keys.mailOrders, left);
  for (const key of ids.flatMap((id) => mailWays.map((way) => keys.mailOrder(way, id)))) {
    const order = view.get(key);
    if (!order || !mayTake(order)) continue;
    mine.push(order);
    if (isOver) view.delete(key);
    else view.put(key, { ...order, takenAt: view.at });
  }
  return { mine: mine.map(({ id }) => id) };
}

/** After this time, another box can take a claimed mail over. */
const receivedMailLeaseMs = 10 * 60_000;

/**
 * Lets one box claim an incoming mail, or marks it as done, so that a mail delivered twice is processed once.
 */
function claimReceivedMail(
  { mail, isOver: ended }: Command<"claim-received-mail">,
  view: View,
): MailOrderCommands["claim-received-mail"]["answer"] {
  const isOver = ended === true;
  const before = view.get(keys.receivedMail(mail)) ?? entryOf(view.get(keys.receivedMails), mail);
  if (before?.isOver) return { state: "over" };
  if (before && !isOver && view.at - before.at < receivedMailLeaseMs) return { state: "taken" };
  view.put(keys.receivedMail(mail), { ...before, at: view.at, isOver });
  return { state: isOver ? "over" : "mine" };
}
