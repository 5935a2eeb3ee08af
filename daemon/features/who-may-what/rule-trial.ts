// Tries a print rule on the jobs of the last thirty days.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { findNameByLogin } from "#http/person-names.ts";
import type { HandlerAnswer } from "#http/route.ts";
import type { Language } from "#words/index.ts";
import { toIneffectiveField } from "./ineffective-rules.ts";
import type { ruleRoutes } from "./routes/rules.ts";

/** A rule is tested against the prints of the last thirty days. */
const trialPeriodMs = 30 * 24 * 60 * 60_000;

type TrialAnswer = HandlerAnswer<(typeof ruleRoutes)["POST /api/v1/rules/trial"]>;

/** Tells which jobs the rule would have affected, and what it would have saved at today's prices. */
export async function tryRule(core: Core, rule: Rule, language: Language): Promise<TrialAnswer> {
  const { accounting, books, zone, clock } = core;
  const prices = accounting.query({ name: "printers" }).flatMap(({ name, price }) => {
    const profile = accounting.query({ name: "price", price });
    return profile ? [[name, profile] as const] : [];
  });
  const trial = await books.ruleTrial(
    { rule, zone, prices: Object.fromEntries(prices) },
    clock.now() - trialPeriodMs,
  );
  const jobs = trial.jobs.map(({ number, title, at, login }) => ({
    number,
    title,
    at,
    ...defined({ login, userName: findNameByLogin({ accounting }, login, at) }),
  }));
  const stored = accounting.query({ name: "rules" })?.rules ?? [];
  const place = stored.findIndex(({ id }) => id === rule.id);
  const rules = place < 0 ? [...stored, rule] : stored.with(place, rule);
  const checked = await toIneffectiveField(core, language, rules, [rule]);
  return { ...trial, saved: { ...trial.saved }, jobs, unknown: [...trial.unknown], ...checked };
}
