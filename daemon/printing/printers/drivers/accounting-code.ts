// Formats a job's accounting code for each printer make. Pure.
import type { AccountingCode } from "#domain/printers/accounting-code.ts";
import { nameValue } from "#ipp-protocol/build.ts";
import type { Attribute } from "#ipp-protocol/message.ts";

/**
 * Removes characters that would end a string in PJL (Printer Job Language). They can occur because, on Konica
 * Minolta printers, the account name is a user's login name.
 */
const sanitize = (text: string): string => text.replaceAll(/[^\x20-\x7e]|["();\\]/g, "");

/**
 * The PJL commands for a code, without `@PJL ` and line ends. Empty for makes that do not read codes from
 * PJL.
 */
export function pjlCodeCommands(accounting: AccountingCode | undefined): readonly string[] {
  const code = sanitize(accounting?.code ?? "");
  const account = sanitize(accounting?.account ?? "");
  switch (accounting?.make) {
    case "ricoh":
      return [`SET USERCODE="${code}"`];
    case "sharp":
      return [`SET ACCOUNTNUMBER="${code}"`];
    case "konica-minolta":
      // Type 0: the password is not encrypted.
      return ["SET KMCOETYPE=0", `SET KMSECTIONNAME="${account}"`, `SET KMSECTIONKEY2="${code}"`];
    case "xerox": {
      const pairs = [`XRX_USERID,${code}`, ...(account === "" ? [] : [`XRX_GENERALACCT,${account}`])];
      return pairs.map((pair) => `COMMENT OID_ATT_ACCOUNTING_INFORMATION_AVP "${pair}";`);
    }
    default:
      return [];
  }
}

/** The line that Kyocera's drivers put into their PostScript; undefined for other makes. */
export const postScriptCodeLine = ({ make, code }: AccountingCode): string | undefined =>
  make === "kyocera" ? `(${sanitize(code)}) statusdict /setmanagementnumber get exec\n` : undefined;

/**
 * Builds the IPP job attributes for an accounting code (PWG 5100.7). If no account name is given, the code is
 * also sent as the account name. That is not done for Xerox printers, which would read the code and the
 * account name as two separate identities.
 */
export function ippCodeAttributes(accounting: AccountingCode | undefined): readonly Attribute[] {
  if (accounting === undefined) return [];
  const { make, code, account = make === "xerox" ? undefined : code } = accounting;
  return [
    nameValue("job-accounting-user-id", code),
    ...(account === undefined ? [] : [nameValue("job-account-id", account)]),
  ];
}
