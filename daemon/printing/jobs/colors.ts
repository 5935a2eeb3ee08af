// Colours that a print rule took away: their owner may have them back where a tick of one of their groups allows colour.
import type { Accounting } from "../../accounting.ts";
import type { PrinterName } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import { keepsColor } from "../../domain/right.ts";

export function mayKeepColor(
  accounting: Pick<Accounting, "ask">,
  { sender: { user: id } }: Job,
  printer: PrinterName,
): boolean {
  const user = id === undefined ? undefined : accounting.ask({ name: "user", id });
  return keepsColor(
    accounting.ask({ name: "rights" }),
    user?.groups,
    accounting.ask({ name: "printer", printer }),
  );
}
