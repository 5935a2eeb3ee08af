// Tries a print rule on the jobs of the last thirty days.
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { noPrices } from "#domain/jobs/charges/price.ts";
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
  const sites = new Map(
    accounting.query({ name: "units", kind: "site" }).map(({ unit }) => [unit.name, unit]),
  );
  const printers = accounting
    .query({ name: "printers" })
    .map(({ name, groups = [], price, site = "", capabilities }) => ({
      name,
      groups,
      profile: accounting.query({ name: "price", price }) ?? noPrices(price),
      zone: sites.get(site)?.zone ?? zone,
      isOneSided: capabilities?.duplex === false,
    }));
  const rights = accounting.query({ name: "rights" });
  const trial = await books.ruleTrial({ rule, printers, rights }, clock.now() - trialPeriodMs);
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
