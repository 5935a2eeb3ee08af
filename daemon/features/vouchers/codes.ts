// Codes of vouchers.
import { createHash } from "node:crypto";
import { typedCode, voucherCode } from "../../domain/voucher.ts";
import type { Secrets } from "../../runtime/secrets.ts";

/** Codes are made from the site's secret: sheets can be printed again, and no box keeps a list of them. */
export const codesOf = ({ mac }: Pick<Secrets, "mac">, batch: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => codeFrom(mac(`voucher ${batch} ${i}`)));

/** Code of a voucher for the rest of a visit's money, by the command that gives it. */
export const restCode = ({ mac }: Pick<Secrets, "mac">, command: string): string =>
  codeFrom(mac(`voucher of ${command}`));

const codeFrom = (mac: string): string => voucherCode(createHash("sha256").update(mac).digest());

/** Key of a card in the state: a copy of the state alone reveals no code. */
export const voucherIndex = ({ mac }: Pick<Secrets, "mac">, code: string): string =>
  mac(`voucher code ${typedCode(code)}`);
