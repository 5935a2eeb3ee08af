// Wraps a document in PJL for a raw connection or an LPD job. The document's own PJL commands are stripped,
// unless it is an original (a printer driver's file that is passed on as it is).
import { stripDriverCommands } from "#printing/documents/driver-files/strip-job-commands.ts";
import type { PrintOrder } from "../driver-interface.ts";
import { buildAccountingHeader, buildJobHeader, buildJobTrailer, buildOuterJobHeader } from "./pjl.ts";
import type { PjlAbilities } from "./pjl-capabilities.ts";

export interface DocumentFrame {
  readonly before: string;
  readonly document: () => AsyncIterable<Uint8Array>;
  /** Builds the trailer, with `padding` extra bytes. Absent if nothing follows the document. */
  readonly after?: (padding?: number) => string;
}

/**
 * Builds what is sent for a print: the document and the PJL commands before and after it. If `abilities` is
 * undefined, the only PJL sent is that needed for the accounting code.
 */
export function buildDocumentFrame(
  order: PrintOrder,
  token: string,
  abilities: PjlAbilities | undefined,
): DocumentFrame {
  const document = order.original ? order.document : () => stripDriverCommands(order.document());
  const job = { ...order, token };
  const before =
    abilities === undefined
      ? buildAccountingHeader(token, order.accountingCode)
      : order.original
        ? buildOuterJobHeader(job)
        : buildJobHeader(job, abilities);
  return before === undefined
    ? { before: "", document }
    : { before, document, after: (padding) => buildJobTrailer(token, padding) };
}
