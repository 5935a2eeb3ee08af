// Formats the human-readable report on a test file: counts and times, and each failure in full. It includes
// the process's output if the process failed or ran an exhaustive test (a "sweep").

import type { TestRecord } from "./record.ts";
import type { FileResult } from "./results.ts";

/** Only this many characters from the end of a failed process's output are shown. */
const shownCharacters = 8_000;

export function fileReport(
  { file, passed, skipped, failures }: FileResult,
  records: readonly TestRecord[],
  output: string,
): string {
  const errors = records.flatMap((line) =>
    line.kind === "test" && line.end === "failed"
      ? [`✖ ${file}: ${line.name}\n${indent(line.error ?? line.why ?? "")}`]
      : [],
  );
  const times = records.flatMap((line) =>
    line.kind === "file" ? [formatSeconds(line.ms), `${formatSeconds(line.processorMs)} of processor`] : [],
  );
  const counts = [
    `${passed} passed`,
    ...(failures.length > 0 ? [`${failures.length} failed`] : []),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
  ];
  const unreported = errors.length === 0 ? failures.map((failure) => `✖ ${failure}`) : errors;
  const summary = `${failures.length === 0 ? "✔" : "✖"} ${file} (${[...counts, ...times].join(", ")})`;
  const isShown = failures.length > 0 || file.includes("/sweeps/");
  const wrote =
    isShown && output.trim() !== "" ? ["  its process wrote:", indent(output.slice(-shownCharacters))] : [];
  const logged = records.flatMap((line) => (line.kind === "file" && line.logged) || []).map(indent);
  return `${[...unreported, summary, ...logged, ...wrote].join("\n")}\n`;
}

const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

const indent = (text: string): string => text.trimEnd().replaceAll(/^/gm, "    ");
