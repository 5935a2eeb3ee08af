// The text that tells a user that a job's document is on an unreachable box.

import type { AwayBox } from "#domain/boxes/away-box.ts";
import { formatMoment } from "./format.ts";
import { type Language, say } from "./say.ts";

export type { AwayBox };

export const unreachableBoxText = (language: Language, { seenAt }: AwayBox, zone?: string): string =>
  seenAt === undefined
    ? say(language, "job.away.never")
    : say(language, "job.away", { at: formatMoment(language, seenAt, zone) });
