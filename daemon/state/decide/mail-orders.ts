// Orders of mails, which boxes with a mail server share out among them; and incidents, which several boxes may see at once.
import type { BoxId, UserId } from "../../domain/ids.ts";
import {
  type Incident,
  type IncidentTexts,
  isDue,
  isWaiting,
  type MailOrder,
  mailPauseMs,
} from "../../domain/mail-order.ts";
import type { Message, NoticeEvent } from "../../domain/message.ts";
import { mostPushAddresses, type PushAddress } from "../../domain/push-address.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";

export interface MailOrderCommands {
  /** Reports a problem at a box, or `texts` absent: its end. */
  "report-incident": {
    input: { box: BoxId; incident: string; texts?: IncidentTexts };
    answer: { done: true };
  };
  /** Mails of these orders are about to be written by this box, or `isOver`: are on its disk. */
  "claim-mail-orders": {
    input: { ids: readonly string[]; isOver?: true };
    answer: { mine: readonly string[] };
  };
  /** A browser that shows a person's messages while no page is open. */
  "add-push": { input: { user: UserId; push: PushAddress }; answer: { done: true } };
  "remove-push": { input: { user: UserId; endpoint: string }; answer: { done: true } };
  /** A mail with documents is about to be taken by this box, or `isOver`: was. Answers whose it is. */
  "claim-received-mail": {
    input: { mail: string; isOver?: true };
    answer: { state: "mine" | "taken" | "over" };
  };
}

