// The codes of faults. The error that carries one is in `daemon/runtime/faults.ts`.

export type FaultCode =
  | "bug" // a programming error; logged in full, shown only as "this box made a mistake"
  | "config-invalid"
  | "data-damaged"
  | "data-in-use" // another daemon holds the data directory
  | "device-failed"
  | "disk-full"
  | "document-elsewhere" // the box that stores the document does not deliver it
  | "watermark-failed" // a document could not be stamped, and so was not sent
  | "out-of-memory" // work on a document was stopped or killed, because memory ran out
  | "engine-failed" // a helper program crashed or exceeded its limits
  | "interrupted" // another fault cut a request after some of its commands
  | "not-running" // no daemon is running on this data directory
  | "overloaded"
  | "printer-failed"
  | "store-ambiguous" // the commit's outcome is unknown; retry with the same id
  | "store-unavailable"
  | "timeout";

/** When a request that failed with a fault may be tried again. */
export const retryHints = ["now", "later", "never"] as const;
export type RetryHint = (typeof retryHints)[number];
