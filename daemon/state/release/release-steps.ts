// Turns what the decision of a release found into the steps that people read.

import type { Span } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type StepTopic, stepTopics } from "#domain/jobs/release-refusals.ts";
import {
  isQuestion,
  type PassedStepCode,
  type ReleaseStep,
  toRefusedStep,
} from "#domain/jobs/release-step.ts";
import { defaultRightsGroup } from "#domain/limits/access-right.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import { measureOf } from "#domain/limits/quota-usage.ts";
import type { User } from "#domain/people/user.ts";
import { addFacts, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { termKindOf } from "#domain/term-kind.ts";
import type { PricedJob, RuledPrint } from "../decide/jobs/payer-and-print-checks.ts";
import { describeShare, quotaAccountOf, quotaLimitsFor, unspentOf } from "../limits/remaining-quota.ts";
import { judgeStoredRight } from "../limits/rights.ts";
import { titleOfBudget } from "../money/budgets.ts";
import { computeLeftFor } from "../money/purse-funds.ts";
import { groupsOf } from "../people/groups.ts";
import { findStoredGroup } from "../people/units.ts";
import { calendarOf } from "../place-time.ts";
import { keys } from "../storage/keys.ts";
import type { View } from "../storage/transaction-view.ts";
import { findSizeQuestion } from "./size-question.ts";

/** What a decision had found when it ended. */
export interface ReleaseFindings {
  print?: RuledPrint;
  priced?: PricedJob;
  question?: Refusal | undefined;
  refusal?: Refusal;
}

/** The order in which a release is checked. What comes after a refusal has a step only if it refuses too. */
const checkOrder: readonly StepTopic[] = ["groups", "rule", "printer", "right", "quota", "payer"];

/** Lists the steps of a decision. `view` is a scratch view of the state before that decision. */
export function listSteps(
  view: View,
  user: User | undefined,
  found: ReleaseFindings,
  obstacles: readonly Refusal[] = [],
): readonly ReleaseStep[] {
  const { print, priced, question, refusal } = found;
  const refused = refusal && toRefusedStep(print ? nameOverruledGroup(view, print, refusal) : refusal);
  // A rule's need for approval is checked last, once the print has its price.
  const end =
    refused && !(priced && refused.topic === "rule") ? checkOrder.indexOf(refused.topic) : checkOrder.length;
  const passed = [
    ...(user ? [describeGroups(view, user)] : []),
    ...(print ? [describePrinter(print), ...describeRules(print), ...describeRights(view, print)] : []),
    ...(priced ? [...describeQuotas(view, priced), describePayer(view, priced)] : []),
  ].filter(({ topic, code }) => code === "rule-applies" || checkOrder.indexOf(topic) < end);
  const questions = [priced && findSizeQuestion(priced.quote), question];
  const told = [refusal, ...questions].map(
    (each) => each && obstacles.find(({ refused }) => refused === each.refused),
  );
  const others = obstacles
    .filter((each) => !told.includes(each))
    .map((each) => toRefusedStep(each, isQuestion(each) ? "asks" : "refused"));
  const isPayerRefused = others.some(({ topic, outcome }) => topic === "payer" && outcome === "refused");
  return [
    ...passed.filter(({ topic }) => topic !== "payer" || !isPayerRefused),
    ...questions.flatMap((each) => (each ? toRefusedStep(each, "asks") : [])),
    ...(refused ? [refused] : []),
    ...others,
  ].sort((a, b) => stepTopics.indexOf(a.topic) - stepTopics.indexOf(b.topic));
}

const pass = (topic: StepTopic, code: PassedStepCode, facts?: ReleaseStep["with"]): ReleaseStep => ({
  topic,
  outcome: "passed",
  code,
  ...defined({ with: facts }),
});

const describeSpan = (view: View, span: Span) => ({
  span,
  ...(span === "term" && { termKind: termKindOf(calendarOf(view)) }),
});

/** A person may have a thousand groups, and a sentence names only the nearest. */
const maxNamedGroups = 12;

function describeGroups(view: View, user: User): ReleaseStep {
  const groups = groupsOf(view, user);
  const titles = groups.slice(0, maxNamedGroups).map((name) => findStoredGroup(view, name)?.title ?? name);
  return groups.length === 0
    ? pass("groups", "no-group")
    : pass("groups", "groups", { groups: titles.join("\n"), n: groups.length });
}

function describePrinter({ printer, queue }: RuledPrint): ReleaseStep {
  if (queue.mode === "tracked") return pass("printer", "queue-tracked", { name: queue.title ?? queue.name });
  const code = printer.open?.hours.length ? "printer-in-hours" : "printer-open";
  return pass("printer", code, { name: printer.title ?? printer.name });
}

const describeRules = ({ ruled: { applied } }: RuledPrint): readonly ReleaseStep[] =>
  applied.length === 0
    ? [pass("rule", "no-rule")]
    : applied.map(({ id, title = id, action }) =>
        pass("rule", "rule-applies", { rule: id, title, action: action.do }),
      );

function describeRights(view: View, { user, printer, queue, quote }: RuledPrint): readonly ReleaseStep[] {
  if (queue.mode === "tracked") return [];
  const needed = quote.impressionsColor > 0 ? "print-color" : "print";
  const { group } = judgeStoredRight(view, groupsOf(view, user), needed, printer);
  return [
    pass("right", group === undefined ? "right-default" : "right-given", {
      function: needed,
      ...defined({ group }),
    }),
  ];
}

/** Adds to the refusal by a `never` one of the person's groups that says yes, as the fact `over`. */
function nameOverruledGroup(view: View, { user, printer }: RuledPrint, refusal: Refusal): Refusal {
  if (!isRefusedAs(refusal, "right-missing") || !refusal.with.never) return refusal;
  const needed = refusal.with.function === "print" ? "print" : "print-color";
  const over = groupsOf(view, user)
    .map((group) => judgeStoredRight(view, [group], needed, printer))
    .find(({ allowed, group = defaultRightsGroup }) => allowed && group !== defaultRightsGroup)?.group;
  return addFacts(refusal, defined({ over }));
}

function describeQuotas(view: View, { payer, activity, quote }: PricedJob): readonly ReleaseStep[] {
  if (!payer) return [pass("quota", "no-quota")];
  const steps = quotaLimitsFor(view, payer, activity).flatMap((limit) => {
    const { owner, unit: limited, quota } = limit;
    // A quota that offers pages plays no part when a budget or the establishment pays.
    if (quota.offered && !quote.offered) return [];
    if (limited === "color" && quote.impressionsColor === 0) return [];
    const account = quotaAccountOf(view, view.today, owner, limit);
    const unit = measureOf(limited, account);
    const name =
      owner.kind === "user" ? undefined : (view.get(keys.unit(owner.kind, owner.name))?.title ?? owner.name);
    const offered = quota.offered && quote.offered?.use[unit];
    const facts = {
      unit,
      left: unspentOf(view, payer.id, account),
      limit: account.limit,
      ...describeSpan(view, quota.span),
    };
    return pass("quota", quota.offered ? "quota-offers" : "quota-counts", {
      ...facts,
      ...defined({ name, offered }),
    });
  });
  return steps.length === 0 ? [pass("quota", "no-quota")] : steps;
}

function describePayer(view: View, { payer, quote, choice, isUncharged }: PricedJob): ReleaseStep {
  if (!payer || isUncharged) return pass("payer", "nobody-pays");
  const { total, purse, offered } = quote;
  if (offered && total === 0) return pass("payer", "offered", { value: offered.use.amount });
  const left = computeLeftFor(view, payer.id, purse);
  const facts = { total, ...defined({ left, purse, because: choice?.because, group: choice?.group }) };
  const owner = budgetOwnerOf(purse);
  const share = describeShare(view, view.today, payer.id, purse);
  const ofShare = share && { share: share.amount, ...describeSpan(view, share.span) };
  if (owner) return pass("payer", "budget-pays", { ...facts, ...ofShare, name: titleOfBudget(view, owner) });
  return pass("payer", purse ? "establishment-pays" : "credit-pays", facts);
}
