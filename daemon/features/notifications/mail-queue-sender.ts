// Sends queued incident mails, and users' notifications by mail or push. Each is sent by the one box that
// claims it.

import { hash } from "node:crypto";
import type { Core } from "#core.ts";
import { maySeePrinter } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { asksForAnswer } from "#domain/jobs/job-question.ts";
import { currentAddressOf, roles } from "#domain/people/user.ts";
import { type MailOrder, mailWays, type RecoveryNotice } from "#domain/reports/mail-queue.ts";
import {
  approvalStepOf,
  isAboutBudget,
  isAboutGift,
  isAboutNewCard,
  isAboutNewPassword,
  isAboutScans,
  type Message,
  orderStepOf,
} from "#domain/reports/user-notification.ts";
import { minuteMs } from "#domain/time-units.ts";
import { boxOrigin } from "#features/network/index.ts";
import { isLeaversAddress } from "#features/people/index.ts";
import { isAboutOneMail } from "#runtime/mail/mail-failure.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { formatWhen } from "#words/format.ts";
import { fill, type Language, say, toFullLanguage } from "#words/index.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import { describeIncidentPrinter, signAlarm, type WrittenMail } from "./alarm-mail.ts";
import { buildChangeMails } from "./change-mail.ts";
import { findRecipientsByRole } from "./mail-recipients.ts";
import { createPushSender, type PushSender, sendPush } from "./push/sender.ts";
import type { NotificationsContext } from "./service.ts";
import { buildTonerMail } from "./toner-mail.ts";
import { wholeSentence } from "./user-messages.ts";

/**
 * How often to look for mails to send. A box claims a mail (reserves it, so that no other box sends it) only
 * after it has seen the mail's cause twice. This interval is short enough for the mail to leave within ten
 * seconds all the same.
 */
const claimEveryMs = 2_000;

/** Starts the task that regularly sends waiting mails and push messages. */
export const startMailSender = (context: NotificationsContext): ScheduledTask =>
  runEvery(claimEveryMs, "mail orders", () => sendQueuedMessages(context), context);

/**
 * Claims the queued messages, and sends those that no other box claimed first. A box without a mail server
 * claims only push messages.
 */
export async function sendQueuedMessages(
  context: NotificationsContext,
  send = createPushSender(context),
): Promise<void> {
  const { accounting, mailer } = context;
  await withdrawEndedIncidents(context);
  const waiting = accounting
    .query({ name: "mail-orders", ways: mailer.isSetUp ? mailWays : ["push"] })
    .filter((order) => !isLeftToOthers(context, order));
  if (waiting.length === 0) return;
  const claim = { name: "claim-mail-orders", by: { kind: "box", name: context.box } } as const;
  const claimed = await accounting.execute({ ...claim, ids: waiting.map(({ id }) => id) });
  const ids = "mine" in claimed ? claimed.mine : [];
  const mine = waiting.filter(({ id }) => ids.includes(id));
  for (const order of mine) {
    const topic = order.kind === "incident" && !order.isOver ? incidentTopic + order.id : undefined;
    if (order.kind !== "push") await sendMailOrder(context, order, topic);
  }
  if (mine.length > 0) await accounting.execute({ ...claim, ids, isOver: true });
  // Push messages are never retried, because the message is in the portal anyway.
  for (const order of mine) if (order.kind === "push") await pushToBrowsers(context, order, send);
}

const incidentTopic = "incident ";

/** A mail that could not leave while its incident lasted would arrive after "Solved", which any box may send. */
async function withdrawEndedIncidents({ accounting, mailer }: NotificationsContext): Promise<void> {
  const topics = new Set(
    mailer.pending().flatMap(({ topic }) => (topic?.startsWith(incidentTopic) ? topic : [])),
  );
  if (topics.size === 0) return;
  for (const [id, { boxes, since }] of Object.entries(accounting.query({ name: "incidents" })))
    if (boxes?.length > 0) topics.delete(`${incidentTopic}${id} ${since}`);
  for (const topic of topics) await mailer.withdraw(topic);
}

/** A box that reaches no mail server gives the other voters a minute to take a mail. */
function isLeftToOthers({ accounting, box, clock, mailer }: NotificationsContext, order: MailOrder): boolean {
  if (order.kind === "push" || Math.abs(clock.now() - order.at) >= minuteMs) return false;
  return (
    mailer.servers().every(({ failure }) => failure && !isAboutOneMail(failure)) &&
    accounting
      .query({ name: "boxes" })
      .some(({ id, role, removed }) => id !== box && role === "voter" && !removed)
  );
}

