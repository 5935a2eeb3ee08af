// Converts a printer's accounting code (a code sent to the printer with each job) from its API form to its
// stored, encrypted form. The API never returns the code.

import { refuseWithoutSecret } from "#domain/access/secret-destination.ts";
import {
  type CodeSecret,
  isValidCodeForMake,
  type PrinterAccounting,
} from "#domain/printers/accounting-code.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { decryptCode } from "#printing/printers/accounting-codes.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { printerRoutes } from "./routes/printers.ts";

type AccountingInput = NonNullable<
  Call<(typeof printerRoutes)["PUT /api/v1/printers/{printer}"]>["body"]["accounting"]
>;

interface PrinterChange {
  readonly uri: string;
  readonly before: PrinterAccounting | undefined;
  /** True if the printer's new address must not get the saved code. */
  readonly isMoved: boolean;
}

/**
 * Validates the request and returns the accounting setting to store. Fields that the request omits keep their
 * values from `before`.
 */
export function parsePrinterAccounting(
  secrets: Pick<Secrets, "encrypt" | "decrypt">,
  input: AccountingInput,
  { uri, before, isMoved }: PrinterChange,
): PrinterAccounting | "none" | Refusal {
  const { make } = input;
  if (make === "none") return "none";
  if (make === "other" && !/^ipps?:/.test(uri)) return badInput("accounting.make", "code-needs-ipp");
  const stored = before && decryptCode(secrets, before);
  if (isMoved && input.code === undefined && stored?.code) return refuseWithoutSecret("accounting.code");
  const code = input.code ?? stored?.code ?? "";
  const account = input.account ?? stored?.account ?? "";
  if (!isValidCodeForMake(make, code)) return badInput("accounting.code", "accounting-code");
  const secret: CodeSecret = account === "" ? { code } : { code, account };
  const isSame = before !== undefined && JSON.stringify(stored) === JSON.stringify(secret);
  const payers = input.payers ?? before?.payers;
  return {
    make,
    ...(payers ? { payers: true } : {}),
    sealed: isSame ? before.sealed : secrets.encrypt(JSON.stringify(secret)),
  };
}
