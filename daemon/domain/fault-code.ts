// The codes of faults. The error that carries one is in `daemon/runtime/faults.ts`.

export type FaultCode =
  | "bug" // ours; logged in full, told as "this box made a mistake"
  | "config-invalid"
  | "data-damaged"
  | "data-in-use" // another daemon holds the data directory
  | "device-failed"
  | "disk-full"
  | "document-elsewhere" // the box that has it does not give it
  | "engine-failed" // a helper program crashed or ran out of its limits
  | "not-running" // no box answers on this data directory
  | "overloaded"
  | "printer-failed"
  | "store-ambiguous" // committed or not: ask under the same id
  | "store-unavailable"
  | "timeout";
