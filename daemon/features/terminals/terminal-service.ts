// The service behind a terminal: signs users in, lists and prices their jobs, releases and deletes.
import type { Accounting } from "../../accounting.ts";
import type { PaymentDevices } from "../tills/index.ts";
import type { Copiers } from "../copiers/index.ts";
import type { JobId, PrinterName, TerminalName, UserId } from "../../domain/ids.ts";
import type { Ticket } from "../../domain/document.ts";
import { isLeaving, type Job } from "../../domain/job.ts";
import { isFresh } from "../../domain/message.ts";
import { omissionsOf } from "../../domain/original.ts";
import { plain } from "../../domain/plain.ts";
import { displayName, finishingsOf, leftOut, type Terminal } from "../../domain/printing.ts";
import { hasPermission } from "../../domain/permissions.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { CardBinding, CardReading } from "../people/index.ts";
import type { SignIn } from "../sign-in/index.ts";
import type { PrinterMonitor } from "../../printing/printers/printer-monitor.ts";
import { mayKeepColor } from "../../printing/jobs/colors.ts";
import type { Releases } from "../../printing/jobs/release.ts";
import type { Printing } from "../../printing/start.ts";
import type { Clock } from "../../runtime/clock.ts";
import { choicesOnPage } from "../../terminals/states.ts";
import type { Answer } from "../../state/queries.ts";
import type { TerminalService } from "../../terminals/terminal-service.ts";
import type { ListedJob, OtherPrinter, PrinterOutlook } from "../../terminals/visit.ts";

interface TerminalServiceParts extends Pick<Printing, "away" | "follow" | "locks"> {
  readonly accounting: Accounting;
  readonly payments: Pick<
    PaymentDevices,
    | "visit"
    | "takesCards"
    | "payByCard"
    | "cancelCard"
    | "cardPrice"
    | "beginSale"
    | "sellCard"
    | "followSales"
  >;
  readonly copiers: Pick<Copiers, "visit" | "asksActivity">;
  readonly releases: Releases;
  readonly monitor: Pick<PrinterMonitor, "condition">;
  readonly signIn: SignIn;
  readonly clock: Pick<Clock, "now">;
  readonly cardReading: Pick<CardReading, "seen">;
  readonly binding: CardBinding;
  /** People with a role need a second factor before they may use it. */
  readonly asksSecondFactor: boolean;
}

