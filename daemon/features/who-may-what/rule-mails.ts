// Sends the mails that print rules ask for, one for each matching print. Only the box that prints the job
// sends them.

import type { Core } from "#core.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { isLeaversAddress } from "#features/people/index.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import type { Mail } from "#runtime/mail/smtp.ts";
import { formatMoney } from "#words/format.ts";
import { languageOf, say } from "#words/index.ts";

/**
 * How many released jobs the box remembers having sent a print rule's mail for. They are remembered so that a
 * later change to such a job does not send the mail again.
 */
const maxRemembered = 1_000;

/**
 * Starts sending the mails that print rules ask for when a matching job is printed. Returns a function that
 * stops it.
 */
export function startRuleMails(core: Core): () => void {
  const { accounting, box, mailer, log } = core;
  const mailed = new Set<string>();
  return accounting.follow((fact) => {
    if (fact.kind !== "job" || fact.ended || phaseOf(fact.job) !== "printing") return;
    const id = fact.job.reservation;
    const reservation = id && accounting.query({ name: "reservation", id });
    if (reservation?.settler !== box || !reservation.quote.ruled || mailed.has(reservation.id)) return;
    mailed.add(reservation.id);
    for (const oldest of [...mailed].slice(0, -maxRemembered)) mailed.delete(oldest);
    for (const mail of buildRuleMails(core, fact.job, reservation))
      void mailer
        .send(mail)
        .catch((error: unknown) => log.error("a mail of a rule was not sent", { error, job: fact.job.id }));
  });
}

function buildRuleMails(core: Core, job: Job, { quote, printer }: Reservation): Mail[] {
  const { accounting, currency } = core;
  const applied = new Set(quote.ruled?.rules);
  const rules = accounting.query({ name: "rules" })?.rules.filter(({ id }) => applied.has(id)) ?? [];
  const language = languageOf(core.settings.config.language);
  const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const facts = {
    n: quote.impressions,
    name: owner ? owner.name : job.sender.named,
    printer: printerDisplayName(core, printer),
    price: formatMoney(language, quote.total, currency),
  };
  return rules.flatMap((rule: Rule) =>
    rule.action.do === "mail" && !isLeaversAddress(core, rule.action.to)
      ? [
          {
            to: rule.action.to,
            subject: say(language, "rule.mail.subject", { rule: rule.title ?? facts.printer }),
            text: say(language, "rule.mail.text", facts),
            language,
          },
        ]
      : [],
  );
}
