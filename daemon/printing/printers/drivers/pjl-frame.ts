// The PJL around a document on a bare connection or in an LPD job, and the document as it may stand inside.
import { withoutCommands } from "../../documents/driver-files/bare-document.ts";
import type { PrintOrder } from "./contract.ts";
import type { PjlAbilities } from "./pjl-abilities.ts";
import { closeJob, openCodedJob, openJob, openOuterJob } from "./pjl.ts";

export interface DocumentFrame {
  readonly before: string;
  readonly document: () => AsyncIterable<Uint8Array>;
  /** `longer` pads it by so many bytes. Absent: nothing follows the document. */
  readonly after?: (longer?: number) => string;
}

/** Frames an order. `able` is undefined for a printer that gets no PJL from the box but its accounting code. */
export function frameOf(order: PrintOrder, token: string, able: PjlAbilities | undefined): DocumentFrame {
  const document = order.original ? order.document : () => withoutCommands(order.document());
  const job = { ...order, token };
  const before =
    able === undefined
      ? openCodedJob(token, order.accountingCode)
      : order.original
        ? openOuterJob(job)
        : openJob(job, able);
  return before === undefined
    ? { before: "", document }
    : { before, document, after: (longer) => closeJob(token, longer) };
}
