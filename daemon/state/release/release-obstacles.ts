// Lists everything that stands between a person and a print, by running the decision of a release past its refusals.

import { type PassedRefusals, reasonOfRefusal } from "#domain/jobs/release-refusals.ts";
import { missingCreditOf } from "#domain/jobs/release-step.ts";
import { withMonochrome } from "#domain/limits/print-rule.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import type { User } from "#domain/people/user.ts";
import {
  addFacts,
  isRefusal,
  isRefusedAs,
  lacksMoney,
  lacksOnlyColorRight,
  type Refusal,
} from "#domain/refusal.ts";
import type { PricedJob } from "../decide/jobs/payer-and-print-checks.ts";
import { decideRelease, listOpenQuestions, type ReleaseRequest } from "../decide/jobs/release-decision.ts";
import { waitsForActivity } from "../money/offered-activities.ts";
import { listGainedPurses } from "../money/purse-choice.ts";
import { checkCutOffBound, nameCutOffLimit } from "../money/usable-accounts.ts";
import type { StateReader } from "../storage/reader.ts";
import type { View } from "../storage/transaction-view.ts";
import type { ReleaseFindings } from "./release-steps.ts";
import { findSizeQuestion } from "./size-question.ts";

/** `found` is what the usual decision of this release found. `openView` gives a scratch view of the state before it. */
export function listObstacles(
  state: StateReader,
  openView: () => View,
  release: ReleaseRequest,
  { priced, refusal }: ReleaseFindings,
): readonly Refusal[] {
  // Nothing is checked after the credit, so there is no need to decide again.
  if (priced && (!refusal || isRefusedAs(refusal, "account-limit-reached")))
    return joinWithQuestions(openView(), release, priced, refusal ? [refusal] : []);
  const asSent = decidePastRefusals(state, openView(), release);
  const color = asSent.find(lacksOnlyColorRight);
  if (!color) return asSent;
  // Somebody who may not print in colour will print in black, so what else they lack is counted for that.
  const inBlack = decidePastRefusals(state, openView(), {
    ...release,
    ticket: withMonochrome(release.ticket),
  });
  const isPossible = inBlack.every(
    (each) =>
      !lacksOnlyColorRight(each) &&
      (reasonOfRefusal(each.refused).topic !== "printer" ||
        asSent.some(({ refused }) => refused === each.refused)),
  );
  if (!isPossible) return asSent;
  const markAsBlack = (each: Refusal): Refusal =>
    isRefusedAs(each, "account-limit-reached") ? addFacts(each, { ifBlack: 1 }) : each;
  return [color, ...inBlack.map(markAsBlack)];
}

function decidePastRefusals(state: StateReader, view: View, release: ReleaseRequest): readonly Refusal[] {
  const passed: PassedRefusals = [];
  let priced: PricedJob | undefined;
  const keepPrice = (found: PricedJob): undefined => {
    priced = found;
  };
  const outcome = decideRelease(
    view,
    { ...release, engines: state.engines, recalled: true },
    { checkRequester: keepPrice, checkFinalPrice: keepPrice },
    passed,
  );
  const last = isRefusal(outcome)
    ? nameCutOffLimit(state, outcome, priced)
    : checkCutOffBound(state, outcome.priced);
  // A price that a cut has raised is shown as the price.
  const refusals = [...passed, ...(last ? [last] : [])].filter(({ refused }) => refused !== "price-changed");
  return priced ? joinWithQuestions(view, release, priced, refusals) : refusals;
}

/** Puts the questions before missing credit. A purse's shortage is left out while an answer may change who pays. */
function joinWithQuestions(
  view: View,
  { job }: ReleaseRequest,
  priced: PricedJob,
  refusals: readonly Refusal[],
): readonly Refusal[] {
  const { payer, quote } = priced;
  const isRequired = ({ refused }: Refusal): boolean =>
    refused !== "activity-needed" || (payer !== undefined && waitsForActivity(view, payer));
  const asked = [findSizeQuestion(quote) ?? [], listOpenQuestions(view, priced, job)].flat();
  const questions = asked.filter(isRequired);
  const isPayerOpen =
    payer && asked.some(({ refused }) => refused === "activity-needed") && hasActivityBudget(view, payer);
  const certain = refusals.filter(
    (each) => !isPayerOpen || !(lacksMoney(each) || each.refused === "budget-stopped"),
  );
  const isCredit = (each: Refusal): boolean => missingCreditOf(each) !== undefined;
  const all = [...certain.filter((each) => !isCredit(each)), ...questions, ...certain.filter(isCredit)];
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}

const hasActivityBudget = (view: View, user: User): boolean =>
  listGainedPurses(view, undefined, user).some((purse) => budgetOwnerOf(purse)?.kind === "activity");
