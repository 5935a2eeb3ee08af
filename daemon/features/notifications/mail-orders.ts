// Mails about incidents, and messages to people by mail: each is sent by the one box that claims it.
import { hash } from "node:crypto";
import { isWaiting, type MailOrder } from "../../domain/mail-order.ts";
import type { Message } from "../../domain/message.ts";
import { roles } from "../../domain/user.ts";
import type { Mail } from "../../runtime/mail/smtp.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { formatWhen } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { messageSentence } from "../../words/messages.ts";
import { languageFor, peopleWith } from "./mail-recipients.ts";
import { push, type PushSender, senderWith } from "./push/sender.ts";
import { publicOrigin } from "../network/index.ts";
import type { NotificationsContext } from "./service.ts";

/** A mail leaves within ten seconds of its cause: it is seen, seen again after a moment, and claimed. */
const claimEveryMs = 2_000;

/** Starts the task that regularly sends waiting mails and push messages. */
export const sendMailOrders = (deps: NotificationsContext): ScheduledTask =>
  every(claimEveryMs, "mail orders", () => sendOrdered(deps), deps);

/** Claims the waiting orders and sends those that this box got. Without a mail server it claims push messages only. */
export async function sendOrdered(deps: NotificationsContext, send = senderWith(deps)): Promise<void> {
  const { accounting, mailer, log } = deps;
  const now = deps.clock.now();
  const waiting = accounting
    .query({ name: "mail-orders" })
    .filter((order) => isWaiting(order, now) && (order.kind === "push" || mailer.isSetUp));
  if (waiting.length === 0) return;
  const claim = { name: "claim-mail-orders", by: { kind: "box", name: deps.box } } as const;
  const claimed = await accounting.execute({ ...claim, ids: waiting.map(({ id }) => id) });
  const ids = "mine" in claimed ? claimed.mine : [];
  const mine = waiting.filter(({ id }) => ids.includes(id));
  for (const order of mine) {
    if (order.kind === "push") continue;
    for (const mail of await mailsOf(deps, order))
      if (!(await mailer.send(mail, hash("sha256", `${order.id}\n${mail.to}`, "base64url"))))
        log.error("a mail was not sent: too many wait", { order: order.id });
  }
  if (mine.length > 0) await accounting.execute({ ...claim, ids, isOver: true });
  // A message on a device is sent at once or not at all: it is on the page.
  for (const order of mine) if (order.kind === "push") await pushOrdered(deps, order, send);
}

type MessageOrder = MailOrder & { readonly kind: "message" | "push" };

/** To every browser of the person; those that want no more are forgotten. */
async function pushOrdered(
  deps: NotificationsContext,
  { user: id, message }: MessageOrder,
  send: PushSender,
): Promise<void> {
  const language = languageFor(deps, deps.accounting.query({ name: "user", id }));
  const page = pageOf(message);
  const shown = {
    title: say(language, `portal.notice.${message.event}`),
    text: sentenceOf(deps, language, message),
    page,
  };
  const by = { kind: "box", name: deps.box } as const;
  for (const address of deps.accounting.query({ name: "push-addresses", user: id }))
    if ((await push(deps, address, shown, send)) === "gone")
      await deps.accounting.execute({ name: "remove-push", by, user: id, endpoint: address.endpoint });
}

/** Page of the portal where a person acts on a message. */
const pageOf = ({ event }: Message): string => (event === "credit-low" ? "/my/account" : "/");

const sentenceOf = ({ currency, zone }: NotificationsContext, language: Language, message: Message): string =>
  messageSentence(language, message, currency, message.title || say(language, "portal.untitled"), zone);

async function mailsOf(deps: NotificationsContext, order: MailOrder): Promise<readonly Mail[]> {
  if (order.kind === "incident") return incidentMails(deps, order);
  const user = deps.accounting.query({ name: "user", id: order.user });
  if (!user?.email || user.closed) return [];
  const language = languageFor(deps, user);
  const text = sentenceOf(deps, language, order.message);
  const origin = publicOrigin(deps);
  return [
    {
      to: user.email,
      language,
      subject: say(language, `portal.notice.${order.message.event}`),
      text: [
        text,
        ...(origin === undefined ? [] : [new URL(pageOf(order.message), origin).href]),
        say(language, "mail.message.why"),
      ].join("\n\n"),
    },
  ];
}

async function incidentMails(
  deps: NotificationsContext,
  { texts, since, isOver }: MailOrder & { readonly kind: "incident" },
): Promise<readonly Mail[]> {
  const site = deps.config.box.name;
  const origin = publicOrigin(deps);
  return (await watchers(deps)).flatMap(({ to, language }) => {
    const found = texts[language];
    if (!found) return [];
    const at = formatWhen(language, since, deps.zone);
    const subject = isOver
      ? say(language, "mail.incident.over", { sentence: found.sentence })
      : found.sentence;
    const text = isOver
      ? [say(language, "mail.incident.since", { at })]
      : [found.remedy, say(language, "mail.incident.since", { at })];
    return [
      {
        to,
        language,
        subject: `${site}: ${subject}`,
        text: [subject, ...text, ...(origin ? [`${origin}/admin`] : [])].join("\n\n"),
      },
    ];
  });
}

/** Addresses of the setting, and people with the roles that it names. */
async function watchers(
  deps: NotificationsContext,
): Promise<readonly { readonly to: string; readonly language: Language }[]> {
  const wanted = deps.settings.config.mail.anomalies;
  const found = new Map(
    wanted.filter((each) => each.includes("@")).map((to) => [to.toLowerCase(), deps.config.language]),
  );
  const people = await peopleWith(
    deps,
    roles.filter((role) => wanted.includes(role)),
  );
  for (const user of people) found.set(user.email.toLowerCase(), languageFor(deps, user));
  return [...found].map(([to, language]) => ({ to, language }));
}
