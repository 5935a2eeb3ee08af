// Converts the password that a printer demands from its API form to its stored, encrypted form.
import { type PrinterLogin, protocolOf } from "#domain/printers/printing.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";

interface LoginChange {
  readonly uri: string;
  readonly before: PrinterLogin | undefined;
}

/** The same password keeps its ciphertext, so that giving it again is no change of the printer. */
export function parsePrinterLogin(
  secrets: Pick<Secrets, "encrypt" | "decrypt">,
  { user, password }: { readonly user: string; readonly password: string },
  { uri, before }: LoginChange,
): PrinterLogin | "none" | Refusal {
  if (user === "") return "none";
  if (protocolOf(uri) !== "ipp") return badInput("login.user", "login-needs-ipp");
  const isSame = before !== undefined && secrets.decrypt(before.sealed) === password;
  return { user, sealed: isSame ? before.sealed : secrets.encrypt(password) };
}
