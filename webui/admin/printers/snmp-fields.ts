// Form values for a printer's SNMPv3 user.
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";

export type SnmpAuthentication = NonNullable<NonNullable<PrinterView["snmp"]>["authentication"]>;

export interface SnmpFields {
  readonly user: string;
  readonly authentication: SnmpAuthentication;
  readonly password: string;
  readonly encryption: string;
}

/**
 * Says whether the SNMP fields were edited. Fields that were only opened must not overwrite the stored
 * passwords, which are never shown.
 */
export const isSnmpEdited = (
  saved: PrinterView["snmp"],
  { user, authentication, password, encryption }: SnmpFields,
): boolean =>
  password !== "" || encryption !== "" || user !== saved?.user || authentication !== saved.authentication;
