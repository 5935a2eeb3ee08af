// Codes of hardware faults; the texts for people are in `daemon/words/`, by code.
import type { PaymentFaultCode } from "./payments/faults.ts";

export type DeviceFaultCode =
  | PaymentFaultCode
  | "absent" // nothing that fits is plugged in
  | "ambiguous" // several things fit; detail lists their paths
  | "not-allowed" // our user may not open it; detail is the path
  | "library-missing" // its library does not load; debianPackage mends it, where one does
  | "pcscd-stopped" // pcscd is not installed, or does not run; detail is its socket
  | "pcscd-refuses" // polkit denies our user
  | "reader-seized" // a module of the kernel holds it; detail is the module
  | "reader-unserved" // it is on USB, and pcscd does not list it
  | "reader-busy" // another program has it exclusively
  | "reader-contacts-only" // it reads no contactless cards
  | "reader-silent" // it is polled and does not answer
  | "reader-mode" // it does not answer in the protocol that it should have
  | "reader-no-cards" // it searches for no kind of card
  | "gone" // it was open and is no longer there
  | "broken"; // it is there and does not do what it should; detail is the system's or the library's own message

/** An error of a device, with its code, a detail, and the Debian package that it lacks, if any. */
export class DeviceFault extends Error {
  override readonly name = "DeviceFault";
  readonly code: DeviceFaultCode;
  /** A path, or the system's own words. Never anything that a person typed or presented. */
  readonly detail: string;
  readonly debianPackage: string | undefined;

  constructor(
    code: DeviceFaultCode,
    detail: string,
    options: { debianPackage?: string; cause?: unknown } = {},
  ) {
    super(`${code}: ${detail}`, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code;
    this.detail = detail;
    this.debianPackage = options.debianPackage;
  }
}

/** Says whether a fault only means a missing device, which may come; for the others hands are needed. */
export const isAbsence = (fault: DeviceFault): boolean => fault.code === "absent" || fault.code === "gone";

/** Makes a fault of anything that was thrown. Messages of libraries are not interpreted: their errors carry no code. */
export function deviceFault(error: unknown): DeviceFault {
  if (error instanceof DeviceFault) return error;
  return new DeviceFault("broken", error instanceof Error ? error.message : String(error), { cause: error });
}
