// The accounting code of a printer, between the API and its record. No answer tells a code.
import {
  type CodeMake,
  type CodeSecret,
  fitsMake,
  type PrinterAccounting,
} from "../../domain/accounting-code.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { unsealCode } from "../../printing/printers/accounting-codes.ts";

interface AccountingInput {
  readonly make: CodeMake | "none";
  readonly payers?: boolean;
  readonly code?: string;
  readonly account?: string;
}

/** The setting to store. What the request leaves out stays as it is in `before`. */
export function readAccounting(
  secrets: Pick<Secrets, "seal" | "unseal">,
  input: AccountingInput,
  { uri, before }: { readonly uri: string; readonly before: PrinterAccounting | undefined },
): PrinterAccounting | "none" | Refusal {
  const { make } = input;
  if (make === "none") return "none";
  if (make === "other" && !/^ipps?:/.test(uri))
    return refuse("bad-input", { field: "accounting.make", detail: "code-needs-ipp" });
  const kept = before && unsealCode(secrets, before);
  const code = input.code ?? kept?.code ?? "";
  const account = input.account ?? kept?.account ?? "";
  if (!fitsMake(make, code))
    return refuse("bad-input", { field: "accounting.code", detail: "accounting-code" });
  const secret: CodeSecret = account === "" ? { code } : { code, account };
  const isSame = before !== undefined && JSON.stringify(kept) === JSON.stringify(secret);
  const payers = input.payers ?? before?.payers;
  return {
    make,
    ...(payers ? { payers: true } : {}),
    sealed: isSame ? before.sealed : secrets.seal(JSON.stringify(secret)),
  };
}
