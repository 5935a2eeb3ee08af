// The queue of outgoing mails and push messages: notifications to users, and alerts about incidents. Each
// queued message is sent by exactly one box of the cluster.
import type { BoxId, UserId } from "../ids.ts";
import { dayMs } from "../time-units.ts";
import type { Message } from "./user-notification.ts";

/** An incident's description and remedy, by language. */
export type IncidentTexts = Readonly<Record<string, { readonly sentence: string; readonly remedy: string }>>;

export type RecoveryNotice =
  /** A stick with a recovery code was read at the box `where`, or a code was used from the address `where`. */
  | { readonly step: "stick" | "used"; readonly user: UserId; readonly where: string }
  /** A stick at the box `where` opened the console to `address`. */
  | { readonly step: "console"; readonly address: string; readonly where: string };

export type MailOrder = {
  readonly id: string;
  readonly at: number;
  /** When a box claimed this entry of the mail queue and began sending its mails. */
  readonly takenAt?: number;
} & (
  | ({ readonly kind: "recovery" } & RecoveryNotice)
  | { readonly kind: "message" | "push"; readonly user: UserId; readonly message: Message }
  | {
      readonly kind: "incident";
      readonly texts: IncidentTexts;
      readonly since: number;
      readonly isOver: boolean;
    }
  /** The mail is written from the noticed change with this id. */
  | { readonly kind: "change"; readonly change: string }
  | {
      readonly kind: "toner";
      readonly device: { readonly label: string; readonly model?: string; readonly serial?: string };
      readonly supplies: readonly { readonly name: string; readonly level: number; readonly days?: number }[];
    }
);

/** The two outgoing queues. A box without a mail server takes only push messages. */
export const mailWays = ["mail", "push"] as const;
export type MailWay = (typeof mailWays)[number];

/** A box claims this many queued mails in one command, which reads two keys for each. */
export const mailOrdersPerClaim = 200;

/** A queued mail that no box has sent within a day is dropped. */
export const isMailOrderOld = ({ at }: Pick<MailOrder, "at">, now: number): boolean => now - at >= dayMs;

/** An incoming mail, remembered so that it is processed once although it is delivered twice. */
export interface ReceivedMail {
  readonly at: number;
  readonly isOver: boolean;
}

/** Mail servers retry a delivery for up to five days. */
export const receivedMailRetentionMs = 5 * dayMs;

/**
 * How long a box has to send the mails of a queue entry that it has claimed. After that, another box sends
 * them.
 */
const claimLeaseMs = 60_000;

/**
 * Whether a box may claim an entry of the mail queue for sending: no box has claimed it, or that claim has
 * timed out.
 */
export const isMailClaimable = ({ takenAt }: Pick<MailOrder, "takenAt">, now: number): boolean =>
  takenAt === undefined || now - takenAt >= claimLeaseMs;

/** A problem at one or more boxes. It lasts as long as any box reports it. */
export interface Incident {
  readonly texts: IncidentTexts;
  /** The boxes that currently report the problem; empty once it is over. */
  readonly boxes: readonly BoxId[];
  /** When the current occurrence began, in ms since 1970. */
  readonly since: number;
  /** Whether the current occurrence has been mailed. */
  readonly isMailed: boolean;
  /** Whether a box stopped reporting the current occurrence without having seen it solved. */
  readonly isUnsolved?: boolean;
  /** When the last mail announcing this incident was sent. */
  readonly mailedAt?: number;
}

/** A cluster stores at most this many incidents, counting open ones and those that have just ended. */
export const maxIncidents = 20_000;

/** A flapping incident is mailed at most once in this interval. */
export const mailPauseMs = 60 * 60_000;

/** A problem that returns and lasts this long is mailed, or the last mail about it would still say "Solved". */
const lastingIncidentMs = 5 * 60_000;

/** Whether to mail an incident now. One that returns during the pause is mailed once it has lasted five minutes. */
export const isIncidentMailDue = (
  { isMailed, mailedAt, since }: Pick<Incident, "isMailed" | "mailedAt" | "since">,
  now: number,
): boolean =>
  !isMailed &&
  (mailedAt === undefined || Math.abs(now - mailedAt) >= mailPauseMs || now - since >= lastingIncidentMs);
