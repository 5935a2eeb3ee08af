// Mails about incidents, and messages to people by mail: each is sent by the one box that claims it.
import { hash } from "node:crypto";
import {
  type Incident,
  type IncidentTexts,
  isDue,
  isWaiting,
  type MailOrder,
} from "../../domain/mail-order.ts";
import type { Message } from "../../domain/message.ts";
import { roles } from "../../domain/user.ts";
import type { Mail } from "../../runtime/mail/smtp.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { formatWhen } from "../../words/format.ts";
import { type Language, languages, say } from "../../words/index.ts";
import { messageSentence } from "../../words/messages.ts";
import type { Deps } from "../../deps.ts";
import { urgentFindings } from "../system/findings.ts";
import { languageFor, peopleWith } from "./mail-recipients.ts";
import { push, type PushSender, senderWith } from "./handlers/push.ts";
import { publicOrigin } from "../network/public-origin.ts";

/** A mail leaves within ten seconds of its cause: it is seen, seen again after a moment, and claimed. */
const claimEveryMs = 2_000;
const lookEveryMs = 30_000;
const settleMs = 4_000;

/** Says whether a finding is a step of setting up a box: the administrator reads those on the first page. */
const isSetUp = (code: string): boolean =>
  /^(no-|price-missing|queue-|printer-(never-asked|uncalibrated)|codes-|settings-)/.test(code);

/** Starts the task that regularly sends waiting mails and push messages. */
export const sendMailOrders = (deps: Deps): ScheduledTask =>
  every(claimEveryMs, "mail orders", () => sendOrdered(deps), deps);

/** Claims the waiting orders and sends those that this box got. Without a mail server it claims push messages only. */
export async function sendOrdered(deps: Deps, send = senderWith(deps)): Promise<void> {
  const { accounting, mailer, log } = deps;
  const now = deps.clock.now();
  const waiting = accounting
    .ask({ name: "mail-orders" })
    .filter((order) => isWaiting(order, now) && (order.kind === "push" || mailer.isSetUp));
  if (waiting.length === 0) return;
  const claim = { name: "claim-mail-orders", by: { kind: "box", name: deps.box } } as const;
  const claimed = await accounting.propose({ ...claim, ids: waiting.map(({ id }) => id) });
  const ids = "mine" in claimed ? claimed.mine : [];
  const mine = waiting.filter(({ id }) => ids.includes(id));
  for (const order of mine) {
    if (order.kind === "push") continue;
    for (const mail of await mailsOf(deps, order))
      if (!(await mailer.send(mail, hash("sha256", `${order.id}\n${mail.to}`, "base64url"))))
        log.error("a mail was not sent: too many wait", { order: order.id });
  }
  if (mine.length > 0) await accounting.propose({ ...claim, ids, isOver: true });
  // A message on a device is sent at once or not at all: it is on the page.
  for (const order of mine) if (order.kind === "push") await pushOrdered(deps, order, send);
}

type MessageOrder = MailOrder & { readonly kind: "message" | "push" };

/** To every browser of the person; those that want no more are forgotten. */
async function pushOrdered(deps: Deps, { user: id, message }: MessageOrder, send: PushSender): Promise<void> {
  const language = languageFor(deps, deps.accounting.ask({ name: "user", id }));
  const page = pageOf(message);
  const shown = {
    title: say(language, `portal.notice.${message.event}`),
    text: sentenceOf(deps, language, message),
    page,
  };
  const by = { kind: "box", name: deps.box } as const;
  for (const address of deps.accounting.ask({ name: "push-addresses", user: id }))
    if ((await push(deps, address, shown, send)) === "gone")
      await deps.accounting.propose({ name: "remove-push", by, user: id, endpoint: address.endpoint });
}

/** Page of the portal where a person acts on a message. */
const pageOf = ({ event }: Message): string => (event === "credit-low" ? "/my/account" : "/");

const sentenceOf = ({ currency, zone }: Deps, language: Language, message: Message): string =>
  messageSentence(language, message, currency, message.title || say(language, "portal.untitled"), zone);

