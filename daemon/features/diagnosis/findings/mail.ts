// Findings about mail: what cannot leave, a mailbox that cannot be read, and a secret that is about to expire.
import type { Core } from "#core.ts";
import { judgeSecretEnd } from "#domain/access/secret-expiry.ts";
import { dateAt } from "#domain/calendar.ts";
import { minuteMs } from "#domain/time-units.ts";
import {
  describeMailProblem,
  describeMailQueue,
  findIncidentRecipients,
  findMailRemedy,
} from "#features/notifications/index.ts";
import { parseTimestamp } from "#runtime/clock.ts";
import type { AccountState } from "#runtime/mail/account-health.ts";
import { isAboutOneMail, type MailFailure } from "#runtime/mail/mail-failure.ts";
import { maxQueuedMails } from "#runtime/mail/outgoing-mail-queue.ts";
import { listOAuthAccounts } from "#settings/server-passwords.ts";
import { formatDay } from "#words/format.ts";
import { type Language, say } from "#words/say.ts";
import type { FindingFacts } from "./finding.ts";

export function* checkMail(core: Core, language: Language): Iterable<FindingFacts> {
  yield* checkOutgoingMail(core, language);
  yield* checkBacklog(core, language);
  const mailbox = core.mailbox.state();
  if (mailbox?.failure) {
    const facts = { name: mailbox.user, ...explain(language, mailbox.failure) };
    yield { level: levelOf([mailbox]), code: "mailbox-unread", facts };
  }
  yield* checkSecretEnd(core, language);
}

function* checkOutgoingMail({ mailer }: Core, language: Language): Iterable<FindingFacts> {
  const pending = mailer.pending();
  if (mailer.isFull) yield { level: "needs", code: "mail-full", facts: { n: maxQueuedMails } };
  if (mailer.turnedAway > 0) yield { level: "advice", code: "mail-lost", facts: { n: mailer.turnedAway } };
  const givenUp = pending.filter(({ failedAt }) => failedAt !== undefined).length;
  if (givenUp > 0) yield { level: "advice", code: "mail-failed", facts: { n: givenUp } };
  // A server that limits the pace works as it should.
  const servers = mailer
    .servers()
    .map((state) =>
      state.failure?.problem === "busy" && !state.isLasting ? { ...state, failure: undefined } : state,
    );
  const broken = servers.filter(({ failure }) => failure && !isAboutOneMail(failure));
  if (broken[0]?.failure && broken.length === servers.length) {
    yield { level: levelOf(broken), code: "mail-stuck", facts: explain(language, broken[0].failure) };
    return;
  }
  for (const { server } of broken)
    yield { level: "advice", code: "mail-server", subject: server, facts: { server } };
  // Unlike the state of a server, a mail's last failure is still known after a restart.
  const [first, ...others] = pending.flatMap(({ failure, failedAt }) =>
    failure && failedAt === undefined && (failure.problem !== "busy" || isAboutOneMail(failure))
      ? failure
      : [],
  );
  if (first)
    yield {
      level: "advice",
      code: "mail-waits",
      facts: { n: others.length + 1, ...explain(language, first) },
    };
}

/** As a finding, a long queue shows in the consoles of the other boxes too. */
function* checkBacklog({ mailer, clock, zone }: Core, language: Language): Iterable<FindingFacts> {
  const outlook = mailer.outlook();
  if (outlook.pause?.failure.problem === "busy" || (outlook.doneAt ?? 0) > clock.now() + 2 * minuteMs)
    yield {
      level: "advice",
      code: "mail-queue",
      facts: { sentence: describeMailQueue(language, outlook, zone) },
    };
}

const levelOf = (states: readonly Pick<AccountState, "isLasting">[]): FindingFacts["level"] =>
  states.every(({ isLasting }) => isLasting) ? "needs" : "advice";

/** Leaves out the server's own words, which can name a recipient: more people see findings than settings. */
const explain = (language: Language, failure: MailFailure): Record<"reason" | "remedy", string> => ({
  reason: describeMailProblem(language, failure),
  remedy: findMailRemedy(language, failure) ?? say(language, "mail.remedy"),
});

/** Says nothing once the secret is refused as expired, since that is a finding already. */
function* checkSecretEnd(
  { config, clock, zone, mailer, mailbox }: Core,
  language: Language,
): Iterable<FindingFacts> {
  const { secretEndsOn } = config.mail.oauth;
  if (secretEndsOn === undefined || listOAuthAccounts(config).length === 0) return;
  if ([...mailer.servers(), mailbox.state()].some((state) => state?.failure?.cloud === "secret-expired"))
    return;
  const reminder = judgeSecretEnd(dateAt(clock.now(), zone), secretEndsOn);
  const facts = { day: formatDay(language, parseTimestamp(secretEndsOn), "UTC") };
  if (reminder) yield { level: reminder.isUrgent ? "needs" : "advice", code: "mail-secret-ends", facts };
}

/** The first administrator has no mail address, so a site may believe that it gets alerts and get none. */
export function* checkAlertRecipients(core: Core): Iterable<FindingFacts> {
  const { mailer, config, accounting } = core;
  if (!mailer.isSetUp || config.mail.anomalies.length === 0) return;
  if (accounting.query({ name: "role-holders" }).length > 0 && findIncidentRecipients(core, "").length === 0)
    yield { level: "advice", code: "alerts-unaddressed" };
}
