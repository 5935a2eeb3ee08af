// Derives voucher codes, and the lookup keys under which vouchers are stored.
import { createHash } from "node:crypto";
import type { Accounting } from "#accounting.ts";
import { createDigitCode, createVoucherCode, normalizeVoucherCode } from "#domain/money/voucher-code.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { mapInTurns } from "#runtime/event-loop.ts";

/**
 * Derives a batch's codes from the site's secret, so that sheets can be reprinted without storing the codes.
 */
export const deriveVoucherCodes = (
  { mac }: Pick<Secrets, "mac">,
  batch: string,
  count: number,
): Promise<string[]> =>
  mapInTurns(Array(count).keys(), (i) => createVoucherCode(digest(mac(`voucher ${batch} ${i}`))));

interface VoucherParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "mac">;
}

export const findVoucher = ({ accounting, secrets }: VoucherParts, code: string) =>
  accounting.query({ name: "voucher", voucher: voucherIndex(secrets, code) });

/**
 * Derives the code of a visitor's leftover credit from the id of the command that issues its voucher. A voucher that
 * was issued under a code with letters keeps it.
 */
export function deriveLeftoverVoucherCode(parts: VoucherParts, command: string): string {
  const random = digest(parts.secrets.mac(`voucher of ${command}`));
  const lettered = createVoucherCode(random);
  return findVoucher(parts, lettered) ? lettered : createDigitCode(random);
}

const digest = (mac: string): Uint8Array => createHash("sha256").update(mac).digest();

/** The key under which a voucher is stored. It is an HMAC, so a copy of the state reveals no codes. */
export const voucherIndex = ({ mac }: Pick<Secrets, "mac">, code: string): string =>
  mac(`voucher code ${normalizeVoucherCode(code)}`);