async function mailsOf(deps: Deps, order: MailOrder): Promise<readonly Mail[]> {
  if (order.kind === "incident") return incidentMails(deps, order);
  const user = deps.accounting.ask({ name: "user", id: order.user });
  if (!user?.email || user.closed) return [];
  const language = languageFor(deps, user);
  const text = sentenceOf(deps, language, order.message);
  const origin = await publicOrigin(deps);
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
  deps: Deps,
  { texts, since, isOver }: MailOrder & { readonly kind: "incident" },
): Promise<readonly Mail[]> {
  const { name: site } = await deps.status();
  const origin = await publicOrigin(deps);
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
  deps: Deps,
): Promise<readonly { readonly to: string; readonly language: Language }[]> {
  const wanted = deps.settings.config.mail.anomalies;
  const found = new Map(
    wanted.filter((each) => each.includes("@")).map((to) => [to.toLowerCase(), deps.language]),
  );
  const people = await peopleWith(
    deps,
    roles.filter((role) => wanted.includes(role)),
  );
  for (const user of people) found.set(user.email.toLowerCase(), languageFor(deps, user));
  return [...found].map(([to, language]) => ({ to, language }));
}

/** Reports what this box finds wrong, and what is right again. */
export function watchIncidents(deps: Deps): { stop(): Promise<void> } {
  const seen = new Map<string, number>();
  const task = every(
    lookEveryMs,
    "incidents",
    async () => void ((await reportIncidents(deps, seen)) && again()),
    deps,
  );
  let cancel = (): void => undefined;
  const again = (): void => {
    cancel();
    cancel = deps.clock.after(settleMs, () => void task.soon());
  };
  const unfollow = deps.printers.follow(again);
  return {
    stop: async () => {
      unfollow();
      cancel();
      await task.stop();
    },
  };
}

/** `seen`: changes that were seen before, and when; one that lasts is reported. Answers whether there are some to look at again. */
export async function reportIncidents(deps: Deps, seen: Map<string, number>): Promise<boolean> {
  const { accounting, box, clock } = deps;
  // Without a mail server and without other boxes the reports would reach no reader.
  if (!deps.mailer.isSetUp && accounting.ask({ name: "boxes" }).length < 2) return false;
  const now = await incidentsOf(deps);
  const known = accounting.ask({ name: "incidents" });
  const isMine = (incident: Incident | undefined): boolean => incident?.boxes?.includes(box) ?? false;
  const changed = [
    ...[...now]
      .filter(([id]) => !isMine(known[id]) || isDue(known[id] as Incident, clock.now()))
      .map(([id, texts]) => ({ id, texts })),
    ...Object.keys(known).flatMap((id) => (isMine(known[id]) && !now.has(id) ? [{ id }] : [])),
  ];
  for (const id of seen.keys()) if (!changed.some((each) => each.id === id)) seen.delete(id);
  for (const { id, ...texts } of changed) {
    const since = seen.get(id) ?? clock.monotonic();
    seen.set(id, since);
    if (clock.monotonic() - since < settleMs) continue;
    await accounting.propose({
      name: "report-incident",
      by: { kind: "box", name: box },
      box,
      incident: id,
      ...texts,
    });
    seen.delete(id);
  }
  return seen.size > 0;
}

async function incidentsOf(deps: Deps): Promise<ReadonlyMap<string, IncidentTexts>> {
  const status = await deps.status();
  const found = new Map<string, Record<string, { sentence: string; remedy: string }>>();
  for (const language of languages) {
    for (const { level, code, subject = "", sentence, remedy } of urgentFindings(deps, status, language)) {
      if (level !== "needs" || isSetUp(code)) continue;
      const id = `${code} ${subject}`.trim();
      found.set(id, { ...found.get(id), [language]: { sentence, remedy } });
    }
    for (const { name, state } of (await deps.cluster.view(language)).boxes) {
      if (state !== "silent") continue;
      const id = `box-silent ${name}`;
      const texts = {
        sentence: say(language, "mail.incident.silent", { name }),
        remedy: say(language, "mail.incident.silent.remedy"),
      };
      found.set(id, { ...found.get(id), [language]: texts });
    }
  }
  return found;
}
