// Tries the release of a made-up document, and puts the answer into sentences.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { reasonOfRefusal, stepTopics } from "#domain/jobs/release-refusals.ts";
import type { Explanation, ReleaseStep } from "#domain/jobs/release-step.ts";
import type { User } from "#domain/people/user.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { findSizeQuestion } from "#state/release/size-question.ts";
import { type Language, say } from "#words/index.ts";
import { costSentence, stepSentence, waySentence } from "#words/printing/release-steps.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { TrialView, trialRoutes } from "./routes/trial.ts";

type TrialRequest = Call<(typeof trialRoutes)["POST /api/v1/limits/trial"]>["body"];

export function tryRelease(
  core: Core,
  user: User,
  request: TrialRequest,
  language: Language,
): TrialView | Refusal {
  const { accounting } = core;
  const { login: _login, printer, queue, at, ...document } = request;
  const { pages, colorPages, activity } = document;
  if (colorPages > pages) return badInput("colorPages", "too-big", { n: pages });
  if (queue !== undefined && !accounting.query({ name: "queue", queue })) return notFound("queue", queue);
  if (activity !== undefined && !mayUseActivity(core, user, activity)) return notFound("activity", activity);
  const answer =
    accounting.query({ name: "printer", printer }) &&
    accounting.query({ name: "try-release", user: user.id, printer, document, ...defined({ queue, at }) });
  return answer
    ? { ...toTrialView(core, answer, language), ...defined({ queue: answer.queue }) }
    : notFound("printer", printer);
}

const mayUseActivity = ({ accounting }: Core, { id }: User, activity: string): boolean =>
  accounting.query({ name: "activities-of", user: id, search: activity, limit: 1 }).activities[0]?.name ===
  activity;

function toTrialView(core: Core, explanation: Explanation, language: Language): TrialView {
  const { quote, refusal, steps } = explanation;
  const question = (quote && findSizeQuestion(quote)) ?? explanation.question;
  const verdict = refusal ? "refused" : question ? "asks" : "allowed";
  const reason = refusal ?? question;
  const sentence = reason && refusalSentence(language, reason, core.currency, core.zone);
  const { topic, obstacle } = refusal ? reasonOfRefusal(refusal.refused) : {};
  const refusedAt = topic ? stepTopics.indexOf(topic) : 0;
  const ways = explanation.ways.map((way) => ({
    way: way.way,
    ...("pages" in way ? { pages: way.pages } : "copies" in way ? { copies: way.copies } : {}),
    ...("missing" in way ? { missing: way.missing } : {}),
    ...toCost(way.quote),
    sentence: `${waySentence(language, way, core.currency)} ${costSentence(language, way.quote, core.currency)}`,
    steps: way.steps
      .filter((step) => stepTopics.indexOf(step.topic) >= refusedAt)
      .map((step) => toStepView(core, step, language)),
  }));
  const isOverBudget = obstacle === "budget";
  const isColorOnly = ways[0]?.way === "black" && obstacle !== "credit";
  const needsApproval = refusal?.refused === "rule-approval-needed";
  const title = needsApproval ? "approval" : isOverBudget ? "budget" : isColorOnly ? "color" : verdict;
  return {
    verdict,
    title: say(language, `trial.verdict.${title}`),
    summary:
      quote && !refusal
        ? costSentence(language, quote, core.currency)
        : (ways[0]?.sentence ?? sentence ?? ""),
    ...defined({ code: reason?.refused, sentence, cost: quote && toCost(quote) }),
    steps: steps.map((step) => toStepView(core, step, language)),
    ways,
  };
}

const toCost = ({ total, purse, offered }: Quote): NonNullable<TrialView["cost"]> => ({
  price: total,
  purse: purse ?? "credit",
  offered: offered?.use.pages ?? 0,
});

const toStepView = (
  { currency, zone }: Core,
  step: ReleaseStep,
  language: Language,
): TrialView["steps"][number] => ({
  topic: step.topic,
  outcome: step.outcome,
  code: step.code,
  facts: { ...step.with },
  title: say(language, `step.topic.${step.topic}`),
  sentence: stepSentence(language, step, currency, zone),
});
