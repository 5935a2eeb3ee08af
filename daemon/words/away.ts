// The text that tells a user that a job's document is on an unreachable box.
import { formatMoment } from "./format.ts";
import { type Language, say } from "./say.ts";

export interface AwayBox {
  /** The box that holds the document. */
  readonly box: string;
  /** When that box last responded, in ms since 1970. */
  readonly seenAt?: number;
}

export const unreachableBoxText = (language: Language, { seenAt }: AwayBox, zone?: string): string =>
  seenAt === undefined
    ? say(language, "job.away.never")
    : say(language, "job.away", { at: formatMoment(language, seenAt, zone) });
