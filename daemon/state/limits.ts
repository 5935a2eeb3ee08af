// Answers what people may do and how much, and which mails go out.
import { left } from "../domain/account.ts";
import { unreachable } from "../domain/bug.ts";
import { outstanding } from "../domain/allowance.ts";
import type { AccountId, UserId } from "../domain/ids.ts";
import { limitsIn, type QuotaLine, spanAt } from "../domain/quota.ts";
import { measureOf } from "../domain/quota-usage.ts";
import type { User } from "../domain/user.ts";
import { creditNow } from "./credit.ts";
import { keys } from "./keys.ts";
import type { Answer, Query } from "./queries.ts";
import { limitsFor, quotaAccountOf, quotaOf } from "./quotas.ts";
import type { StateReader } from "./reader.ts";

export type LimitQuery = Query<
  | "due-grants"
  | "grant-plans"
  | "quotas"
  | "quota-lines"
  | "rights"
  | "report-mails"
  | "mail-orders"
  | "incidents"
  | "open-alerts"
  | "push-addresses"
  | "rules"
  | "former-rules"
>;

/** Answers what people may do, and how much. */
export function limitQuestion(query: LimitQuery, state: StateReader): Answer<LimitQuery["name"]> {
  switch (query.name) {
    case "quotas":
      return [...state.scan("/q/quota/"), ...Object.values(state.get(keys.groupQuotas) ?? {})];
    case "quota-lines":
      return quotaLines(state, query);
    case "due-grants":
      return dueGrants(state, query);
    case "grant-plans":
      return state.get(keys.grantPlans) ?? {};
    case "rights":
      return state.get(keys.rights) ?? {};
    case "report-mails":
      return Object.values(state.get(keys.reportMails) ?? {});
    case "mail-orders":
      return state.get(keys.mailOrders) ?? [];
    case "push-addresses":
      return state.get(keys.pushAddresses(query.user)) ?? [];
    case "incidents":
      return state.get(keys.incidents) ?? {};
    case "open-alerts":
      return state.get(keys.alerts(query.device)) ?? [];
    case "rules":
      return state.get(keys.rules);
    case "former-rules":
      return [...state.scan("/q/rules-before/")].sort((a, b) => (b.version ?? 0) - (a.version ?? 0));
    default:
      return unreachable(query);
  }
}

function quotaLines(state: StateReader, { owner, activity }: Query<"quota-lines">): QuotaLine[] {
  const user = owner.kind === "user" ? state.get(keys.user(owner.name as UserId)) : undefined;
  const quota = user ? undefined : quotaOf(state, owner);
  const limits = user
    ? limitsFor(state, user, activity)
    : quota && owner.kind !== "group"
      ? limitsIn(quota).map((each) => ({ ...each, owner }))
      : [];
  return limits.map((each) => {
    const account = quotaAccountOf(state, state.at, each.owner, each);
    return {
      owner: each.owner,
      unit: measureOf(each.unit, account),
      limit: account.limit,
      used: account.limit - account.balance,
      left: Math.max(0, left(account)),
      span: each.quota.span,
      next: spanAt(each.quota, state.at).next,
      aside: account.allowances > 0 ? asideFor(state, account.id) : [],
    };
  });
}

function dueGrants(state: StateReader, { after, limit }: Query<"due-grants">): Answer<"due-grants"> {
  const page = [
    ...state.scan("/q/user/", { limit, ...(after === undefined ? {} : { after: keys.user(after) }) }),
  ];
  const isDue = ({ id }: User): boolean => creditNow(state, id, state.at)?.isDue ?? false;
  const last = page.at(-1);
  return {
    users: page.filter(isDue).map(({ id }) => id),
    ...(page.length === limit && last ? { next: last.id } : {}),
  };
}

/** Part of an account that is set aside for each box. */
const asideFor = (state: StateReader, account: AccountId): QuotaLine["aside"] =>
  [...state.scan("/q/box/")].flatMap(({ id }) => {
    const record = state.get(keys.allowance(id, account));
    const amount = record ? outstanding(record) : 0;
    return amount > 0 ? [{ box: id, amount }] : [];
  });
