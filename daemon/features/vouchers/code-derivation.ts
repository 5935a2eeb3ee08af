// Derives voucher codes, and the lookup keys under which vouchers are stored.
import { createHash } from "node:crypto";
import { createVoucherCode, normalizeVoucherCode } from "../../domain/money/voucher-code.ts";
import { mapInTurns } from "../../runtime/event-loop.ts";
import type { Secrets } from "../../runtime/secrets.ts";

/**
 * Derives a batch's codes from the site's secret, so that sheets can be reprinted without storing the codes.
 */
export const deriveVoucherCodes = (
  { mac }: Pick<Secrets, "mac">,
  batch: string,
  count: number,
): Promise<string[]> => mapInTurns(Array(count).keys(), (i) => codeFrom(mac(`voucher ${batch} ${i}`)));

/**
 * Derives the code of the voucher that holds a visitor's leftover credit. The code is derived from the id of
 * the command that issues the voucher.
 */
export const deriveLeftoverVoucherCode = ({ mac }: Pick<Secrets, "mac">, command: string): string =>
  codeFrom(mac(`voucher of ${command}`));

const codeFrom = (mac: string): string => createVoucherCode(createHash("sha256").update(mac).digest());

/** The key under which a voucher is stored. It is an HMAC, so a copy of the state reveals no codes. */
export const voucherIndex = ({ mac }: Pick<Secrets, "mac">, code: string): string =>
  mac(`voucher code ${normalizeVoucherCode(code)}`);
