// Typed SNMP version 3 user of a printer.
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";

export type SnmpAuthentication = NonNullable<NonNullable<PrinterView["snmp"]>["authentication"]>;

export interface SnmpFields {
  readonly user: string;
  readonly authentication: SnmpAuthentication;
  readonly password: string;
  readonly encryption: string;
}

/** Says whether a user was typed: opened fields without a password keep the one that the box has, which is never shown. */
export const isTyped = (
  known: PrinterView["snmp"],
  { user, authentication, password, encryption }: SnmpFields,
): boolean =>
  password !== "" || encryption !== "" || user !== known?.user || authentication !== known.authentication;
