// Finds problems about people that an administrator should see: sign-in codes that are too short, user
// directories, cards claimed by two users, and approvals that wait.
import type { Core } from "#core.ts";
import { keyStateOf } from "#domain/access/api-key.ts";
import { isAwaitingApproval } from "#domain/access/approval.ts";
import { isMetadataExpired } from "#domain/access/identity-provider.ts";
import { newCodeDigits, requiredCodeDigits } from "#domain/access/sign-in-code-length.ts";
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { describeSourceProblem, listEndingSecrets, listOpenDoubts } from "#features/directories/index.ts";
import { createServiceNeedCheck, describeAdvice, listOfferedProviders } from "#features/sign-in/index.ts";
import { findNameByLogin } from "#http/person-names.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { formatDay } from "#words/format.ts";
import { describeMetadataProblem } from "#words/problems/metadata-problem.ts";
import type { Language } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { type FindingFacts, joinNames, maxNamesShown } from "./finding.ts";

const usersPerTurn = 200;

/** Reports large transactions that wait for a second administrator's approval. */
export function* checkApprovals({ accounting, clock }: Core): Iterable<FindingFacts> {
  const n = accounting
    .query({ name: "large-acts" })
    .filter((act) => isAwaitingApproval(act, clock.now())).length;
  if (n > 0) yield { level: "advice", code: "approvals-wait", facts: { n } };
}

/** Reports a site whose administrator could not get back in by a code. */
export function* checkRecoveryCode({ accounting, scope }: Core): Iterable<FindingFacts> {
  if (scope) return;
  if (accounting.query({ name: "claimed" }) !== undefined && !accounting.query({ name: "recovery-code" }))
    yield { level: "advice", code: "recovery-code" };
}

/** Proposes to require a second factor of those who administer, and of the heads of budgets. */
export function* checkSecondFactors({ accounting, scope, config: { people } }: Core): Iterable<FindingFacts> {
  if (scope) return;
  if (!people.secondFactor && accounting.query({ name: "claimed" }) !== undefined)
    yield { level: "advice", code: "second-factor-roles" };
  if (!people.secondFactorForHeads && accounting.query({ name: "heads-budget" }))
    yield { level: "advice", code: "second-factor-heads" };
}

/** Reports API keys that ended with their maker's rights. */
export function* checkApiKeys({ accounting, clock }: Core): Iterable<FindingFacts> {
  for (const key of accounting.query({ name: "api-keys" }))
    if (keyStateOf(key, clock.now()) === "ended")
      yield { level: "advice", code: "key-ended", subject: key.name, facts: { name: key.name } };
}

/** Reports what people who have left still hold, or are still named in. */
export function* checkLeavers({ accounting, scope }: Core): Iterable<FindingFacts> {
  if (scope) return;
  for (const { login, name, leftSource } of accounting.query({ name: "role-holders" }))
    if (leftSource !== undefined)
      yield { level: "needs", code: "leaver-role", subject: login, facts: { person: name || login } };
  const titles = accounting.query({ name: "budgets" }).flatMap(({ owner }) => {
    const { manager, stopped, title = owner.name } = accounting.query({ name: "budget", owner }) ?? {};
    return manager && !stopped && accounting.query({ name: "user", id: manager })?.closed ? title : [];
  });
  if (titles.length > 0) yield { level: "advice", code: "leaver-head", facts: { names: joinNames(titles) } };
}

/**
 * Reports cards that one user tried to register but that belong to another user, often because the card
 * changed hands.
 */
export function* checkClaimedCards({ accounting, cardClaims }: DiagnosisContext): Iterable<FindingFacts> {
  for (const { user, index, ends } of cardClaims.recent()) {
    const claimant = accounting.query({ name: "user", id: user });
    const owner = accounting.query({ name: "user-by-card", indexes: [index] });
    if (claimant === undefined || owner === undefined || claimant.id === owner.id) continue;
    const facts = { ends, name: claimant.name || claimant.login, owner: owner.name || owner.login };
    yield { level: "advice", code: "card-claimed", subject: owner.login, facts };
  }
}

/** Reports the PINs of lists that were refused after their import had answered. */
export function* checkRefusedPins({ pins }: DiagnosisContext): Iterable<FindingFacts> {
  const people = pins.listRefused();
  const [first] = people;
  if (!first) return;
  const facts = { n: people.length, name: first.name || first.login };
  yield { level: "advice", code: "pins-refused", subject: first.login, facts };
}

/** Reports people who are not asked which of their activities pays, whichever way they got the second one. */
export function* checkUnaskedActivities({ accounting }: Core): Iterable<FindingFacts> {
  const { total: n } = accounting.query({
    name: "people",
    activityUnasked: true,
    words: [],
    closed: false,
    sort: "login",
    down: false,
    limit: 1,
  });
  if (n > 0) yield { level: "advice", code: "activity-unasked", facts: { n } };
}

export function* checkShortCodes(core: Core): Iterable<FindingFacts> {
  const people = core.accounting.query({ name: "short-codes" });
  if (people.length === 0) return;
  const names = people.map((user) => user.name || user.login);
  const users = core.accounting.query({ name: "user-count" });
  const facts = {
    n: people.length,
    logins: joinNames(names),
    login: names[0] ?? "",
    users,
    digits: requiredCodeDigits(users),
    asked: newCodeDigits(users),
  };
  yield { level: "needs", code: "codes-short", subject: people[0]?.login ?? "", facts };
}

