// Ends a demonstration that could not be finished: with a sentence, and the directory with the boxes' logs.
import type { PrintLine } from "./box.ts";

/** A `quoin` command that failed says why as JSON on its output; any other error in its first line. */
function whyOf(error: unknown): string {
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

export function tellFailure(error: unknown, data: string, tell: PrintLine): void {
  tell(`\nThe demonstration stopped: ${whyOf(error).replace(/\.$/, "")}.`);
  tell(`The boxes' data and logs are in ${data}. On a busy machine, try again later.`);
}
