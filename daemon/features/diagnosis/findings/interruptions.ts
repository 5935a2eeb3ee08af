// Reports the imports and the actions on many people that a crash or a fault has cut.
import { listInterruptedRequests } from "#http/long-requests/resumable.ts";
import { formatMoment } from "#words/format.ts";
import type { Language } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import type { FindingFacts } from "./finding.ts";

export async function checkInterruptions(
  context: DiagnosisContext,
  language: Language,
): Promise<FindingFacts[]> {
  const factsOf = (at: number) => ({ when: formatMoment(language, at, context.zone) });
  const found = listInterruptedRequests(context).map(
    ({ id, at, state }): FindingFacts => ({
      level: "advice",
      code: state === "begun" ? "action-interrupted" : "action-unfinished",
      subject: id,
      facts: factsOf(at),
    }),
  );
  const at = await context.findInterruptedImport();
  if (at !== undefined) found.push({ level: "advice", code: "import-interrupted", facts: factsOf(at) });
  return found;
}
