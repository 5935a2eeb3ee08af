// Faults are external failures (disk, network, devices), thrown with a code and a retry hint. Their
// user-facing texts are in `daemon/words/problems/faults.ts`.
import type { FaultCode, RetryHint } from "#domain/fault-code.ts";

/**
 * Specific printer failures, shown to users alongside the printer's own state reasons. Their texts are in
 * `daemon/words/` (`reason.…`).
 */
export type PrinterTrouble =
  | "printer-unreachable" // the printer is off or not on the network
  | "printer-garbled" // the printer's response cannot be parsed
  | "printer-refuses" // the printer rejected the request
  | "printer-rejects-document" // the printer cannot read the document in the format that it was sent
  | "printer-too-large" // the printer finds the job too large
  | "printer-wants-password" // the printer demands a password, and the box has none
  | "printer-wrong-password" // the printer refuses the password that the box has
  | "printer-wants-account" // the printer demands an account, or refuses the one that it was given
  | "printer-holds-job" // the printer holds the job until somebody acts at its panel
  | "printer-not-there" // something answers at the address, but no printer at this path
  | "printer-tls-failed" // the printer answers, but no encrypted connection can be made
  | "printer-error" // the printer reports an error of its own
  | "printer-not-accepting" // the printer is not accepting jobs now
  | "printer-cannot" // the printer lacks a requested feature
  | "printer-busy" // the printer is busy with other jobs
  | "printer-replaced" // the device at the printer's address is not the one on record, or does not say
  | "printer-elsewhere" // the printer is connected to another box by cable
  | "printer-forbidden" // the printer's name resolves to a blocked address
  | "printer-needs-driver" // the printer understands only its maker's driver output
  | "snmp-locked" // the SNMP agent requires an SNMPv3 user instead of a community
  | "snmp-user" // the SNMP agent does not know the user
  | "snmp-password" // wrong SNMP authentication password
  | "snmp-encryption" // wrong SNMP encryption password
  | "snmp-level" // the SNMP agent requires a different security level
  | "snmp-access" // the SNMP user has no read access
  | "certificate-changed"; // another device may be impersonating the printer

interface FaultOptions {
  readonly retry: RetryHint;
  readonly cause?: unknown;
  readonly trouble?: PrinterTrouble | undefined;
  /** The printer's own reasons for its trouble, such as media-empty. */
  readonly reasons?: readonly string[];
}

/** An error with a code, a retry hint and, for printers, the specific trouble. */
export class Fault extends Error {
  override readonly name = "Fault";
  readonly code: FaultCode;
  readonly retry: RetryHint;
  readonly trouble?: PrinterTrouble;
  readonly reasons?: readonly string[];

  constructor(code: FaultCode, message: string, { retry, cause, trouble, reasons }: FaultOptions) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
    this.retry = retry;
    if (trouble !== undefined) this.trouble = trouble;
    if (reasons !== undefined) this.reasons = reasons;
  }
}

export const printerFault = (
  message: string,
  retry: Fault["retry"],
  trouble?: PrinterTrouble,
  cause?: unknown,
): Fault => new Fault("printer-failed", message, { retry, cause, trouble });

/**
 * Creates the Fault for a printer that is off, not on the network, or at a blocked address (see
 * daemon/runtime/outgoing/address-guard.ts).
 */
export function createUnreachableFault(message: string, cause?: unknown): Fault {
  const isForbidden = (cause as { readonly code?: string } | undefined)?.code === "ERR_IP_BLOCKED";
  return new Fault("printer-failed", message, {
    ...(isForbidden
      ? { retry: "never", trouble: "printer-forbidden" }
      : { retry: "later", trouble: "printer-unreachable" }),
    cause,
  });
}

/** Replaces a fault whose own sentence would tell the sender of a half-done request that nothing has happened. */
export const createInterruptedFault = (cause: unknown): Fault =>
  new Fault("interrupted", "a request was cut after some of its commands", { retry: "later", cause });

/** Says whether an error is a {@link Fault}; with `code`, one of that code. */
export const isFault = (error: unknown, code?: FaultCode): error is Fault =>
  error instanceof Fault && (code === undefined || error.code === code);

/** Tells damaged data from a read or write that merely failed this time. */
export const isLastingDamage = (error: unknown): error is Fault =>
  isFault(error, "data-damaged") && error.retry === "never";

/** Says whether an error means that there is no space. EDQUOT is the file system's quota, EFBIG its file size limit. */
export const isDiskFull = (error: unknown): boolean =>
  ["disk-full", "ENOSPC", "EDQUOT", "EFBIG"].includes(
    (error as NodeJS.ErrnoException | undefined)?.code ?? "",
  );
