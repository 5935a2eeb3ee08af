// Says which sides of a job cost colour, in its preview and in the history.
import type { SideRanges } from "#domain/jobs/side-ranges.ts";
import { fill, type Language } from "../say.ts";

export { toSideRanges } from "#domain/jobs/side-ranges.ts";

export function colorSidesSentence(language: Language, { ranges: sides, unlisted }: SideRanges): string {
  if (unlisted) return fill(language, "job.color-sides.more", { sides, n: unlisted });
  return fill(language, /^\d+$/.test(sides) ? "job.color-sides.single" : "job.color-sides.several", {
    sides,
  });
}