export const mailOrderCommands: CommandTable<MailOrderCommands> = {
  "report-incident": {
    decide: reportIncident,
    level: 2,
    observer: "itself",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "claim-mail-orders": {
    decide: claimMailOrders,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "add-push": {
    decide: addPush,
    level: 2,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-push": {
    decide: removePush,
    level: 2,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "claim-received-mail": {
    decide: claimReceivedMail,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof MailOrderCommands> = CommandOf<MailOrderCommands, N>;

const done = { done: true } as const;

/** Orders that wait where no box has a mail server: the newest, and none for longer than a day. */
const mostOrders = 200;
const orderMs = 24 * 60 * 60_000;
/** Length of their record: with sealed titles, which are up to four times as long, it fits into the store. */
const mostLength = 36_000;
/** Incidents at once: with more, something else is wrong. */
const mostIncidents = 200;

type OrderContent = MailOrder extends infer Order
  ? Order extends MailOrder
    ? Omit<Order, "at">
    : never
  : never;

function order(view: View, mail: OrderContent): void {
  const waiting = (view.get(keys.mailOrders) ?? []).filter(
    ({ id, at }) => id !== mail.id && view.at - at < orderMs,
  );
  let length = 0;
  const newest = [{ ...mail, at: view.at } as MailOrder, ...waiting.toReversed()].slice(0, mostOrders);
  const kept = newest.filter((each) => (length += JSON.stringify(each).length) <= mostLength);
  view.put(keys.mailOrders, kept.toReversed());
}

/** Sends a message to a person's devices, and by mail where they chose that for such events. */
export function orderMessage(
  view: View,
  user: User,
  event: NoticeEvent,
  message: Message,
  isShown: boolean,
): void {
  if (isShown && (view.get(keys.pushAddresses(user.id))?.length ?? 0) > 0)
    order(view, { id: `push ${user.id} ${message.id}`, kind: "push", user: user.id, message });
  if (user.email !== undefined && user.mailed?.includes(event))
    order(view, { id: `${user.id} ${message.id}`, kind: "message", user: user.id, message });
}

/** Adds a browser's address for push messages to a user; the oldest make room. */
function addPush({ user, push }: Command<"add-push">, view: View): { done: true } | Refusal {
  if (!view.get(keys.user(user))) return refuse("no-such-thing", { kind: "user", name: user });
  const others = (view.get(keys.pushAddresses(user)) ?? []).filter(
    ({ endpoint }) => endpoint !== push.endpoint,
  );
  view.put(keys.pushAddresses(user), [...others, push].slice(-mostPushAddresses));
  return done;
}

/** Forgets one of a user's addresses for push messages. */
function removePush({ user, endpoint: gone }: Command<"remove-push">, view: View): { done: true } {
  const before = view.get(keys.pushAddresses(user)) ?? [];
  const after = before.filter(({ endpoint }) => endpoint !== gone);
  if (after.length === 0 && before.length > 0) view.delete(keys.pushAddresses(user));
  else if (after.length < before.length) view.put(keys.pushAddresses(user), after);
  return done;
}

/** Answers those that this box sends: each of the orders that still waits. They are kept until their mails are safe. */
function claimMailOrders(
  { ids, isOver }: Command<"claim-mail-orders">,
  view: View,
): { mine: readonly string[] } {
  const waiting = view.get(keys.mailOrders) ?? [];
  const mine = waiting.filter((each) => ids.includes(each.id) && (isOver || isWaiting(each, view.at)));
  if (mine.length === 0) return { mine: [] };
  const left = isOver
    ? waiting.filter((each) => !mine.includes(each))
    : waiting.map((each) => (mine.includes(each) ? { ...each, takenAt: view.at } : each));
  view.put(keys.mailOrders, left);
  return { mine: mine.map(({ id }) => id) };
}

/** Time after which another box takes a mail whose box was lost while it took its documents. */
const takingMs = 10 * 60_000;
/** Mail servers deliver again for up to five days. */
const mostReceived = 1_000;
const receivedMs = 5 * 24 * 60 * 60_000;

/** Lets one box take a received mail, or marks it as done: a mail that is delivered twice is taken once. */
function claimReceivedMail(
  { mail, isOver: ended }: Command<"claim-received-mail">,
  view: View,
): MailOrderCommands["claim-received-mail"]["answer"] {
  const isOver = ended === true;
  const all = view.get(keys.receivedMails) ?? {};
  const before = Object.hasOwn(all, mail) ? all[mail] : undefined;
  if (before?.isOver) return { state: "over" };
  if (before && !isOver && view.at - before.at < takingMs) return { state: "taken" };
  const kept = Object.entries(all).filter(([id, { at }]) => id !== mail && !(view.at - at >= receivedMs));
  const forgotten = new Set(kept.length < mostReceived ? [] : [kept.find(([, { at }]) => at > 0)?.[0]]);
  const others = kept.filter(([id]) => !forgotten.has(id));
  view.put(keys.receivedMails, Object.fromEntries([...others, [mail, { ...before, at: view.at, isOver }]]));
  return { state: isOver ? "over" : "mine" };
}

/** Mails once when something begins to be wrong, however many boxes see it, and once when none sees it any longer. */
function reportIncident(
  { box, incident: id, texts }: Command<"report-incident">,
  view: View,
): { done: true } {
  const all = view.get(keys.incidents) ?? {};
  const before = Object.hasOwn(all, id) ? all[id] : undefined;
  if (!before && (texts === undefined || Object.keys(all).length >= mostIncidents)) return done;
  const others = (before?.boxes ?? []).filter((each) => each !== box && !view.get(keys.box(each))?.removed);
  const boxes = texts === undefined ? others : [...others, box];
  const wasOver = (before?.boxes ?? []).length === 0;
  const now: Incident = {
    ...before,
    boxes,
    texts: texts ?? before?.texts ?? {},
    since: wasOver ? view.at : (before?.since ?? view.at),
    isMailed: !wasOver && (before?.isMailed ?? false),
  };
  const { since } = now;
  if (boxes.length === 0) {
    if (now.isMailed)
      order(view, { id: `${id} ${since} over`, kind: "incident", texts: now.texts, since, isOver: true });
    put(view, id, { ...now, isMailed: false });
  } else if (isDue(now, view.at)) {
    order(view, { id: `${id} ${since}`, kind: "incident", texts: now.texts, since, isOver: false });
    put(view, id, { ...now, isMailed: true, mailedAt: view.at });
  } else put(view, id, now);
  return done;
}

/** Incidents that are over are kept for as long as they would not be mailed again. */
function put(view: View, id: string, incident: Incident): void {
  const isOld = ({ boxes, mailedAt = 0 }: Incident): boolean =>
    boxes?.length === 0 && view.at - mailedAt >= mailPauseMs;
  const all = { ...view.get(keys.incidents), [id]: incident };
  view.put(keys.incidents, Object.fromEntries(Object.entries(all).filter(([, each]) => !isOld(each))));
}
