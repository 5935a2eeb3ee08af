// Checks, just before an approved request is carried out, that it is still what the approver was shown.
import type { Core } from "#core.ts";
import { isOverLimit, type LargeAct, requesterOf } from "#domain/access/approval.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { withUser } from "../find-user.ts";
import type { PathParams } from "../route.ts";
import type { StoredAct } from "./hold-back.ts";
import type { ActSize } from "./request-size.ts";

/** People join groups and spend credit while a request waits, so it may grow by this factor. */
const allowedGrowth = 1.1;

/**
 * Refuses a request whose sender has lost the route's permission, whose login now names another person, or
 * which has grown by more than needs no approval. `size` is what the request measures now.
 */
export function recheckApprovedAct(
  core: Core,
  act: LargeAct,
  { permission, call }: StoredAct,
  size: ActSize | undefined,
): Refusal | undefined {
  const { accounting } = core;
  const denied =
    permission && accounting.query({ name: "operator-refusal", by: requesterOf(act), permission });
  if (denied) return denied;
  const login = (call.params as PathParams | undefined)?.["login"];
  const named = act.user && login !== undefined ? withUser(core, login, ({ id }) => id) : act.user;
  if (isRefusal(named)) return named;
  const excess = (now = 0, approved = 0): number => Math.max(0, now - Math.ceil(approved * allowedGrowth));
  const hasGrown = isOverLimit(accounting.query({ name: "approval-rule" }), {
    people: excess(size?.people, act.people),
    amount: money(excess(size?.amount, act.amount)),
  });
  return named !== act.user || hasGrown ? refuse("changed-meanwhile") : undefined;
}