export function createTerminalService({
  accounting,
  payments,
  copiers,
  releases,
  signIn,
  cardReading,
  binding,
  monitor,
  away,
  locks,
  follow,
  clock,
  asksSecondFactor,
}: TerminalServiceParts): TerminalService {
  /**
   * Last person who typed their PIN or password at a terminal. A card alone, which can be found or lent, opens no other user's documents.
   */
  const typed = new Map<TerminalName, UserId>();
  const proved = (place: TerminalName, found: User | Refusal): User | Refusal => {
    if (!isRefusal(found)) binding.signedIn(place, found.id);
    if (!isRefusal(found)) typed.set(place, found.id);
    return found;
  };
  const operates = (user: UserId, { name }: Terminal): boolean =>
    typed.get(name) === user &&
    (!asksSecondFactor || accounting.query({ name: "second-factor", user }) !== undefined);
  const sharedJobs = (user: UserId, terminal: Terminal): readonly Job[] =>
    accounting.query({
      name: "shared-jobs",
      user,
      operates: operates(user, terminal),
      printers: terminal.printers,
    });
  return {
    signInByCard: async (number, place) => {
      typed.delete(place);
      const found = await signIn.byCard(number, place);
      const unknown = isRefusal(found) && found.refused === "sign-in-failed";
      if (!unknown) binding.forget(place);
      if (!unknown) return found;
      if (cardReading.seen(place, number)) return refuse("card-awaited");
      binding.seen(place, number);
      return refuse("card-unknown");
    },
    signInByCode: async (code, place) => {
      typed.delete(place);
      const found = await signIn.byCode(code, place);
      // A person with a PIN has only begun to sign in.
      if (!isRefusal(found) && found.pin === undefined) binding.signedIn(place, found.id);
      return found;
    },
    signInByLogin: async (login, secret, place) =>
      proved(place, await signIn.byPasswordOrPin(login, secret, place)),
    checkPin: async (id, pin, place) => {
      const user = accounting.query({ name: "user", id });
      return user ? proved(place, await signIn.checkPin(user, pin, place)) : { refused: "sign-in-failed" };
    },
    // A job is unlocked at the terminal where its PIN was typed.
    jobs: (user, terminal) => [
      ...jobsAt(accounting, accounting.query({ name: "jobs", user, held: true }), terminal)
        .filter((job) => !isLeaving(job, clock.now()))
        .map(({ pin, ...job }) => (pin && locks.of({ ...job, pin }) ? { ...job, pin } : job)),
      ...jobsAt(accounting, sharedJobs(user, terminal), terminal)
        .filter((job) => !isLeaving(job, clock.now()))
        .map((job) => owned(accounting, job)),
    ],
    automaticQueues: () =>
      accounting
        .query({ name: "queues" })
        .flatMap(({ name, release }) => (release === "automatic" ? [name] : [])),
    quote: (id, printer, ticket) => {
      const job = accounting.query({ name: "job", id });
      return job && locks.of(job) === "pin"
        ? refuse("job-password-wait")
        : accounting.query({ name: "quote", job: id, printer, ticket });
    },
    outlook: (id, printer, ticket) => {
      const job = accounting.query({ name: "job", id });
      const gone = job && away(job);
      const able = accounting.query({ name: "printer", printer })?.capabilities;
      const facts = job?.document?.facts;
      const quote =
        facts?.driver || facts?.original
          ? accounting.query({ name: "quote", job: id, printer, ticket })
          : undefined;
      return {
        ...stoppedAt(monitor, printer),
        finishings: finishingsOf([able]),
        ...(able ? { options: able } : {}),
        ...(facts
          ? {
              leavesOut: omissionsOf(
                quote && !isRefusal(quote) ? quote : {},
                facts,
                leftOut(ticket, facts, able, job?.document?.format),
              ),
            }
          : {}),
        ...(gone ? { away: gone } : {}),
        ...(job && mayKeepColor(accounting, job, printer) ? { keepsColor: true } : {}),
      };
    },
    elsewhere: (job, ticket, here) => elsewhere(accounting, monitor, job, ticket, here),
    activities: (of, search, from, field) => {
      if (field !== undefined) return valuesOf(accounting, field, search, from);
      const user = "user" in of ? of.user : accounting.query({ name: "job", id: of.job })?.sender.user;
      if (user === undefined) return { activities: [], total: 0 };
      return accounting.query({ name: "activities-of", user, search, from, limit: choicesOnPage });
    },
    messages: (user) => [
      ...binding.question(user),
      ...accounting.query({ name: "messages", user }).filter((message) => isFresh(message, clock.now())),
    ],
    confirmMessage: async (user, message, by) =>
      (await binding.confirm(user, message, by)) ??
      accounting.execute({ name: "confirm-message", user, message, by }),
    userCredit: (user) => accounting.query({ name: "user-credit", user }),
    release: async ({ said, at, ...request }) => {
      const printer = accounting.query({ name: "printer", printer: request.printer });
      if (printer?.pinNeeded && typed.get(at.terminal) !== at.user)
        return refuse("pin-needed", { name: displayName(printer) });
      const kept =
        said && (await accounting.execute({ name: "change-job", by: request.by, job: request.job, ...said }));
      return isRefusal(kept) ? kept : releases.release(request);
    },
    refused: (request, refusal) => releases.refused(request, refusal),
    unlock: (job, secret, by, lasts) => locks.unlock(job, secret, by, lasts),
    deleteJob: (job, by) =>
      accounting.execute({ name: "cancel-job", job, reason: "deleted at the terminal", by }),
    takeCoins: (user, place, { coin, backAsked }) => payments.visit(place, { user, heard: coin, backAsked }),
    openCopier: (user, place, copied) =>
      copiers.visit(place, { user, copied: ({ pages, amount }) => copied(pages, amount) }),
    asksCopies: (user, place) => copiers.asksActivity(place, user),
    takesCards: (place) => payments.takesCards(place),
    payByCard: (user, amount, place) => payments.payByCard(place, user, amount),
    cancelCard: (place) => payments.cancelCard(place),
    cardPrice: (place) => payments.cardPrice(place),
    beginSale: (place) => payments.beginSale(place),
    sellCard: (user, place) => payments.sellCard(place, user),
    followSales: (changed) => payments.followSales(changed),
    follow: (user, changed) => {
      const isShown = (owner: UserId | undefined): boolean =>
        owner === user || sharedBy(accounting, user, owner);
      const unfollow = [
        accounting.follow((fact) => {
          if (
            fact.kind === "config" ||
            (fact.kind === "job" && isShown(fact.job.sender.user)) ||
            fact.kind === "rows"
          )
            changed();
        }),
        follow(changed),
      ];
      return () => {
        for (const end of unfollow) end();
      };
    },
  };
}

