// Writes a job's accounting code as each make reads it. Pure.
import type { AccountingCode } from "../../../domain/accounting-code.ts";
import { nameValue } from "../../../ipp-protocol/build.ts";
import type { Attribute } from "../../../ipp-protocol/message.ts";

/** A Konica Minolta account is named by a login, which may hold signs that end a PJL string. */
const plain = (text: string): string => text.replaceAll(/[^\x20-\x7e]|["();\\]/g, "");

/** PJL commands for a code, without `@PJL ` and line ends. None for makes that read no code there. */
export function pjlCodeCommands(accounting: AccountingCode | undefined): readonly string[] {
  const code = plain(accounting?.code ?? "");
  const account = plain(accounting?.account ?? "");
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
  make === "kyocera" ? `(${plain(code)}) statusdict /setmanagementnumber get exec\n` : undefined;

/** Job attributes for a code (PWG 5100.7). Xerox takes the account for a second identity, so it gets none that was not set. */
export function ippCodeAttributes(accounting: AccountingCode | undefined): readonly Attribute[] {
  if (accounting === undefined) return [];
  const { make, code, account = make === "xerox" ? undefined : code } = accounting;
  return [
    nameValue("job-accounting-user-id", code),
    ...(account === undefined ? [] : [nameValue("job-account-id", account)]),
  ];
}
