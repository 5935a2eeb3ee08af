// What the printing components need from their box.

import type { Accounting } from "#accounting.ts";
import type { Books } from "#books/index.ts";
import type { CutOff } from "#domain/boxes/offline-status.ts";
import type { BoxBasics } from "#runtime/box-basics.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { RecordSecurityEvent } from "#runtime/logs/security-events.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import type { HoldTimesDeps } from "./jobs/held-time-counter.ts";
import type { DocumentPeers, DocumentsDeps } from "./jobs/remote-documents.ts";

export interface PrintingParts extends BoxBasics {
  /** The place's time zone. */
  readonly zone: string;
  readonly accounting: Accounting;
  readonly guard: Guard;
  readonly cutOff: Pick<CutOff, "since">;
  /** Access to the other boxes; absent if this box works alone. */
  readonly others?: {
    readonly peers: DocumentPeers;
    /** What this box tells the others when they ask for its health. */
    readonly own: { lostDocuments?: () => readonly string[] };
    readonly neighbours: {
      of: DocumentsDeps["seen"];
      /**
       * Calls `changed` when another box stops answering or answers again. Returns a function that
       * unsubscribes.
       */
      follow(changed: () => void): () => void;
    };
  };
  readonly recordSecurityEvent: RecordSecurityEvent;
  readonly books: Pick<Books, "findJob" | "highestNumber">;
  readonly boxKey: Uint8Array;
  readonly verifySecret: Secrets["verifySecret"];
  readonly decrypt: Secrets["decrypt"];
  readonly mac: Secrets["mac"];
  /** Lists the cluster's voting boxes, which hold the ledger. Set only on a box that has no ledger itself. */
  readonly voters?: () => readonly string[];
  readonly time: HoldTimesDeps["time"];
}
