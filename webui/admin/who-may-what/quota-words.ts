// Describes a quota in words.
import type { QuotaView } from "../../../daemon/features/who-may-what/routes/quotas.ts";
import type { Words } from "../../shared/words.tsx";

/** Names the limits of a quota, such as "100 pages and €5.00". */
export function describeLimits(
  { say, money, language }: Words,
  {
    pages,
    sheets,
    color,
    amount,
  }: Pick<QuotaView, "sheets"> & Partial<Record<"pages" | "color" | "amount", number | undefined>>,
): string {
  return new Intl.ListFormat(language).format([
    ...(pages === undefined ? [] : [say(sheets ? "may.quota.sheets" : "may.quota.pages", { n: pages })]),
    ...(color === undefined ? [] : [say("may.quota.color", { n: color })]),
    ...(amount === undefined ? [] : [money(amount)]),
  ]);
}
