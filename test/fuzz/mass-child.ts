// Child process that runs many fuzz inputs of one kind, so that the parent can detect a hang or a crash.
import { type Counts, type Kind, runMass } from "./mass.ts";

/** Progress report, sent periodically and at the end. */
export interface MassReport extends Counts {
  readonly resident: number;
  readonly done: boolean;
}

// Disable stack traces: most inputs are rejected, and capturing a stack is the largest cost of a rejection.
Error.stackTraceLimit = 0;

const [kind, seed, count] = process.argv.slice(2);
const sendReport = (counts: Counts, done: boolean): void => {
  const report: MassReport = { ...counts, resident: process.memoryUsage.rss(), done };
  process.send?.(report);
};
sendReport(
  await runMass(kind as Kind, Number(seed), Number(count), (counts) => sendReport(counts, false)),
  true,
);
process.disconnect?.();
