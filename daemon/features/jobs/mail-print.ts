// Prints documents that people mail: judges the sender, takes each attachment as a job, and answers with the prices and places, or with what
// was wrong with which document.
import type { JobId } from "../../domain/ids.ts";
import { atLeast, type IdentityStrength } from "../../domain/job.ts";
import { money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import { fetchMail } from "../../runtime/mail/received/mailbox.ts";
import {
  type MailOrigin,
  readMail,
  type ReceivedDocument,
  type ReceivedMail,
} from "../../runtime/mail/received/received-mail.ts";
import { type MailResolver, proofOf } from "../../runtime/mail/received/sender-proof.ts";
import type { MailOutcome } from "../../runtime/mail/received/smtp-listener.ts";
import { isFault } from "../../runtime/faults.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { formatMoney } from "../../words/format.ts";
import { type Language, languageOf, say } from "../../words/index.ts";
import { sentence } from "../../words/refusals.ts";
import { printersForJob } from "./job-printers.ts";
import { scannerOf, takeMailedScans } from "../scans/index.ts";
import { publicOrigin } from "../network/index.ts";
import type { JobsContext } from "./service.ts";
import { errorMessage } from "../../domain/error-message.ts";

/** Attachments of one mail: more is a mistake, and would fill a user's list. */
const mostDocuments = 20;
const fetchEveryMs = 30_000;
/** Time for counting pages before the answer goes without a price. */
const countedMs = 60_000;
const lookEveryMs = 250;

interface TakenDocument {
  readonly title: string;
  readonly outcome: JobId | Refusal;
}

/** Resolves once its documents are durable; the answer to the sender follows. `done` also for a mail that another box has. */
export async function printMail(
  deps: JobsContext,
  raw: Buffer,
  origin: MailOrigin | undefined,
  resolver: MailResolver,
): Promise<MailOutcome> {
  const mail = await readMail(raw);
  const proved = () => proofOf(raw, mail, origin, { resolver, clock: deps.clock });
  const scanner = await scannerOf(deps, mail, origin, proved);
  if (scanner === "unknown") return "later";
  if (scanner === "forged") return "done";
  // A scanner's own connection brings it once: no other box is asked, and it works while this one is cut off.
  if (scanner && origin) return takeMailedScans(deps, mail, scanner);
  if ((mail.isAutomatic && !scanner) || mail.from === undefined) return "done";
  const proof = scanner ? "proven" : await proved();
  if (proof === "unknown") return "later";
  const by = { kind: "box", name: deps.box } as const;
  const claimed = await deps.accounting.execute({ name: "claim-received-mail", by, mail: mail.id });
  if (!("state" in claimed)) return "later";
  if (claimed.state !== "mine") return claimed.state === "over" ? "done" : "later";
  if (scanner) {
    const outcome = await takeMailedScans(deps, mail, scanner);
    if (outcome === "done")
      await deps.accounting.execute({ name: "claim-received-mail", by, mail: mail.id, isOver: true });
    return outcome;
  }
  const user = deps.accounting.query({ name: "user-by-email", email: mail.from });
  const strength = proof === "proven" ? "proven" : "named";
  const taken =
    user && !user.closed ? await take(deps, mail, { user, strength, address: origin?.address ?? "" }) : [];
  await deps.accounting.execute({ name: "claim-received-mail", by, mail: mail.id, isOver: true });
  // An answer to a forged address would reach a person who sent nothing.
  if (user || strength === "proven")
    void answer(deps, mail, { user, strength, taken }).catch((error: unknown) =>
      deps.log.error("a mail was not answered", { error }),
    );
  return "done";
}

interface MailSender {
  readonly user: User;
  readonly strength: IdentityStrength;
  readonly address: string;
}

async function take(
  deps: JobsContext,
  { documents, subject }: ReceivedMail,
  { user, strength, address }: MailSender,
): Promise<TakenDocument[]> {
  const queue = deps.accounting.query({ name: "default-queue" });
  const taken: TakenDocument[] = [];
  for (const { title: named, declared, content } of documents.slice(0, mostDocuments)) {
    const title = named || subject || say(deps.config.language, "portal.untitled");
    const submit = async (): Promise<JobId | Refusal> => {
      if (!queue) return refuse("no-such-thing", { kind: "queue", name: "" });
      if (!atLeast(strength, queue.leastStrength)) return refuse("strength-too-low");
      const job = await deps.upload({
        user,
        queue,
        title,
        address,
        document: once(content),
        declared,
        mailed: strength,
      });
      return isRefusal(job) ? job : job.id;
    };
    taken.push({ title, outcome: await submit().catch(faultAsRefusal) });
  }
  return taken;
}

/** The other documents of the mail are taken all the same, and its sender hears of this one. */
function faultAsRefusal(error: unknown): Refusal {
  if (!isFault(error)) throw error;
  return refuse("document-unreadable");
}

async function* once(content: ReceivedDocument["content"]): AsyncGenerator<Uint8Array> {
  yield content;
}

async function answer(
  deps: JobsContext,
  { from = "", subject, documents }: ReceivedMail,
  {
    user,
    strength,
    taken,
  }: {
    readonly user: User | undefined;
    readonly strength: IdentityStrength;
    readonly taken: readonly TakenDocument[];
  },
): Promise<void> {
  const language = user?.language === undefined ? deps.config.language : languageOf(user.language);
  const lines: string[] = [];
  for (const { title, outcome } of taken) lines.push(await lineOf(deps, language, title, outcome));
  if (user === undefined || user.closed) lines.push(say(language, "mail.print.unknown"));
  else if (documents.length === 0) lines.push(say(language, "mail.print.nothing"));
  if (documents.length > mostDocuments)
    lines.push(say(language, "mail.print.too-many", { n: mostDocuments }));
  if (strength === "named" && taken.some(({ outcome }) => !isRefusal(outcome)))
    lines.push(say(language, "mail.print.confirm"));
  const address = publicOrigin(deps);
  await deps.mailer.send({
    to: from,
    language,
    subject: subject === "" ? say(language, "mail.print.subject") : `Re: ${subject.slice(0, 200)}`,
    text: [...lines, ...(address === undefined ? [] : [address])].join("\n\n"),
  });
}

async function lineOf(
  deps: JobsContext,
  language: Language,
  title: string,
  outcome: JobId | Refusal,
): Promise<string> {
  if (isRefusal(outcome))
    return say(language, "mail.print.refused", {
      title,
      sentence: sentence(language, outcome, deps.currency),
    });
  const until = deps.clock.monotonic() + countedMs;
  const jobNow = () => deps.accounting.query({ name: "job", id: outcome });
  for (let job = jobNow(); job; job = jobNow()) {
    const { facts, problem } = job.document ?? {};
    if (problem !== undefined)
      return say(language, "mail.print.refused", {
        title,
        sentence: sentence(language, refuse(problem), deps.currency),
      });
    if (facts) {
      const [place] = printersForJob(deps, job, language, deps.printers.conditions());
      if (place?.price === undefined) break;
      const price = formatMoney(language, money(place.price), deps.currency);
      return say(language, "mail.print.ready", {
        title,
        n: facts.pages.length,
        price,
        printer: place.title ?? place.printer,
      });
    }
    if (deps.clock.monotonic() > until) break;
    await deps.clock.sleep(lookEveryMs);
  }
  return say(language, jobNow() ? "mail.print.taken" : "mail.print.printed", { title });
}

/** Looks into the mailbox of the settings. Several boxes may: a mail is one box's. */
export function fetchMailToPrint(deps: JobsContext, resolver: MailResolver): ScheduledTask {
  let problem = "";
  const look = async (): Promise<void> => {
    const { address, ...settings } = deps.settings.config.mailToPrint;
    if (address === undefined || settings.server === undefined) return;
    try {
      await fetchMail(settings, (raw) => printMail(deps, raw, undefined, resolver));
      problem = "";
    } catch (error) {
      const now = errorMessage(error);
      if (now !== problem) deps.log.warn("the mailbox for documents cannot be read", { error });
      problem = now;
    }
  };
  return every(fetchEveryMs, "mail to print", look, deps);
}
