// Mails of print rules: the address in a rule is told of each print that the rule matches. The box that prints it sends them, once.
import type { Core } from "../../core.ts";
import type { Job } from "../../domain/job.ts";
import type { Reservation } from "../../domain/reservation.ts";
import type { Rule } from "../../domain/rule.ts";
import type { Mail } from "../../runtime/mail/smtp.ts";
import { formatMoney } from "../../words/format.ts";
import { languageOf, say } from "../../words/index.ts";
import { printerName } from "../../http/printer-titles.ts";

/** Releases whose mails were sent, so that a later change of their job sends none again. */
const mostRemembered = 1_000;

/** The answer ends it. */
export function mailRules(deps: Core): () => void {
  const { accounting, box, mailer, log } = deps;
  const told = new Set<string>();
  return accounting.follow((fact) => {
    if (
      fact.kind !== "job" ||
      fact.ended ||
      fact.job.reservation === undefined ||
      told.has(fact.job.reservation)
    )
      return;
    const reservation = accounting.query({ name: "reservation", id: fact.job.reservation });
    if (reservation?.settler !== box || !reservation.quote.ruled) return;
    told.add(reservation.id);
    for (const oldest of [...told].slice(0, -mostRemembered)) told.delete(oldest);
    for (const mail of mailsFor(deps, fact.job, reservation))
      void mailer
        .send(mail)
        .catch((error: unknown) => log.error("a mail of a rule was not sent", { error, job: fact.job.id }));
  });
}

function mailsFor(deps: Core, job: Job, { quote, printer }: Reservation): Mail[] {
  const { accounting, currency } = deps;
  const applied = new Set(quote.ruled?.rules);
  const rules = accounting.query({ name: "rules" })?.rules.filter(({ id }) => applied.has(id)) ?? [];
  const language = languageOf(deps.settings.config.language);
  const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const facts = {
    n: quote.impressions,
    name: owner ? owner.name : job.sender.named,
    title: job.title,
    printer: printerName(deps, printer),
    price: formatMoney(language, quote.total, currency),
  };
  return rules.flatMap((rule: Rule) =>
    rule.action.do === "mail"
      ? [
          {
            to: rule.action.to,
            subject: say(language, "rule.mail.subject", { rule: rule.title ?? rule.id }),
            text: say(language, "rule.mail.text", facts),
            language,
          },
        ]
      : [],
  );
}
