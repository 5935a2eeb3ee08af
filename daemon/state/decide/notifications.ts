// Writes messages to users in the transaction of the event: none is lost, none comes twice.
import type { JobId, UserId } from "../../domain/ids.ts";
import { atLeast, type IdentityStrength, isHeld } from "../../domain/job.ts";
import {
  type Message,
  type NoticeDefaults,
  type NoticeEvent,
  type NoticeLevel,
  withMessage,
} from "../../domain/message.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import { levelOf, mailedFrom } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import { appendRefusal } from "./attempts.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { orderMessage } from "./mail-orders.ts";
import type { EarlierRows } from "./repeat.ts";

export interface NotificationCommands {
  /** Sets the notifications of users who chose nothing. */
  "set-notices": { input: { notices: NoticeDefaults }; answer: { done: true } };
  /** `notice` absent: as the box is set. `mail`: also by mail, or not; absent: as before. */
  "choose-notice": {
    input: { user: UserId; event: NoticeEvent; notice?: NoticeLevel; mail?: boolean };
    answer: User;
  };
  /** A job that was not taken, or not printed, by itself: its sender is told why. `job`: it waits. */
  /** `strength`: of the sender of a document that was not taken. */
  "tell-refusal": {
    input: { user: UserId; title: string; refusal: Refusal; job?: JobId; strength?: IdentityStrength };
    answer: { done: true };
  };
  "confirm-message": { input: { user: UserId; message: string }; answer: { done: true } };
}

export const notificationCommands: CommandTable<NotificationCommands> = {
  "set-notices": {
    decide: setNotices,
    level: 1,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "idempotent",
  },
  "choose-notice": {
    decide: chooseNotice,
    level: 1,
    observer: "person",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "tell-refusal": {
    decide: tellRefusal,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal",
    repeat: "by-id",
  },
  "confirm-message": {
    decide: confirmMessage,
    level: 1,
    observer: "nothing",
    permission: "administrator",
    offline: "journal",
    repeat: "by-id",
  },
};

type Command<N extends keyof NotificationCommands> = CommandOf<NotificationCommands, N>;

const done = { done: true } as const;

/** Sets the default notifications, for users who chose nothing. */
function setNotices({ notices }: Command<"set-notices">, view: View): { done: true } {
  const before = view.get(keys.notices);
  const after = { ...before, ...notices };
  if (JSON.stringify(before) !== JSON.stringify(after)) view.put(keys.notices, after);
  return done;
}

/** Sets how a user is notified of one event, and whether by mail. Without `notice` the default holds again. */
function chooseNotice(
  { user: id, event, notice, mail }: Command<"choose-notice">,
  view: View,
): User | Refusal {
  const user = view.get(keys.user(id));
  if (!user || user.closed) return refuse("no-such-thing", { kind: "user", name: id });
  const { [event]: _before, ...others } = user.notices ?? {};
  const mailed =
    mail === undefined
      ? user.mailed
      : [...(user.mailed ?? []).filter((each) => each !== event), ...(mail ? [event] : [])];
  const changed: User = {
    ...user,
    notices: notice === undefined ? others : { ...others, [event]: notice },
    ...(mailed === undefined || levelOf(view.get(keys.meta)) < mailedFrom ? {} : { mailed }),
  };
  view.put(keys.user(id), changed);
  return changed;
}

/** One that is not there was confirmed on another device. */
export function confirmMessage({ user, message }: Command<"confirm-message">, view: View): { done: true } {
  const messages = view.get(keys.messages(user)) ?? [];
  if (messages.some(({ id }) => id === message))
    view.put(
      keys.messages(user),
      messages.filter(({ id }) => id !== message),
    );
  return done;
}

/** Replaces messages about missing credit after a payment: the jobs wait. Any amount that is still missing is shown beside their price. */
export function forgetLack(view: View, user: UserId): void {
  change(view, user, (message) => {
    if (message.event === "credit-low") return [];
    if (message.problem !== "account-limit-reached") return [message];
    const job = message.job && view.get(keys.job(message.job));
    return job && isHeld(job) ? [{ ...message, credited: true, at: view.at }] : [];
  });
}

/** Deletes the message about a job that no longer waits. */
export const forgetWait = (view: View, user: UserId, job: JobId): void =>
  change(view, user, (message) => (message.job === job ? [] : [message]));

function change(view: View, user: UserId, to: (message: Message) => readonly Message[]): void {
  const before = view.get(keys.messages(user)) ?? [];
  const after = before.flatMap(to);
  if (after.length < before.length || after.some((message, place) => message !== before[place]))
    view.put(keys.messages(user), after);
}

/** A client that tries again at once means the same job: it is told once a minute. */
const againMs = 60_000;

/** Notifies a user of a refused document: the same refusal of the same title once a minute. */
export function tellRefusal(
  command: Command<"tell-refusal">,
  view: View,
  { secrecy }: Stamp,
  past: EarlierRows,
): { done: true } {
  const { user: id, title, refusal, job, strength = "none", by } = command;
  const user = view.get(keys.user(id));
  // The refused release of a waiting job is recorded already. A mere name is no proof that its user sent anything.
  if (user && job === undefined && atLeast(strength, "bound"))
    appendRefusal(view, past, by, { user: id, refusal });
  const { refused: problem, with: facts } = refusal;
  const minute = Math.floor(view.at / againMs);
  const told = {
    id: `${problem} ${minute} ${secrecy?.mark?.(title) ?? title.slice(0, 80)}`,
    title,
    problem,
    ...(facts ? { facts } : {}),
    ...(job ? { job } : {}),
  };
  if (user && !user.closed && !view.get(keys.messages(id))?.some((message) => message.id === told.id))
    tell(view, user, "refused", told);
  return done;
}

type MessageContent = Omit<Message, "at" | "event" | "notice">;

/** Notifies a user of an event, in the ways that they chose or the defaults give. */
export function tell(view: View, user: User, event: NoticeEvent, facts: MessageContent): void {
  const notice = noticeOf(view, user, event);
  orderMessage(view, user, event, { ...facts, event, notice: "info", at: view.at }, notice !== "none");
  if (notice !== "none") leave(view, user, { ...facts, event, notice });
}

/** Notifies a user whatever notices they chose: of a document that an administrator deleted, or that came out at a pool. */
export function tellSurely(view: View, user: User, event: NoticeEvent, facts: MessageContent): void {
  const notice = noticeOf(view, user, event);
  orderMessage(view, user, event, { ...facts, event, notice: "info", at: view.at }, true);
  leave(view, user, { ...facts, event, notice: notice === "none" ? "info" : notice });
}

const noticeOf = (view: View, user: User, event: NoticeEvent): NoticeLevel =>
  user.notices?.[event] ?? view.get(keys.notices)?.events[event] ?? "none";

function leave(view: View, user: User, facts: Omit<Message, "at">): void {
  const message: Message = { ...facts, at: view.at };
  view.put(keys.messages(user.id), withMessage(view.get(keys.messages(user.id)) ?? [], message, view.at));
}
