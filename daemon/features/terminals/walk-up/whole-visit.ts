// The receipt of a whole visit. Its key outlasts the visitor's session, perhaps in a shared browser, so all that is
// worth money also takes the visit's code: reading its vouchers, and turning the unused rest into one.
import { z } from "zod";
import type { Core } from "#core.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import { listVat, mergeVat } from "#domain/money/vat.ts";
import { isUserActive } from "#domain/people/user.ts";
import { notFound } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { giveRestAsVoucher, listVouchers } from "#features/people/index.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { VoterAct } from "#runtime/voter-act.ts";
import type { TerminalsContext } from "../service.ts";
import { createVisitKey, readVisitKey } from "./links.ts";
import { buildVisitReceipt, listVisitRows } from "./receipt.ts";

const ownCreditOf = ({ accounting }: Core, user: UserId): number =>
  accounting.query({ name: "user-credit", user })?.own ?? 0;

export const describeOwnReceipt = (core: Core, user: UserId) => ({
  key: createVisitKey(core, user),
  exists: ownCreditOf(core, user) > 0 || listVisitRows(core, user).length > 0,
});

export async function buildWholeReceipt(
  core: TerminalsContext,
  { key, code }: { readonly key: string; readonly code?: string },
  address: string,
) {
  const user = readVisitKey(core, key);
  const visitor = user && core.accounting.query({ name: "user", id: user });
  // A visitor who has bought a card has an account, which this key does not open.
  if (!user || (visitor && visitor.visit === undefined)) return undefined;
  const refusal = code === undefined ? undefined : await core.visits.checkCode(user, code, address);
  if (refusal) return refusal;
  const rows = listVisitRows(core, user);
  const receipt = buildVisitReceipt(core, { user, changeFrom: 0, count: rows.length });
  if (!receipt) return undefined;
  const sumOf = (kind: "top-up" | "refund" | "reversal"): number =>
    totalAmount(
      rows
        // Coins that a hopper did not give are credited again, and are no payment.
        .filter((row) => (row.kind === kind || row.means === kind) && !row.id.includes(".rest/"))
        .flatMap(({ legs }) => legs.filter(({ account }) => account === userAccount(user))),
    );
  const ended = !visitor || !isUserActive(visitor, core.clock.now());
  const { voucher: _last, ...figures } = receipt;
  return {
    ...figures,
    total: receipt.total - sumOf("refund"),
    vat: [...mergeVat(rows.flatMap((row) => listVat(row)))],
    visit: {
      paid: sumOf("top-up"),
      refunded: 0 - sumOf("reversal"),
      left: ownCreditOf(core, user),
      ended,
      vouchers: listVouchers(core, rows).map((each) => (code === undefined ? { amount: each.amount } : each)),
      deskReceipts: rows.flatMap(({ kind, till }) =>
        kind === "top-up" &&
        till?.receipt &&
        !core.accounting.query({ name: "till", till: till.name })?.till.automatic
          ? [till.receipt]
          : [],
      ),
      givesVoucher: true,
    },
  };
}

const text = z.string().max(1_024);
const voucherRequest = z.object({ key: text, code: text, address: text });

/** Turns the rest of a visit into a voucher. The visit's session may have ended, so its code is the proof. */
export const giveVoucherByKey: VoterAct<
  TerminalsContext,
  z.infer<typeof voucherRequest>,
  { readonly code: string; readonly amount: Money }
> = {
  path: "give-visit-voucher",
  request: voucherRequest,
  async carryOut(core, { key, code, address }) {
    const user = readVisitKey(core, key);
    if (!user) return notFound("receipt", "QR");
    const refusal = await core.visits.checkCode(user, code, address);
    if (refusal) return refusal;
    await core.catchUp();
    return giveRestAsVoucher(
      core,
      user,
      { kind: "box", name: core.box },
      uuidv7(core.clock.now(), core.random),
    );
  },
};
