// Formats the last lines of a test run. Scripts parse them, so their form is fixed (`docs/tests.md`).
import type { FileResult } from "./results.ts";

export interface Step {
  readonly name: "check" | "unit" | "e2e" | "seeds" | "sweeps";
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  readonly failures: readonly string[];
  /** Results by file, for steps that run test files. */
  readonly results?: readonly FileResult[];
  /** The timeout failure of each test that was then run a second time. */
  readonly secondTries?: readonly string[];
}

/** Maximum number of failures to repeat at the end; the rest appear earlier in the log. */
const maxReportedFailures = 12;

/**
 * Builds the summary lines of a test run, in this order: one numbered line per retried test; each failure
 * with its whole message; "quoin: N passed, N failed, N skipped"; then PASS with a count per step, or FAIL
 * with the first failure. The simulator's seeded runs are not counted as tests. `filesLeftOut` counts the test
 * files that were not loaded, and whose number of tests is therefore unknown.
 */
export function closingLines(steps: readonly Step[], ms: number, filesLeftOut = 0): readonly string[] {
  const tests = steps.filter(({ name }) => name !== "check" && name !== "seeds");
  const sum = (of: readonly Step[], key: "passed" | "failed" | "skipped"): number =>
    of.reduce((total, step) => total + step[key], 0);
  const skipped = sum(tests, "skipped");
  const counts = `quoin: ${sum(tests, "passed")} passed, ${sum(steps, "failed")} failed, ${skipped} skipped`;
  const empty = steps.find((step) => step.failed === 0 && step.passed === 0);
  const broken = steps.find((step) => step.failed > 0) ?? empty;
  const secondTries = steps
    .flatMap((step) => step.secondTries ?? [])
    .map(
      (failure, i, all) => `↻ second try ${i + 1} of ${all.length}, after a deadline: ${oneLine(failure)}`,
    );
  if (broken !== undefined) {
    const allFailures = steps.flatMap(({ failures }) => failures);
    const further =
      allFailures.length > maxReportedFailures
        ? [`✖ and ${allFailures.length - maxReportedFailures} more, further up`]
        : [];
    return [
      ...secondTries,
      ...further,
      ...allFailures
        .slice(0, maxReportedFailures)
        .map((failure) => `✖ ${failure.trim().replaceAll("\n", "\n    ")}`),
      counts,
      `FAIL ${broken.name}: ${oneLine(broken.failures[0] ?? "no test ran")}`,
    ];
  }
  const parts = steps.map(({ name, passed }) => (name === "check" ? name : `${name} ${passed}`));
  if (tests.length > 0) parts.push(`skipped ${skipped}`);
  if (secondTries.length > 0) parts.push(`second tries ${secondTries.length}`);
  parts.push(formatMinutes(ms));
  if (filesLeftOut > 0) parts.push(`${filesLeftOut} more files left out`);
  return [...secondTries, counts, `PASS ${parts.join(" · ")}`];
}

export function formatMinutes(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

const oneLine = (text: string): string => text.replace(/\s+/g, " ").trim().slice(0, 300);