/** Hands the mails of an order to this box's own queue, from which they can be withdrawn by their `topic`. */
export async function sendMailOrder(
  context: NotificationsContext,
  order: MailOrder,
  topic?: string,
): Promise<void> {
  const site = ["incident", "toner", "change"].includes(order.kind) ? findSiteName(context) : undefined;
  for (const built of await buildMails(context, order)) {
    const signed = order.kind === "message" ? built : signAlarm(context, built);
    const mail = site ? { ...signed, subject: `${site}: ${signed.subject}` } : signed;
    const id = hash("sha256", `${order.id}\n${mail.to}`, "base64url");
    const user = order.kind === "message" ? order.user : undefined;
    const options = {
      id,
      ...defined({ topic, user }),
      ...(isAwaited(order) && { priority: "awaited" as const }),
    };
    if (!(await context.mailer.send(mail, options)))
      context.log.error("a mail was not sent: too many wait", { order: order.id });
  }
}

const isAwaited = (order: MailOrder): boolean =>
  order.kind === "message"
    ? approvalStepOf(order.message) !== undefined ||
      isAboutNewCard(order.message) ||
      isAboutNewPassword(order.message)
    : order.kind !== "toner";

type MessageOrder = MailOrder & { readonly kind: "message" | "push" };

/** Pushes a message to all of a user's browsers, and removes subscriptions that have ended. */
async function pushToBrowsers(
  context: NotificationsContext,
  { user: id, message }: MessageOrder,
  send: PushSender,
): Promise<void> {
  const language = chooseLanguage(context, context.accounting.query({ name: "user", id }));
  const page = pageOf(message);
  const notification = {
    title: subjectOf(language, message),
    text: formatMessage(context, language, message),
    page,
    tag: message.id,
  };
  const by = { kind: "box", name: context.box } as const;
  for (const address of context.accounting.query({ name: "push-addresses", user: id }))
    if ((await sendPush(context, address, notification, send)) === "gone")
      await context.accounting.execute({ name: "remove-push", by, user: id, endpoint: address.endpoint });
}

/** Returns the page of the users' web portal on which the recipient can act on a notification. */
function pageOf(message: Message): string {
  if (approvalStepOf(message) === "asked") return "/my/approvals";
  if (isAboutNewCard(message) || isAboutNewPassword(message)) return "/my/account";
  return message.event === "credit-low" && !isAboutBudget(message) ? "/my/account" : "/";
}

function subjectOf(language: Language, message: Message): string {
  const step = approvalStepOf(message);
  if (step) return say(language, `mail.approval.${step}`);
  const orderStep = orderStepOf(message);
  if (orderStep) return say(language, `mail.order.${orderStep}`);
  if (isAboutNewCard(message)) return say(language, "mail.card-added.subject");
  if (isAboutNewPassword(message)) return say(language, "mail.password-set.subject");
  if (isAboutGift(message)) return say(language, "message.gift.subject");
  if (isAboutScans(message)) return say(language, "portal.scans");
  if (asksForAnswer(message.problem)) return say(language, "message.waits.subject");
  return isAboutBudget(message)
    ? say(language, "mail.budget-low.subject", { name: String(message.facts?.["budget"]) })
    : say(language, `portal.notice.${message.event}`);
}

/** Says why the recipient gets a mail. */
function footerOf(language: Language, message: Message): string {
  if (approvalStepOf(message)) return say(language, "mail.approval.why");
  if (orderStepOf(message)) return say(language, "mail.order.why");
  if (isAboutNewCard(message)) return say(language, "mail.card-added.why");
  if (isAboutNewPassword(message)) return say(language, "mail.password-set.why");
  return say(language, isAboutBudget(message) ? "mail.budget-low.why" : "mail.message.why");
}

const formatMessage = (context: NotificationsContext, language: Language, message: Message): string =>
  wholeSentence(context, language, message, message.title || say(language, "portal.untitled"));

