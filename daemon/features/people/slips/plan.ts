// Works out who of the named people gets a slip or a link, and why the others do not.
import type { Core } from "#core.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { patronOf } from "#domain/people/patron.ts";
import { splitName } from "#domain/people/person-names.ts";
import { findSlipObstacle, type SlipReplaces } from "#domain/people/slip.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { type Language, say } from "#words/index.ts";
import { findPasswordSource } from "../password-source.ts";
import type { SkippedSlip, SlipOrder, SlipPreview } from "../routes/slips.ts";

/** Keeps a request within the time that clients wait. The same request again serves the rest. */
const maxSlips = 4_000;
/** Leaves room in the queue of mails for the box's other messages. */
const maxPendingMails = 4_000;

export interface Recipient {
  readonly user: User;
  readonly replaces: SlipReplaces;
}

interface SlipPlan {
  /** In the order of their classes, then of their surnames. */
  readonly recipients: readonly Recipient[];
  readonly skipped: readonly SkippedSlip[];
}

const surnameOf = ({ name }: User): string => splitName(name, false).last || name;

export async function planSlips(
  core: Core,
  order: SlipOrder,
  language: Language,
): Promise<SlipPlan | Refusal> {
  const { accounting, mailer, clock } = core;
  const byMail = order.by === "mail";
  if (byMail && !mailer.isSetUp) return refuse("slip-needs-mail");
  const reset = new Set(order.reset.map(normalizeLogin));
  const fit = new Map<string, Recipient>();
  const skipped: SkippedSlip[] = [];
  const skip = (
    { login, name }: Pick<User, "login" | "name">,
    why: Exclude<SkippedSlip["why"], "refused">,
  ): void => void skipped.push({ login, name, why, sentence: say(language, `slips.why.${why}`) });
  for await (const login of inTurns([...new Set(order.logins.map(normalizeLogin))], ({ length }) => length)) {
    const user = accounting.query({ name: "user-by-login", login });
    if (!user) {
      skip({ login, name: login }, "unknown");
      continue;
    }
    const replaces = reset.has(login) ? "password" : order.again ? "slip" : "nothing";
    const hasDirectory = patronOf(user) !== undefined || findPasswordSource(core, user) !== undefined;
    const codeCutoff = accounting.query({ name: "slip-code-cutoff" });
    const why = findSlipObstacle(user, { hasDirectory, byMail, replaces, now: clock.now(), codeCutoff });
    if (why) skip(user, why);
    else fit.set(user.id, { user, replaces });
  }
  const { compare } = new Intl.Collator(language, { numeric: true });
  const recipients = Array.from(fit.values(), (each) => ({
    ...each,
    surname: surnameOf(each.user),
  })).toSorted(
    (a, b) =>
      compare(a.user.department ?? "", b.user.department ?? "") ||
      compare(a.surname, b.surname) ||
      compare(a.user.name, b.user.name),
  );
  const room = byMail ? Math.max(0, maxPendingMails - mailer.pending().length) : maxSlips;
  for (const { user } of recipients.slice(room)) skip(user, "too-many");
  return { recipients: recipients.slice(0, room), skipped };
}

export async function previewSlips(
  core: Core,
  order: SlipOrder,
  language: Language,
): Promise<SlipPreview | Refusal> {
  const plan = await planSlips(core, order, language);
  return isRefusal(plan) ? plan : { given: plan.recipients.length, skipped: [...plan.skipped] };
}
