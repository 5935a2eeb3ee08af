// Mails and push messages that one box of all sends: messages to people who chose that, and incidents that need attention.
import type { BoxId, UserId } from "./ids.ts";
import type { Message } from "./message.ts";

/** Sentences that say the problem and the remedy, in each language that people may read. */
export type IncidentTexts = Readonly<Record<string, { readonly sentence: string; readonly remedy: string }>>;

export type MailOrder = {
  readonly id: string;
  readonly at: number;
  /** A box began to write its mails then. */
  readonly takenAt?: number;
} & (
  | { readonly kind: "message" | "push"; readonly user: UserId; readonly message: Message }
  | {
      readonly kind: "incident";
      readonly texts: IncidentTexts;
      readonly since: number;
      readonly isOver: boolean;
    }
);

/** Time after which another box writes the mails of a box that was lost while it wrote them. */
const writingMs = 60_000;

/** Says whether a box may take an order: none has, or the one that did has not finished in time. */
export const isWaiting = ({ takenAt }: Pick<MailOrder, "takenAt">, now: number): boolean =>
  takenAt === undefined || now - takenAt >= writingMs;

/** Problem at one or more boxes, for as long as one of them sees it. */
export interface Incident {
  readonly texts: IncidentTexts;
  /** Boxes that see it now. None: it is over. */
  readonly boxes: readonly BoxId[];
  /** Beginning of this time, ms since 1970. */
  readonly since: number;
  /** This time was mailed. */
  readonly isMailed: boolean;
  /** Last mail that said that it began. */
  readonly mailedAt?: number;
}

/** One that comes and goes is mailed once in this time. */
export const mailPauseMs = 60 * 60_000;

/** Says whether an incident is to be mailed now: this occurrence was not, and the pause after the last mail is over. */
export const isDue = (
  { isMailed, mailedAt }: Pick<Incident, "isMailed" | "mailedAt">,
  now: number,
): boolean => !isMailed && (mailedAt === undefined || now - mailedAt >= mailPauseMs);
