// Form values for a printer's SNMPv3 user.
import type { PrinterView } from "#features/printers/routes/printers.ts";

export type SnmpAuthentication = NonNullable<NonNullable<PrinterView["snmp"]>["authentication"]>;

export interface SnmpFields {
  readonly user: string;
  readonly authentication: SnmpAuthentication;
  readonly password: string;
  readonly encryption: string;
}

/**
 * Says whether the user edited a printer's SNMP fields. The stored passwords are never shown, so saving
 * fields that were only viewed would overwrite those passwords.
 */
export const isSnmpEdited = (
  saved: PrinterView["snmp"],
  { user, authentication, password, encryption }: SnmpFields,
): boolean =>
  password !== "" || encryption !== "" || user !== saved?.user || authentication !== saved.authentication;
