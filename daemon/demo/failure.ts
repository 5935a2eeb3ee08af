// Reports a failed demo run with its reason and the directory that holds the boxes' logs.
import type { PrintLine } from "./box.ts";

/**
 * Extracts the reason from an error: the JSON output of a failed `quoin` command, or else the message's first
 * line.
 */
export function failureReasonOf(error: unknown): string {
  const { stdout = "", message = String(error) } = error as {
    readonly stdout?: string;
    readonly message?: string;
  };
  const [first = ""] = message.split("\n");
  try {
    return (JSON.parse(stdout) as { readonly detail?: string }).detail ?? first;
  } catch {
    return first;
  }
}

export function reportDemoFailure(error: unknown, data: string, printLine: PrintLine): void {
  printLine(`\nThe demonstration stopped: ${failureReasonOf(error).replace(/\.$/, "")}.`);
  printLine(`The boxes' data and logs are in ${data}. On a busy machine, try again later.`);
}
