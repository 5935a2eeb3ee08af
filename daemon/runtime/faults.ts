// Faults: failures of the world, thrown with a code and a hint about trying again. Texts for people are in `daemon/words/faults.ts`, by
// code.
import type { FaultCode } from "../domain/fault-code.ts";

/**
 * Troubles of printers, where people are told more than that one failed: keywords beside its own, with their texts in `daemon/words/`
 * (`reason.…`).
 */
export type PrinterTrouble =
  | "printer-unreachable" // off, or not on the network
  | "printer-garbled" // what it answers cannot be understood
  | "printer-refuses" // it says no
  | "printer-not-accepting" // it takes no jobs now
  | "printer-cannot" // it lacks what is asked of it
  | "printer-busy" // other jobs have it
  | "printer-elsewhere" // another box has it on its cable
  | "printer-forbidden" // its name leads where no printer is
  | "printer-needs-driver" // it understands only what its maker's driver makes
  | "snmp-locked" // its SNMP agent answers users alone, and not the community
  | "snmp-user" // or knows no such user
  | "snmp-password" // or another password
  | "snmp-encryption" // or another one for what is encrypted
  | "snmp-level" // or not with, or without, these passwords
  | "snmp-access" // or lets this user read nothing
  | "certificate-changed"; // someone else may be answering in its place

interface FaultOptions {
  readonly retry: "now" | "later" | "never";
  readonly cause?: unknown;
  readonly trouble?: PrinterTrouble;
}

/** An error with a code, whether to try again, and for a printer the trouble that it has. */
export class Fault extends Error {
  override readonly name = "Fault";
  readonly code: FaultCode;
  readonly retry: "now" | "later" | "never";
  readonly trouble?: PrinterTrouble;

  constructor(code: FaultCode, message: string, { retry, cause, trouble }: FaultOptions) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
    this.retry = retry;
    if (trouble !== undefined) this.trouble = trouble;
  }
}

/**
 * The fault of a printer that is off, not on the network, or at an address that a connection is not made to
 * (daemon/runtime/outgoing/guard.ts).
 */
export function unreachable(message: string, cause?: unknown): Fault {
  const isForbidden = (cause as { readonly code?: string } | undefined)?.code === "ERR_IP_BLOCKED";
  return new Fault("printer-failed", message, {
    ...(isForbidden
      ? { retry: "never", trouble: "printer-forbidden" }
      : { retry: "later", trouble: "printer-unreachable" }),
    cause,
  });
}

/** Says whether an error is a {@link Fault}; with `code`, one of that code. */
export const isFault = (error: unknown, code?: FaultCode): error is Fault =>
  error instanceof Fault && (code === undefined || error.code === code);
