// Findings about the services whose last test failed, and about scans whose owners are in doubt.
import { type Language, say } from "#words/say.ts";
import { serviceNames } from "../routes/services.ts";
import type { DiagnosisContext } from "../service.ts";
import { findCurrentTest } from "../services/service-table.ts";
import type { FindingFacts } from "./finding.ts";

export async function checkServiceTests(
  context: DiagnosisContext,
  language: Language,
): Promise<FindingFacts[]> {
  const tests = await Promise.all(serviceNames.map((name) => findCurrentTest(context, name)));
  return serviceNames
    .filter((_, place) => tests[place]?.passed === false)
    .map((subject) => ({
      level: "needs",
      code: "test-failed",
      subject,
      facts: { name: say(language, `service.${subject}`) },
    }));
}

export function* checkUnclaimedScans({ scans }: DiagnosisContext): Iterable<FindingFacts> {
  const unclaimed = scans.all().filter(({ owner }) => owner === undefined);
  for (const [name, waiting] of Map.groupBy(unclaimed, ({ scanner }) => scanner)) {
    const code = waiting.some(({ warnedAge }) => warnedAge !== undefined)
      ? "scans-expiring"
      : "scans-unclaimed";
    yield { level: code === "scans-expiring" ? "needs" : "advice", code, subject: name, facts: { name } };
  }
}
