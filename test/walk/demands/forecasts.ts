// Every forecast comes true: a quoted price is charged, and what is announced for a day happens then, not before.
import type { Complain, Demand, Judge } from "../demand.ts";
import type { Site } from "../site.ts";
import { isDone, isRequest, type Json, type Request } from "../steps.ts";
import { readLedger } from "./totals.ts";

async function watchRelease(site: Site, { params, body }: Request, complain: Complain): Promise<Judge> {
  // The price of a print room's order was set aside when its owner accepted it.
  const isOrdered = (await site.read("GET /jobs/{job}", { params }))?.order !== undefined;
  return async (answer) => {
    if (!isDone(answer) || isOrdered) return;
    const { reserved, impressions } = answer.json;
    if (body.shown !== undefined && reserved > body.shown)
      complain("more is reserved than was shown", { reserved, shown: body.shown });
    const job = await site.read("GET /jobs/{job}", { params });
    if (
      job?.state === "completed" &&
      (job.charged > reserved || job.impressions !== impressions || (job.charged < reserved && !job.offered))
    )
      complain("a whole print differs from its quote", { quote: answer.json, job });
  };
}

const readForecasts = async (
  site: Site,
): Promise<Readonly<Record<"users" | "budgets" | "lines" | "keys", Json[]>>> => ({
  ...(await site.read("GET /users")),
  ...(await site.read("GET /budgets")),
  ...(await site.read("GET /api-keys")),
});

/** Nobody does anything while time passes, so nothing can excuse a forecast. */
async function watchTime(site: Site, complain: Complain): Promise<Judge> {
  const before = await readForecasts(site);
  // Reading a statement books the free credit that is due already, which is not the one that is announced.
  for (const { login, nextGrant } of before.users)
    if (nextGrant) await site.read("GET /ledger/statements/{login}", { params: { login } });
  const rowsBefore = (await readLedger(site)).length;
  // A print that is under way may end meanwhile, and cost money.
  const hasReservations = (): boolean => site.box.scan("/q/reservation/").length > 0;
  const wasPrinting = hasReservations();
  return async () => {
    const after = await readForecasts(site);
    const isStillPrinting = hasReservations();
    const rows = (await readLedger(site)).slice(rowsBefore);
    // So may a document that was just sent to a queue which prints by itself.
    const isPrinting =
      wasPrinting ||
      isStillPrinting ||
      rows.some(({ kind, impressions }) => kind === "job" && impressions > 0);
    const today = site.dayOf();
    const expect = (isTrue: boolean, what: string, ...evidence: unknown[]): void => {
      if (!isTrue) complain(what, { today, evidence });
    };
    for (const user of before.users) {
      const now = after.users.find(({ id }) => id === user.id);
      const hasEnded = user.endsAt !== undefined && user.endsAt <= site.now;
      // An account is closed only once its print has been charged.
      if (user.endsAt !== undefined && !isPrinting)
        expect(hasEnded === (!now || now.closed), "an account does not end on its day", user, now);
      // An act that a second administrator has approved is carried out a moment later, as is a test print's refund.
      const isActedOn = rows.some(
        ({ user: id, by, kind }) => id === user.id && (by.kind !== "box" || kind === "refund"),
      );
      if (!now || hasEnded || isPrinting || isActedOn) continue;
      expect(
        now.grants.every(({ until }: Json) => until >= today),
        "free credit outlasts its last day",
        now,
      );
      expect(now.own === user.own, "a person's own money changes with time alone", user, now);
      const given = rows.flatMap(({ user: id, legs }) =>
        id === user.id && legs?.some(({ account }: Json) => account === "grants") ? legs : [],
      );
      const isGiven = given.some(
        ({ account, amount }) => account === `user.${user.id}` && amount === user.nextGrant?.amount,
      );
      if (user.nextGrant)
        expect(
          isGiven === user.nextGrant.day <= today,
          "the next free credit does not come as announced",
          user.nextGrant,
          given,
        );
    }
    for (const { purse, balance, refill, lastDay = today } of isPrinting ? [] : before.budgets) {
      const now = after.budgets.find((budget) => budget.purse === purse);
      if (lastDay < today) expect(now.stopped !== undefined, "a budget pays after its last day", now);
      else if (!refill?.next || refill.next > today)
        expect(now.balance === balance, "a budget changes before its refill", balance, now);
      else {
        const least =
          refill.way === "add"
            ? Math.min(balance + refill.amount, refill.ceiling ?? Infinity)
            : refill.amount;
        expect(
          now.balance >= least && (now.refill.next ?? "~") > today,
          "a budget is not refilled as announced",
          balance,
          refill,
          now,
        );
      }
    }
    for (const { kind, name, unit, used, next } of isPrinting ? [] : before.lines) {
      const now = after.lines.find((line) => line.kind === kind && line.name === name && line.unit === unit);
      if (now)
        expect(now.used === (next <= today ? 0 : used), "a quota does not renew on its day", next, used, now);
    }
    for (const { endsAt = Infinity, state } of after.keys)
      expect(state !== "works" || endsAt > site.now, "an API key outlasts its end", endsAt);
  };
}

export const forecasts: Demand = {
  watch(site, action, complain) {
    if ("passMs" in action && !site.isCut) return watchTime(site, complain);
    return isRequest(action) && action.route.endsWith("/release")
      ? watchRelease(site, action, complain)
      : undefined;
  },
};
