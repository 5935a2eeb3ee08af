// Writes the mail that says whom a change harmed that nobody watched, in the lines of the console's panel.
import { hasPermission } from "#domain/access/role-permissions.ts";
import { roles } from "#domain/people/user.ts";
import { toConsequencesView } from "#http/consequences-view.ts";
import { findReach } from "#http/operator-scope.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { describeCauses } from "#words/change-causes.ts";
import { listConsequences } from "#words/consequences.ts";
import { formatWhen } from "#words/format.ts";
import type { Language } from "#words/index.ts";
import type { WrittenMail } from "./alarm-mail.ts";
import { findRecipientsByRole } from "./mail-recipients.ts";
import type { NotificationsContext } from "./service.ts";

/**
 * Each recipient reads only of the people within their reach, and gets no mail if none of those is harmed. One who may
 * not see people reads their number.
 */
export async function buildChangeMails(
  context: NotificationsContext,
  id: string,
  recipients: readonly { readonly to: string; readonly language: Language }[],
): Promise<WrittenMail[]> {
  const configured: readonly string[] = context.settings.config.mail.anomalies;
  const holders = findRecipientsByRole(
    context,
    roles.filter((role) => configured.includes(role)),
  );
  const mails: WrittenMail[] = [];
  for (const { to, language } of recipients) {
    const user = holders.find(({ email }) => email.toLowerCase() === to);
    const hidesPeople = user !== undefined && !hasPermission(user, "people.see");
    const within = user ? findReach(context, user, hidesPeople ? "jobs.see" : "people.see") : "everywhere";
    const [change] = await finishInTurns(context.accounting.query({ name: "noticed-changes", id, within }));
    if (!change) continue;
    const view = toConsequencesView(context, change.consequences, language, { isPast: true, hidesPeople });
    const text = [
      `${describeCauses(language, change.causes)} · ${formatWhen(language, change.at, context.zone)}`,
      listConsequences(language, view).join("\n"),
    ];
    mails.push({ to, language, subject: view.harms[0]?.sentence ?? "", text: text.join("\n\n") });
  }
  return mails;
}
