// Gives slips: stores the hashes of their secrets, then lays the slips out as a PDF or mails their links. The
// secrets themselves are not stored.
import { hash } from "node:crypto";
import { defined } from "#domain/defined.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { drawSlipSecrets } from "#features/sign-in/index.ts";
import { applyToEach } from "#http/bulk-actions.ts";
import { Fault } from "#runtime/faults.ts";
import { makeFileInThread } from "#runtime/file-threads/runner.ts";
import type { QueueOptions } from "#runtime/mail/pending-mail.ts";
import { formatLastWholeDay } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import type { SlipOrder, SlipResult } from "../routes/slips.ts";
import type { PeopleContext } from "../service.ts";
import { randomDigits } from "../sign-in-code-generator.ts";
import { describeNamesakes } from "./namesakes.ts";
import { planSlips, type Recipient } from "./plan.ts";
import type { PrintedSlip, SlipSheets } from "./slips-pdf.ts";

/** At most one code in ten is taken, so a free one is drawn long before. */
const maxCodeDraws = 20;
const maxNamedClasses = 3;

interface SlipRequest {
  readonly order: SlipOrder;
  readonly by: Actor;
  readonly language: Language;
  /** The address of the portal. */
  readonly page: string;
}

export async function giveSlips(
  context: PeopleContext,
  order: SlipOrder,
  by: Actor,
  language: Language,
): Promise<SlipResult | Refusal> {
  const plan = await planSlips(context, order, language);
  if (isRefusal(plan)) return plan;
  const request = { order, by, language, page: boxOrigin(context, "site") };
  const recipients = new Map(plan.recipients.map((recipient) => [recipient.user.login, recipient]));
  const given = new Map<string, PrintedSlip>();
  const { done, failed } = await applyToEach(
    context,
    language,
    [...recipients.keys()],
    async (login) => {
      const slip = await giveSlip(context, recipients.get(login) as Recipient, request);
      return isRefusal(slip) ? slip : void given.set(login, slip);
    },
    (login) => recipients.get(login)?.user.name ?? login,
  );
  const refused = failed.map(({ id, name, sentence }) => ({
    login: id,
    name,
    sentence,
    why: "refused" as const,
  }));
  const result = { given: done.length, skipped: [...refused, ...plan.skipped] };
  if (order.by === "mail" || done.length === 0) return result;
  const notes = describeNamesakes(
    plan.recipients.map(({ user }) => user),
    chooseLanguage(context, undefined, language),
  );
  const slips = done
    .flatMap((login) => given.get(login) ?? [])
    .map((slip) => ({ ...slip, ...defined({ namesake: notes.get(slip.login) }) }));
  const letterhead = context.accounting.query({ name: "letterhead" }) ?? { name: context.config.box.name };
  const title = nameSlips(slips, language);
  const sheets: SlipSheets = { title, slips, letterhead, page: shortAddressOf(request.page), language };
  try {
    const pdf = await makeFileInThread(new URL("./slips-thread.ts", import.meta.url), sheets);
    return { ...result, title, pdf: Buffer.from(pdf).toString("base64") };
  } catch (error) {
    // The slips are stored by now, so simply trying again would leave everybody out.
    context.log.error("slips were not laid out", { error });
    return refuse("slips-not-made");
  }
}

/**
 * Returns a title for a file of slips: the person's name for a single slip, or else the classes. `slips` must
 * be sorted by class.
 */
function nameSlips(slips: readonly PrintedSlip[], language: Language): string {
  const [only, another] = slips;
  if (only && !another) return say(language, "slips.file.one", { name: only.name });
  const classes = [...new Set(slips.flatMap(({ department }) => department || []))];
  const named = classes.length > maxNamedClasses ? `${classes[0]} … ${classes.at(-1)}` : classes.join(", ");
  return [say(language, "slips.count", { n: slips.length }), named].filter(Boolean).join(" - ");
}

const shortAddressOf = (origin: string): string => `${origin}/me`;

async function giveSlip(
  context: PeopleContext,
  { user, replaces }: Recipient,
  { order, by, language: fallback, page }: SlipRequest,
): Promise<PrintedSlip | Refusal> {
  const { accounting, secrets, random, zone } = context;
  const { password, link, hashes } = drawSlipSecrets(secrets, random, user.id);
  const mailTo = order.by === "mail" ? user.email : undefined;
  const digits = accounting.query({ name: "new-code-digits" });
  for (let draws = 0; draws < maxCodeDraws; draws++) {
    const code = order.codes && mailTo === undefined ? randomDigits(random, digits) : undefined;
    const stored = await accounting.execute({
      name: "give-slip",
      by,
      user: user.id,
      replaces,
      ...hashes,
      ...defined({ mailTo, code: code === undefined ? code : { index: secrets.codeIndex(code), digits } }),
    });
    if (isRefusal(stored) && stored.refused === "code-refused") continue;
    if (isRefusal(stored)) return stored;
    const language = chooseLanguage(context, user, fallback);
    const slip: PrintedSlip = {
      name: user.name,
      login: user.login,
      department: user.department ?? "",
      password,
      link: `${page}/my/welcome#${link}`,
      ...defined({ code: stored.slip?.code && code }),
      lastDay: formatLastWholeDay(language, stored.slip?.endsAt ?? 0, zone),
      language,
    };
    // The link of the slip before no longer works, so its mail must not leave.
    const topic = hash("sha256", `slip ${user.id}`, "base64url");
    if (user.slip?.mailed) await context.mailer.withdraw(topic);
    if (mailTo === undefined) return slip;
    const priority = order.logins.length === 1 ? "awaited" : "bulk";
    return mailLink(
      context,
      mailTo,
      { ...slip, page: shortAddressOf(page) },
      {
        topic,
        priority,
        user: user.id,
        keepsAddress: true,
        ...defined({ expiresAt: stored.slip?.endsAt }),
      },
    );
  }
  throw new Fault("overloaded", "no free code was drawn", { retry: "now" });
}

async function mailLink(
  { accounting, mailer, config }: PeopleContext,
  to: string,
  slip: PrintedSlip & Pick<SlipSheets, "page">,
  options: QueueOptions,
): Promise<PrintedSlip | Refusal> {
  const { name, login, link, page, lastDay: day, language } = slip;
  const site = accounting.query({ name: "establishment" })?.name ?? config.box.name;
  const subject = say(language, "mail.slip.subject", { site });
  const text = say(language, "mail.slip.text", { name, login, link, page, day, site });
  return (await mailer.send({ to, subject, text, language }, options)) ? slip : refuse("slip-needs-mail");
}
