// Colours that a print rule took away: their owner may have them back where a tick of one of their groups allows colour.
import type { Accounting } from "../../accounting.ts";
import type { PrinterName } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import { keepsColor } from "../../domain/right.ts";

export function mayKeepColor(
  accounting: Pick<Accounting, "query">,
  { sender: { user: id } }: Job,
  printer: PrinterName,
): boolean {
  const user = id === undefined ? undefined : accounting.query({ name: "user", id });
  return keepsColor(
    accounting.query({ name: "rights" }),
    user?.groups,
    accounting.query({ name: "printer", printer }),
  );
}
