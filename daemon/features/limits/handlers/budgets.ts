// Budgets of departments and activities, for the first page of their managers.
import { reachOf } from "../../../domain/permissions.ts";
import type { User } from "../../../domain/user.ts";
import type { budgetRoutes } from "../routes/budgets.ts";
import type { Handlers } from "../../../http/handler.ts";
import { linesOf } from "./limits.ts";
import type { LimitsContext } from "../service.ts";

const mostLines = 20;

export const budgetHandlers: Handlers<typeof budgetRoutes, LimitsContext> = {
  "GET /api/v1/budgets": (deps, { me }) => {
    const { accounting } = deps;
    const isSeen = seenBy(deps, me);
    const owners = accounting.ask({ name: "quotas" }).flatMap(({ owner }) => (isSeen(owner) ? [owner] : []));
    const lines = owners.flatMap((owner) => {
      const kind = owner.kind as "department" | "activity";
      const title = accounting.ask({ name: "unit", kind, unit: owner.name })?.unit.title ?? owner.name;
      return linesOf(deps, accounting.ask({ name: "quota-lines", owner })).map((line) => ({
        ...line,
        title,
      }));
    });
    const part = ({ left, limit }: (typeof lines)[number]): number => (limit === 0 ? 0 : left / limit);
    return { lines: lines.toSorted((a, b) => part(a) - part(b)).slice(0, mostLines) };
  },
};

/** A head sees the budgets of their departments; activities belong to no department. */
function seenBy({ accounting }: LimitsContext, me: User | undefined) {
  const headed = accounting
    .ask({ name: "units", kind: "department" })
    .flatMap(({ unit }) => (unit.manager === me?.id ? [unit.name] : []));
  const reach = me ? reachOf(me, "reports.see", headed) : "everywhere";
  return ({ kind, name }: { readonly kind: string; readonly name: string }): boolean =>
    reach === "everywhere"
      ? kind === "department" || kind === "activity"
      : kind === "department" && reach.departments.includes(name);
}
