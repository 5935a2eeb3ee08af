// Answers a terminal's price queries with the decision that a release would get.
import { isDeepStrictEqual } from "node:util";
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, UserId } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import {
  afterOtherJobs,
  certainRefusalOf,
  type Explanation,
  isQuestion,
  isShortage,
  missingCreditOf,
} from "#domain/jobs/release-step.ts";
import { budgetOwnerOf } from "#domain/limits/purse.ts";
import type { LongWork } from "#domain/long-work.ts";
import { addFacts, isRefusal, lacksApproval, type Refusal } from "#domain/refusal.ts";
import type { PriceAnswer, PriceQuery } from "#terminals/job-selection.ts";

/**
 * `findObstacle` returns what only this box knows against a job: that it needs its PIN, or has lost its document.
 * `findAtPrinter` does the same for a job that still has a price, such as at a printer that needs its user's PIN.
 */
export function* answerPriceQueries(
  accounting: Accounting,
  queries: readonly PriceQuery[],
  findObstacle: (job: JobId) => Refusal | undefined,
  findAtPrinter: (query: PriceQuery) => Refusal | undefined = () => undefined,
): LongWork<readonly PriceAnswer[]> {
  const answers = new Map<PriceQuery, PriceAnswer>();
  for (const query of queries) {
    const answer = findObstacle(query.job);
    if (answer) answers.set(query, { answer });
  }
  const open = queries
    .filter((query) => !answers.has(query))
    .toSorted((a, b) => (a.together?.place ?? 0) - (b.together?.place ?? 0) || rankOf(a) - rankOf(b));
  for (const run of Map.groupBy(open, ({ job, together }) => (together ? "" : job)).values()) {
    const byJob = [...Map.groupBy(run, ({ job }) => job).values()];
    const jobs = byJob.map((asked) => {
      const { job, ticket, stoppedAfter } = asked[0] as PriceQuery;
      const printers = asked.map(({ printer }) => printer);
      return stoppedAfter === undefined ? { job, ticket, printers } : { job, stoppedAfter, printers };
    });
    const explain = (some: typeof jobs, isPaid: boolean) =>
      accounting.query({ name: "explain-many-releases", jobs: some, depth: "first-ways", isPaid });
    const unpaid = yield* explain(jobs, false);
    // What prints without paying keeps its price. The amount to pay has to do for all the others after it.
    const short = jobs.filter((_, n) => unpaid[n]?.every(({ refusal }) => refusal));
    const order = [...jobs.filter((job) => !short.includes(job)), ...short];
    const paid = jobs.length > 1 && short.length > 0 ? yield* explain(order, true) : [];
    const explanations = jobs.flatMap(
      (job, n) => (short.includes(job) ? paid[order.indexOf(job)] : undefined) ?? unpaid[n] ?? [],
    );
    const before = unpaid.flat();
    // The credit is that before the first job, because the terminal adds up the prices itself.
    const credits = new Map<string | undefined, Explanation["credit"]>();
    for (const [n, query] of byJob.flat().entries()) {
      const explanation = explanations[n] as Explanation;
      const owner = accounting.query({ name: "job", id: query.job })?.sender.user;
      if (!credits.has(owner)) credits.set(owner, before[n]?.credit);
      const priced = toPriceAnswer({ ...explanation, ...defined({ credit: credits.get(owner) }) });
      const answer = jobs.length > 1 ? clarifyRemainder(accounting, query, priced.answer) : priced.answer;
      const obstacles = [findAtPrinter(query) ?? [], explanation.obstacles ?? []].flat();
      const isBlocked = obstacles.some((each) => !isQuestion(each) && missingCreditOf(each) === undefined);
      const isDeferred = !isRefusal(answer) && (isBlocked || isPayerOpen(accounting, owner, explanation));
      answers.set(query, {
        ...(isDeferred ? { defersPayment: true } : priced),
        ...(isBlocked ? { obstacles } : {}),
        ...defined({ isCounted: priced.isCounted }),
        answer,
      });
      yield;
    }
  }
  return queries.map((query) => answers.get(query) as PriceAnswer);
}

/** Says whether a job must first be given an activity, whose budget may then pay for it. */
function isPayerOpen(
  accounting: Accounting,
  owner: UserId | undefined,
  { obstacles = [], refusal }: Explanation,
): boolean {
  if (!owner || !obstacles.some(({ refused }) => refused === "activity-needed")) return false;
  // Missing credit is listed as an obstacle only where no answer would change the payer.
  if (missingCreditOf(refusal) !== undefined) return !obstacles.some(missingCreditOf);
  const { choices = [], hasMore = false } = accounting.query({ name: "purses", user: owner }) ?? {};
  return hasMore || choices.some(({ purse }) => budgetOwnerOf(purse)?.kind === "activity");
}

/** Answers for one job alone, without its ways out. */
export function answerPriceQuery(
  accounting: Accounting,
  { job, printer, ticket }: PriceQuery,
): PriceAnswer["answer"] {
  const jobs = [{ job, ticket, printers: [printer] }];
  const [explanation] = accounting.query({ name: "explain-releases", jobs, depth: "verdict" }).flat();
  return toPriceAnswer(explanation as Explanation).answer;
}

/**
 * A job that prints with others is priced on what they would leave. Its offer must still name what is left now, and
 * its refusal must say that they are counted.
 */
function clarifyRemainder(
  accounting: Accounting,
  query: PriceQuery,
  answer: Quote | Refusal,
): Quote | Refusal {
  if (isRefusal(answer)) {
    const isOwnFault = !isShortage(answer) || isDeepStrictEqual(answer, answerPriceQuery(accounting, query));
    return isOwnFault ? answer : afterOtherJobs(answer);
  }
  if (!answer.offered) return answer;
  const { job, printer, ticket } = query;
  const alone = accounting.query({ name: "quote", job, printer, ticket });
  const left = isRefusal(alone) ? undefined : alone.offered?.left;
  return { ...answer, offered: { ...answer.offered, ...defined({ left }) } };
}

/** Puts first the printer that the user chose. */
const rankOf = ({ printer, together }: PriceQuery): number => (together?.at === printer ? 0 : 1);

function toPriceAnswer(explanation: Explanation): PriceAnswer {
  const { quote, credit, isCounted, ways } = explanation;
  const refusal = certainRefusalOf(explanation);
  const canBePaid = missingCreditOf(refusal) !== undefined && credit !== undefined;
  const missing = refusal?.with?.here === undefined ? undefined : missingCreditOf(refusal);
  const black = ways.find(({ way }) => way === "black");
  const shownRefusal =
    refusal && black && lacksApproval(refusal) ? addFacts(refusal, { inBlack: black.quote.total }) : refusal;
  return {
    answer: quote && (!refusal || canBePaid) ? quote : (shownRefusal as Refusal),
    ...defined({ credit, missing, isCounted, ruled: refusal && quote?.ruled?.becomes }),
    ...(refusal && ways.length > 0 ? { ways } : {}),
  };
}
