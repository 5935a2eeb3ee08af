// The receipt of a whole visit. Only the visitor's own browser gets its key, which outlasts their session and then
// turns their unused money into a voucher. Until they ask, that money stays listed as owed.
import type { Core } from "../../../core.ts";
import { type CommandId, userAccount, type UserId } from "../../../domain/ids.ts";
import { listVat, mergeVat } from "../../../domain/money/vat.ts";
import { isUserActive } from "../../../domain/people/user.ts";
import { notFound } from "../../../domain/refusal.ts";
import { totalAmount } from "../../../domain/sum.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { giveRestAsVoucher } from "../../people/index.ts";
import { createVisitKey, readVisitKey } from "./links.ts";
import { buildVisitReceipt, listVisitRows } from "./receipt.ts";

const ownCreditOf = ({ accounting }: Core, user: UserId): number =>
  accounting.query({ name: "user-credit", user })?.own ?? 0;

export const describeOwnReceipt = (core: Core, user: UserId) => ({
  key: createVisitKey(core, user),
  exists: ownCreditOf(core, user) > 0 || listVisitRows(core, user).length > 0,
});

export function buildWholeReceipt(core: Core, key: string) {
  const user = readVisitKey(core, key);
  const visitor = user && core.accounting.query({ name: "user", id: user });
  // A visitor who has bought a card has an account, which this key does not open.
  if (!user || (visitor && visitor.visit === undefined)) return undefined;
  const rows = listVisitRows(core, user);
  const receipt = buildVisitReceipt(core, { user, changeFrom: 0, count: rows.length });
  if (!receipt) return undefined;
  const sumOf = (kind: "top-up" | "refund"): number =>
    totalAmount(
      rows
        // Coins that a hopper did not give are credited again, and are no payment.
        .filter((row) => row.kind === kind && !row.id.includes(".rest/"))
        .flatMap(({ legs }) => legs.filter(({ account }) => account === userAccount(user))),
    );
  const ended = !visitor || !isUserActive(visitor, core.clock.now());
  return {
    ...receipt,
    total: receipt.total - sumOf("refund"),
    vat: [...mergeVat(rows.flatMap((row) => listVat(row)))],
    visit: { paid: sumOf("top-up"), left: ownCreditOf(core, user), ended },
  };
}

export function giveVoucherByKey(core: Core, key: string) {
  const user = readVisitKey(core, key);
  if (!user) return notFound("receipt", "QR");
  const id = `rest.${uuidv7(core.clock.now(), core.random)}` as CommandId;
  return giveRestAsVoucher(core, user, { kind: "box", name: core.box }, id);
}
