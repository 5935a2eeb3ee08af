// Opens the offline parts on their directory: the journal and the pending payments, laid over the copy of the state.
import { join } from "node:path";
import type { JournalFact } from "../state/journal.ts";
import { PendingPayments } from "./pending-payments.ts";
import { Holdings } from "./holdings.ts";
import { Journal } from "./journal.ts";
import type { EntryTexts } from "./journal-lines.ts";
import { journalDirectory } from "./journal-files.ts";
import { Offline } from "./offline.ts";
import type { OfflineParts } from "./parts.ts";
import { ReceiptNumbers } from "./receipt-numbers.ts";

export { declareDead } from "./dead-boxes.ts";
export type { Offline } from "./offline.ts";
export { haltOf } from "./parts.ts";
export { offlinePolicy } from "./policy.ts";

export interface OfflineOptions extends Omit<OfflineParts, "journal" | "asked" | "receipts"> {
  /** `data/journal` of the box. */
  readonly directory: string;
  readonly texts?: EntryTexts;
  /** Called once when the disk failed under a write: the box must end, and start again. */
  readonly failed?: (error: Error) => void;
}

/** Opens the journal and the pending payments in `directory`, and the routing of commands over them. */
export async function openOffline({ directory, texts, failed, ...parts }: OfflineOptions): Promise<Offline> {
  const journal = await Journal.open<JournalFact, Holdings>({
    files: await journalDirectory(directory),
    sum: (saved) => new Holdings(saved),
    log: parts.log,
    ...(texts ? { texts } : {}),
    ...(failed ? { failed } : {}),
  });
  const asked = await PendingPayments.open(await journalDirectory(join(directory, "asked")), parts.log);
  const receipts = await ReceiptNumbers.open(await journalDirectory(join(directory, "asked")));
  return Offline.open({ ...parts, journal, asked, receipts });
}
