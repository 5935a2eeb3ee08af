// Report for people on a test file: a line of counts and times, each failure in full, and what a failing process or a sweep wrote.
import type { FileResult } from "./results.ts";
import type { TestRecord } from "./record.ts";

/** The end of what a failing process wrote is enough to see why. */
const shownCharacters = 8_000;

export function fileReport(
  { file, passed, skipped, failures }: FileResult,
  records: readonly TestRecord[],
  output: string,
): string {
  const errors = records.flatMap((line) =>
    line.kind === "test" && line.end === "failed"
      ? [`✖ ${file}: ${line.name}\n${indented(line.error ?? "")}`]
      : [],
  );
  const times = records.flatMap((line) =>
    line.kind === "file" ? [seconds(line.ms), `${seconds(line.processorMs)} of processor`] : [],
  );
  const counts = [
    `${passed} passed`,
    ...(failures.length > 0 ? [`${failures.length} failed`] : []),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
  ];
  const untold = errors.length === 0 ? failures.map((failure) => `✖ ${failure}`) : errors;
  const summary = `${failures.length === 0 ? "✔" : "✖"} ${file} (${[...counts, ...times].join(", ")})`;
  const isShown = failures.length > 0 || file.includes("/sweeps/");
  const wrote =
    isShown && output.trim() !== "" ? ["  its process wrote:", indented(output.slice(-shownCharacters))] : [];
  return `${[...untold, summary, ...wrote].join("\n")}\n`;
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

const indented = (text: string): string => text.trimEnd().replaceAll(/^/gm, "    ");