/** Reports user directories and lists whose sync waits for a decision, has failed or soon will. */
export function* checkUserSources(
  { accounting, clock, zone }: Core,
  language: Language,
): Iterable<FindingFacts> {
  for (const { code, source, title, endsOn, isUrgent } of listEndingSecrets(
    accounting,
    dateAt(clock.now(), zone),
  )) {
    const facts = { name: title, day: formatDay(language, parseTimestamp(endsOn), "UTC") };
    yield { level: isUrgent ? "needs" : "advice", code, subject: source, facts };
  }
  for (const { name: subject, title: name = subject, paused } of accounting.query({ name: "sources" })) {
    const { awaits, problem, detail } = accounting.query({ name: "run", source: subject }) ?? {};
    const doubts = listOpenDoubts(accounting, subject);
    const units = doubts.filter((doubt) => doubt.kind !== "person");
    const n = doubts.length - units.length;
    if (n > 0) yield { level: "needs", code: "source-entry-doubt", subject, facts: { name, subject, n } };
    for (const { kind, name: unit, now } of units.slice(0, 1)) {
      const before = accounting.query({ name: "unit", kind, unit })?.unit.title ?? unit;
      yield { level: "needs", code: "source-doubt", subject, facts: { name, subject, before, now } };
    }
    if (awaits !== undefined)
      yield { level: "needs", code: "source-awaits", subject, facts: { name, subject, n: awaits } };
    else if (problem !== undefined && !paused)
      yield {
        level: "needs",
        code: "source-problem",
        subject,
        facts: { name, subject, problem: describeSourceProblem(language, problem, detail) },
      };
  }
}

/** Reports the powers and delegations that are on hold because somebody with fewer rights set a credential. */
export function* checkCredentials({ accounting, clock }: Core): Iterable<FindingFacts> {
  const nameOf = (login: string): string => findNameByLogin({ accounting }, login, clock.now()) ?? login;
  const { holders, delegates } = accounting.query({ name: "untrusted-users" });
  for (const { login, name } of holders.slice(0, maxNamesShown))
    yield { level: "advice", code: "credentials-untrusted", subject: login, facts: { name: name || login } };
  for (const { name, owner } of delegates.slice(0, maxNamesShown))
    yield {
      level: "advice",
      code: "delegate-untrusted",
      subject: name,
      facts: { name: nameOf(name), owner: nameOf(owner) },
    };
}

/**
 * Reports the offered sign-in services of which no administrator has said whether they sign in operators or people
 * of other domains, and those whose metadata cannot be read.
 */
export function* checkSignInServices(
  { accounting, clock }: Core,
  language: Language,
): Iterable<FindingFacts> {
  for (const provider of accounting.query({ name: "providers" })) {
    const { name: subject, title: name = subject, offered, operators } = provider;
    if (!offered) continue;
    const facts = { name, subject };
    if (operators === undefined) yield { level: "advice", code: "service-operators", subject, facts };
    const failed = provider.metadataRead?.failed;
    const isExpired = isMetadataExpired(provider, clock.now());
    if (failed || isExpired)
      yield {
        level: isExpired ? "needs" : "advice",
        code: isExpired ? "service-metadata-expired" : "service-metadata",
        subject,
        facts: {
          ...facts,
          problem: describeMetadataProblem(language, failed ?? { problem: "expired", told: "" }),
        },
      };
  }
}

/** Reports the offered sign-in services that let nobody in at this box. Expired metadata has a finding of its own. */
export function* checkFailingServices(context: DiagnosisContext, language: Language): Iterable<FindingFacts> {
  for (const provider of listOfferedProviders(context)) {
    const { name: subject, title: name = subject } = provider;
    const problem = context.providers.health.findProblem(provider);
    if (!problem || problem.code === "metadata-expired") continue;
    const facts = { name, problem: describeAdvice(language, problem) };
    yield { level: "needs", code: "service-failing", subject, facts };
  }
}

/** Reports the people who have no way to sign in, where a cloud or SCIM brings people without passwords. */
export async function checkWaysIn(context: DiagnosisContext): Promise<FindingFacts[]> {
  const { accounting, scope } = context;
  const hasCloud = accounting
    .query({ name: "sources" })
    .some(({ kind }) => kind === "cloud" || kind === "scim");
  if (scope || !hasCloud || listOfferedProviders(context).length > 0) return [];
  const needsService = createServiceNeedCheck(context);
  let n = 0;
  let after: UserId | undefined;
  do {
    const users = accounting.query({ name: "users-after", limit: usersPerTurn, ...defined({ after }) });
    n += users.filter((user) => !user.roles?.length && needsService(user)).length;
    after = users[usersPerTurn - 1]?.id;
    await yieldToEventLoop();
  } while (after);
  return n > 0 ? [{ level: "advice", code: "service-needed", facts: { n } }] : [];
}

/** Reports the accounts made here whose login a person of a source has too. The box cannot know if they are one. */
export function* checkSharedLogins({ accounting }: Core): Iterable<FindingFacts> {
  for (const { local, synced } of accounting.query({ name: "local-namesakes" }).slice(0, maxNamesShown)) {
    const facts = { login: local.login, name: synced.name || synced.login, other: synced.login };
    yield { level: "needs", code: "login-shared", subject: local.login, facts };
  }
}