async function buildMails(context: NotificationsContext, order: MailOrder): Promise<readonly WrittenMail[]> {
  if (order.kind === "incident") return buildIncidentMails(context, order);
  if (order.kind === "recovery") return buildRecoveryMails(context, order);
  if (order.kind === "change")
    return buildChangeMails(context, order.change, findIncidentRecipients(context, order.id));
  if (order.kind === "toner")
    return findIncidentRecipients(context, order.id).map((recipient) => ({
      ...recipient,
      ...buildTonerMail(recipient.language, order),
    }));
  const user = context.accounting.query({ name: "user", id: order.user });
  const to = currentAddressOf(user, context.clock.now(), context.accounting.query({ name: "sources" }));
  if (!to) return [];
  const language = chooseLanguage(context, user);
  const text = formatMessage(context, language, order.message);
  // An approval or a quote is answered on a page, so a link that works only on the site is better than none.
  const isAsked = approvalStepOf(order.message) === "asked" || orderStepOf(order.message) === "quoted";
  const origin = boxOrigin(context, "outside") ?? (isAsked ? boxOrigin(context, "site") : "");
  return [
    {
      to,
      language,
      subject: subjectOf(language, order.message),
      text: [
        text,
        ...describeOrder(context, language, order.message),
        ...(origin ? [new URL(pageOf(order.message), origin).href] : []),
        ...(isAboutScans(order.message) ? [] : [footerOf(language, order.message)]),
      ].join("\n\n"),
    },
  ];
}

/** Returns the mail's lines for an order: its number, and the print room's note on the quote or the pickup details. */
function describeOrder({ accounting }: Core, language: Language, message: Message): string[] {
  const step = orderStepOf(message);
  if (!step) return [];
  const { number, answer } = message.facts ?? {};
  const { place, hours } = accounting.query({ name: "print-room" }) ?? {};
  const lines = [
    number !== undefined && say(language, "mail.order.number", { number: String(number) }),
    ...{ quoted: [answer], refused: [], printed: [place, hours] }[step],
  ].filter(Boolean);
  return lines.length > 0 ? [lines.join("\n")] : [];
}

/** Every administrator is notified, whoever else the settings name. */
function buildRecoveryMails(context: NotificationsContext, order: MailOrder & RecoveryNotice): WrittenMail[] {
  const { id, at, step, where } = order;
  const facts =
    order.step === "console"
      ? { address: order.address }
      : { login: context.accounting.query({ name: "user", id: order.user })?.login ?? "" };
  return findIncidentRecipients(context, id, [...context.config.mail.anomalies, "administrator"]).map(
    ({ to, language }) => ({
      to,
      language,
      subject: fill(language, `recovery.mail.${step}`, facts),
      text: [
        fill(language, `recovery.mail.${step}.text`, {
          ...facts,
          where,
          at: formatWhen(language, at, context.zone),
        }),
        say(language, step === "console" ? "recovery.mail.console.unexpected" : "recovery.mail.unexpected"),
      ].join("\n\n"),
    }),
  );
}

/** In a cluster any box may send a mail, so the sender's name in a subject would point at the wrong box. */
const findSiteName = ({ accounting, config }: NotificationsContext): string | undefined =>
  accounting.query({ name: "establishment" })?.name ||
  (accounting.query({ name: "boxes" }).length < 2 ? config.box.name : undefined);

async function buildIncidentMails(
  context: NotificationsContext,
  { id, texts, since, isOver }: MailOrder & { readonly kind: "incident" },
): Promise<readonly WrittenMail[]> {
  return findIncidentRecipients(context, id).flatMap(({ to, language }) => {
    const found = texts[toFullLanguage(language)];
    if (!found) return [];
    const at = formatWhen(language, since, context.zone);
    const subject = isOver
      ? say(language, "mail.incident.over", { sentence: found.sentence })
      : found.sentence;
    const text = [
      subject,
      ...(isOver ? [] : [found.remedy]),
      ...describeIncidentPrinter(context, language, id),
      say(language, "mail.incident.since", { at }),
    ];
    return [{ to, language, subject, text: text.join("\n\n") }];
  });
}

/**
 * Returns the recipients of incident mails. The setting lists mail addresses and roles; a role stands for all
 * users who have it, except those whose sites do not include the printer that the incident is about. The id
 * of an incident's mail begins with the finding's code and its subject. A leaver's address gets nothing.
 */
export function findIncidentRecipients(
  context: Core,
  id: string,
  configured: readonly string[] = context.settings.config.mail.anomalies,
): readonly { readonly to: string; readonly language: Language }[] {
  const found = new Map(
    configured
      .filter((each) => each.includes("@") && !isLeaversAddress(context, each))
      .map((to) => [to.toLowerCase(), context.config.language]),
  );
  const people = findRecipientsByRole(
    context,
    roles.filter((role) => configured.includes(role)),
  );
  const [, subject = ""] = id.split(" ");
  const printer = context.accounting.query({ name: "printer", printer: subject as PrinterName }) ?? {};
  for (const user of people.filter(({ scope }) =>
    maySeePrinter({ sites: [], departments: [], ...scope }, printer),
  ))
    found.set(user.email.toLowerCase(), toFullLanguage(chooseLanguage(context, user)));
  return [...found].map(([to, language]) => ({ to, language }));
}
