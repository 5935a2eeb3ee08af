// Points at which a box can crash: each write, and each exchange with its printer.
export const stepNames = [
  "commit-before",
  "commit-after",
  "document-before",
  "document-after",
  "destroy-before",
  "sending-before",
  "sending-after",
  "handle-before",
  "handle-after",
  "clear-before",
  "clear-after",
  "printer-create",
  "printer-first-byte",
  "printer-byte",
  "printer-last-byte",
  "printer-recall",
] as const;

export type StepName = (typeof stepNames)[number];

/** Stands at every step: may name a fault of the store, or never return. */
export type Step = (name: StepName) => Promise<"go" | "unavailable" | "ambiguous">;
