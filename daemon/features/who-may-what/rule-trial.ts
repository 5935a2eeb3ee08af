// Tries a print rule on the jobs of the last thirty days.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { noPrices } from "#domain/jobs/charges/price.ts";
import { hasTick } from "#domain/limits/access-right.ts";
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
  const printers = accounting.query({ name: "printers" });
  const prices = printers.map(
    ({ name, price }) => [name, accounting.query({ name: "price", price }) ?? noPrices(price)] as const,
  );
  const sites = new Map(
    accounting.query({ name: "units", kind: "site" }).map(({ unit }) => [unit.name, unit]),
  );
  const zones = printers.map(({ name, site = "" }) => [name, sites.get(site)?.zone ?? zone] as const);
  const oneSided = printers.flatMap(({ name, capabilities }) => (capabilities?.duplex === false ? name : []));
  const rights = accounting.query({ name: "rights" });
  const groups = Object.fromEntries(printers.map(({ name, groups = [] }) => [name, groups]));
  const free = Object.values(rights).some((row) => hasTick(row, "free", true)) && {
    free: { rights, groups },
  };
  const trial = await books.ruleTrial(
    { rule, zone, oneSided, zones: Object.fromEntries(zones), prices: Object.fromEntries(prices), ...free },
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
