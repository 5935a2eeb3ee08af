// Explains that a job's document is out of reach: in a list, and before a user confirms.
import { formatMoment } from "./format.ts";
import { type Language, say } from "./say.ts";

export interface AwayBox {
  /** The box that took it. */
  readonly box: string;
  /** Time of the box's last answer, ms since 1970. */
  readonly seenAt?: number;
}

export const awayText = (language: Language, { seenAt }: AwayBox, zone?: string): string =>
  seenAt === undefined
    ? say(language, "job.away.never")
    : say(language, "job.away", { at: formatMoment(language, seenAt, zone) });