/** Values of an extra field that fit what was typed; where any text does, the text itself. `total` above 0 offers letters to type. */
function valuesOf(
  accounting: Accounting,
  name: string,
  search: string,
  from: number,
): Answer<"activities-of"> {
  const field = accounting.query({ name: "job-fields" }).find((each) => each.name === name);
  if (!field?.choices) return { activities: search === "" ? [] : [{ name: search }], total: 1 };
  const found = field.choices
    .filter((choice) => plain(choice).includes(plain(search)))
    .map((choice) => ({ name: choice }));
  return { activities: found.slice(from, from + choicesOnPage), total: found.length };
}

/** Says whether a user may release documents of this owner. */
function sharedBy(accounting: Accounting, user: UserId, owner: UserId | undefined): boolean {
  const given = accounting.query({ name: "delegations", user });
  if (given.some(({ from, to }) => from === owner && to === user)) return true;
  const operator = accounting.query({ name: "user", id: user });
  return operator !== undefined && hasPermission(operator, "jobs.release");
}

/** Another's job, with its owner's name and credit: the owner pays. */
function owned(accounting: Accounting, job: Job): ListedJob {
  const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const userCredit = job.sender.user && accounting.query({ name: "user-credit", user: job.sender.user });
  return {
    ...job,
    owner: {
      name: owner ? owner.name : job.sender.named,
      ...(userCredit?.limited ? { limit: userCredit.spendable } : {}),
    },
  };
}

/** Jobs of the queues that print at one of the terminal's printers. */
function jobsAt(accounting: Accounting, jobs: readonly Job[], { printers }: Terminal): readonly Job[] {
  const here = new Set(
    accounting
      .query({ name: "queues" })
      .filter((queue) => queue.printers.some((printer) => printers.includes(printer)))
      .map((queue) => queue.name),
  );
  return jobs.filter((job) => here.has(job.queue));
}

function stoppedAt(
  monitor: Pick<PrinterMonitor, "condition">,
  printer: PrinterName,
): Pick<PrinterOutlook, "stopped"> {
  const { state, reasons } = monitor.condition(printer);
  if (state !== "stopped" && state !== "unreachable") return {};
  return { stopped: state === "unreachable" && reasons.length === 0 ? ["printer-unreachable"] : reasons };
}

/** The one that a rule suggests, else the cheapest that prints all of it as it is; of printers with the same prices the first, so that a hundred of them cost no more than one. */
function elsewhere(
  accounting: Accounting,
  monitor: Pick<PrinterMonitor, "condition">,
  id: JobId,
  ticket: Ticket,
  here: readonly PrinterName[],
): OtherPrinter | undefined {
  const job = accounting.query({ name: "job", id });
  const queue = job && accounting.query({ name: "queue", queue: job.queue });
  const facts = job?.document?.facts;
  if (!facts) return undefined;
  const own = here[0] && accounting.query({ name: "quote", job: id, printer: here[0], ticket });
  const suggested = own && !isRefusal(own) ? own.ruled?.suggested : undefined;
  const asked = new Set<string>();
  let cheapest: OtherPrinter | undefined;
  for (const printer of queue?.printers ?? []) {
    const other = accounting.query({ name: "printer", printer });
    const isSuggested = printer === suggested;
    if (
      !other ||
      here.includes(printer) ||
      (asked.has(other.price) && !isSuggested) ||
      stoppedAt(monitor, printer).stopped
    )
      continue;
    if (leftOut(ticket, facts, other.capabilities).length > 0) continue;
    const answer = accounting.query({ name: "quote", job: id, printer, ticket });
    if (isRefusal(answer)) continue;
    asked.add(other.price);
    if (isSuggested) return { printer, price: answer.total };
    if (!cheapest || answer.total < cheapest.price) cheapest = { printer, price: answer.total };
  }
  return cheapest;
}
