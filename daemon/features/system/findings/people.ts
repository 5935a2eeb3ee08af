// Findings about people: short codes, directories, disputed cards, and approvals that wait.
import type { Core } from "../../../core.ts";
import { isAwaited } from "../../../domain/approval.ts";
import { codeDigits, codeDigitsToSet } from "../../../domain/user.ts";
import type { Language } from "../../../words/say.ts";
import { problemSentence } from "../../directories/index.ts";
import type { SystemContext } from "../service.ts";
import { type FindingFacts, mostNamed } from "./finding.ts";

/** Large acts that wait for a second administrator. */
export function* approvals({ accounting, clock }: Core): Iterable<FindingFacts> {
  const n = accounting.query({ name: "large-acts" }).filter((act) => isAwaited(act, clock.now())).length;
  if (n > 0) yield { level: "advice", code: "approvals-wait", facts: { n } };
}

/** Cards that one person wanted and another has: often one that changed hands. */
export function* claimedCards({ accounting, cardClaims }: SystemContext): Iterable<FindingFacts> {
  for (const { user, index, ends } of cardClaims.recent()) {
    const claimant = accounting.query({ name: "user", id: user })?.login;
    const owner = accounting.query({ name: "user-by-card", indexes: [index] })?.login;
    if (claimant === undefined || owner === undefined || claimant === owner) continue;
    yield { level: "advice", code: "card-claimed", subject: owner, facts: { ends, name: claimant, owner } };
  }
}

export function* codes(deps: Core): Iterable<FindingFacts> {
  const people = deps.accounting.query({ name: "short-codes" });
  if (people.length === 0) return;
  const named = people.slice(0, mostNamed).map((user) => user.login);
  const users = deps.accounting.query({ name: "user-count" });
  const logins = [...named, ...(people.length > named.length ? ["…"] : [])].join(", ");
  const facts = {
    n: people.length,
    logins,
    login: named[0] ?? "",
    users,
    digits: codeDigits(users),
    asked: codeDigitsToSet(users),
  };
  yield { level: "needs", code: "codes-short", subject: facts.login, facts };
}

/** Directories and lists that wait for a decision, or that cannot be read. */
export function* sources({ accounting }: Core, language: Language): Iterable<FindingFacts> {
  for (const { name: subject, title: name = subject, paused } of accounting.query({ name: "sources" })) {
    const { awaits, problem, detail } = accounting.query({ name: "run", source: subject }) ?? {};
    if (awaits !== undefined)
      yield { level: "needs", code: "source-awaits", subject, facts: { name, n: awaits } };
    else if (problem !== undefined && !paused)
      yield {
        level: "needs",
        code: "source-problem",
        subject,
        facts: { name, problem: problemSentence(language, problem, detail) },
      };
  }
}
