// Says in the reader's language why mail did not leave or a mailbox was not read, and what to do about it.
import { defined } from "#domain/defined.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { MailFailure } from "#runtime/mail/mail-failure.ts";
import type { QueueOutlook } from "#runtime/mail/outgoing-mail-queue.ts";
import { formatWhen } from "#words/format.ts";
import { describeFeatureProblem, explainConnectionLine } from "#words/problems/connection-failure.ts";
import { fill, isKey, type Language, say } from "#words/say.ts";

/** Returns the reason as a part of a sentence. */
export const describeMailProblem = (language: Language, { problem }: MailFailure): string =>
  say(language, `detail.mail-${problem}`);

/** Returns what an administrator can do, where there is more to say than the reason. */
export function findMailRemedy(
  language: Language,
  { problem, cloud, told }: MailFailure,
): string | undefined {
  const connection = explainConnectionLine(language, told);
  if (connection) return connection;
  const own = `mail.remedy.${cloud ?? problem}`;
  if (isKey(own)) return fill(language, own, { detail: told });
  return cloud && describeFeatureProblem(language, `source.problem.${cloud}`, told);
}

/** Returns the reason, the remedy and the server's own words, which can name a recipient. */
export function describeMailFailure(language: Language, failure: MailFailure): string {
  const { cloud, told } = failure;
  return [
    `${describeMailProblem(language, failure).replace(/^./, (first) => first.toUpperCase())}.`,
    findMailRemedy(language, failure),
    !cloud && told !== "" && !explainConnectionLine(language, told) && say(language, "mail.told", { told }),
  ]
    .filter(Boolean)
    .join(" ");
}

/** Describes one mail's failure in a list. The advice for a paused queue is given once, with the server. */
export const describeOwnFailure = (language: Language, failure: MailFailure): string =>
  failure.pausesQueue
    ? say(language, "mail.told", { told: failure.told })
    : describeMailFailure(language, failure);

/** Says how many mails wait, and until about when. */
export function describeMailQueue(
  language: Language,
  { waiting, doneAt, pause }: QueueOutlook,
  zone: string,
): string {
  return [
    say(language, "mail.queue", { n: waiting }),
    pause && say(language, "mail.queue.paused", { at: formatWhen(language, pause.until, zone) }),
    doneAt && say(language, "mail.queue.done", { at: formatWhen(language, doneAt, zone) }),
  ]
    .filter(Boolean)
    .join(" ");
}

export function refuseMail(language: Language, failure: MailFailure): Refusal {
  const remedy = findMailRemedy(language, failure);
  return refuse("mail-failed", {
    detail: `mail-${failure.problem}`,
    told: failure.told,
    ...defined({ remedy }),
  });
}
