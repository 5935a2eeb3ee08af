// Finds the boxes whose jobs of a period may not be in the ledger yet.
import { formatWhen } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import type { ReportSources } from "./report-sources.ts";

/** Lists the boxes that were last seen before `to`, in ms since 1970, and those whose journal is not booked. */
export async function listSilentBoxes(
  { cluster, clock }: ReportSources,
  to: number,
  language: Language,
): Promise<readonly { readonly name: string; readonly seenAt?: number; readonly state: string }[]> {
  const { boxes } = await cluster.view(language);
  const end = Math.min(to, clock.now());
  return boxes.filter(
    ({ state, seenAt = 0, undrained = 0 }) => undrained > 0 || (state === "silent" && seenAt < end),
  );
}

/** Returns a warning for each box whose jobs of the report's period may not be in the ledger yet. */
export async function describeMissingBoxes(
  context: ReportSources,
  to: number,
  language: Language,
): Promise<string[]> {
  return (await listSilentBoxes(context, to, language)).map(({ name, seenAt, state }) =>
    seenAt === undefined || state !== "silent"
      ? say(language, "report.missing.never", { name })
      : say(language, "report.missing", { name, since: formatWhen(language, seenAt, context.zone) }),
  );
}
