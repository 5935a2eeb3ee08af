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

/**
 * Hook that runs at every point where the simulation can crash the box. It resolves to "go", or to a store
 * fault to inject. After a crash it never resolves.
 */
export type Step = (name: StepName) => Promise<"go" | "unavailable" | "ambiguous">;
