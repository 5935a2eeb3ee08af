// The service behind a terminal: signs users in, lists and prices their jobs, releases and deletes.
import type { Accounting } from "#accounting.ts";
import { hasPermission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName, TerminalName, UserId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { listOmissions } from "#domain/jobs/driver-passthrough.ts";
import type { Job } from "#domain/jobs/job.ts";
import { rulesOf } from "#domain/jobs/job-phase.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import { isShortage } from "#domain/jobs/release-step.ts";
import type { User } from "#domain/people/user.ts";
import { listOfferedFinishings } from "#domain/printers/printer-capabilities.ts";
import { displayName, type Terminal } from "#domain/printers/printing.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { isAboutNewPassword, isMessageCurrent, type Message } from "#domain/reports/user-notification.ts";
import { containsText, foldForSearch } from "#domain/search-text.ts";
import type { CardBinding, CardReading, TypedProof } from "#features/people/index.ts";
import type { SignIn } from "#features/sign-in/index.ts";
import type { PaymentDevices } from "#features/tills/index.ts";
import { mayKeepColor } from "#printing/jobs/color-exemption.ts";
import type { Releases } from "#printing/jobs/release.ts";
import type { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import type { Printing } from "#printing/start.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Answer } from "#state/queries.ts";
import { titleFor } from "#terminals/job-list-views.ts";
import type { ListedJob, OtherPrinter, PrinterOutlook } from "#terminals/job-selection.ts";
import { choicesOnPage } from "#terminals/states-and-timeouts.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { placeCharges } from "#words/place-usage.ts";
import { collectRests } from "./stuck-prints.ts";
import { createCopierService, type TerminalCopiers } from "./terminal-copier.ts";
import { createPayerService } from "./terminal-payers.ts";
import { answerPriceQueries, answerPriceQuery } from "./terminal-prices.ts";

interface TerminalServiceParts
  extends Pick<Printing, "unreachableBox" | "isDocumentLost" | "follow" | "locks" | "stops" | "kept"> {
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
  readonly copiers: TerminalCopiers;
  readonly releases: Releases;
  readonly monitor: Pick<PrinterMonitor, "condition">;
  readonly signIn: SignIn;
  readonly clock: Pick<Clock, "now">;
  readonly cardReading: Pick<CardReading, "seen">;
  readonly binding: CardBinding;
  /** True if a user must set up a second factor before they may use their role. */
  readonly asksSecondFactor: () => boolean;
  /** Whether a terminal can show a question and take its answer. */
  readonly canAsk: (place: TerminalName) => boolean;
  readonly isLoneReader?: (place: TerminalName) => boolean;
  readonly onCard?: (user: UserId, place: TerminalName) => void;
  readonly canPreview?: (job: Job) => boolean;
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
  unreachableBox,
  isDocumentLost,
  locks,
  stops,
  kept,
  follow,
  clock,
  asksSecondFactor,
  canAsk,
  isLoneReader = () => false,
  onCard,
  canPreview = () => false,
}: TerminalServiceParts): TerminalService {
  /**
   * The last user who typed their PIN or password at each terminal. Only that user can use an operator's
   * right to open other users' documents there. A card alone is not enough for that, because a card can be
   * found or lent.
   */
  const verifiedUsers = new Map<TerminalName, UserId>();
  const recordVerifiedUser = (
    place: TerminalName,
    found: User | Refusal,
    proof?: TypedProof,
  ): User | Refusal => {
    if (!isRefusal(found) && proof) binding.signedIn(place, found.id, proof);
    if (!isRefusal(found)) verifiedUsers.set(place, found.id);
    return found;
  };
  /** Who last signed in by card at each terminal, and how that card ends. That it works is no news to them. */
  const shownCards = new Map<TerminalName, { readonly user: UserId; readonly ends: string }>();
  const isAboutShownCard = ({ facts }: Message, user: UserId, place: TerminalName): boolean => {
    const card = shownCards.get(place);
    return card?.user === user && card.ends === facts?.["newCard"];
  };
  const mayActAsOperator = (user: UserId, { name }: Terminal): boolean =>
    verifiedUsers.get(name) === user &&
    (!asksSecondFactor() || accounting.query({ name: "second-factor", user }) !== undefined);
  /** A copied card must not show what it could not print without the PIN. */
  const mayPreview = (user: UserId, { name, printers }: Terminal): boolean =>
    verifiedUsers.get(name) === user ||
    !printers.some((printer) => accounting.query({ name: "printer", printer })?.pinNeeded);
  const sharedJobs = (user: UserId, terminal: Terminal): readonly Job[] =>
    accounting.query({
      name: "shared-jobs",
      user,
      operates: mayActAsOperator(user, terminal),
      printers: terminal.printers,
    });
  return {
    signInByCard: async (number, place, offeredTo) => {
      verifiedUsers.delete(place);
      shownCards.delete(place);
      const added = offeredTo && (await binding.shownAgain(place, offeredTo, number));
      if (added) return added;
      const found = await signIn.byCard(number, place);
      if (!isRefusal(found)) shownCards.set(place, { user: found.id, ends: number.slice(-2).toUpperCase() });
      if (!isRefusal(found)) onCard?.(found.id, place);
      const isUnknownCard = isRefusal(found) && found.refused === "sign-in-failed";
      if (!isUnknownCard) binding.forget(place);
      if (!isUnknownCard) return found;
      if (cardReading.seen(place, number)) return refuse("card-awaited");
      const blocked = binding.seen(place, number);
      if (signIn.mayBeBarcode(number)) return refuse("patron-needs-pin");
      return blocked ?? refuse("card-unknown");
    },
    signInByCardAndSecret: async (number, secret, place) => {
      // A library card must not be offered as a card that signs in without its PIN.
      binding.forget(place);
      return recordVerifiedUser(place, await signIn.byCardAndSecret(number, secret, place));
    },
    signInByCode: async (code, place) => {
      verifiedUsers.delete(place);
      shownCards.delete(place);
      const found = await signIn.byCode(code, place);
      if (isRefusal(found) && found.refused === "sign-in-failed" && signIn.mayBeBarcode(code))
        return refuse("patron-needs-pin");
      // A user who has a PIN is not signed in until they have typed it.
      if (!isRefusal(found) && found.pin === undefined) binding.signedIn(place, found.id, { code });
      return found;
    },
    signInByLogin: async (login, secret, place) =>
      recordVerifiedUser(place, await signIn.byPasswordOrPin(login, secret, place), { login, secret }),
    checkPin: async (id, pin, place) => {
      const user = accounting.query({ name: "user", id });
      return user
        ? recordVerifiedUser(place, await signIn.checkPin(user, pin, place), { pin })
        : refuse("sign-in-failed");
    },
    // Lists the held jobs that the user owns or that are shared with the user. A PIN-protected job is listed
    // with its `pin` field only while the job is still locked at this box.
    jobs: (user, terminal) => [
      ...filterJobsForTerminal(accounting, accounting.query({ name: "jobs", user }), terminal)
        .filter((job) => rulesOf(job, clock.now()).isAtTerminal)
        .map(
          (job): ListedJob =>
            canPreview(job) && mayPreview(user, terminal) ? { ...job, hasPreview: true } : job,
        )
        .map(({ pin, ...job }) =>
          pin && !isDocumentLost(job) && locks.of({ ...job, pin }) ? { ...job, pin } : job,
        )
        .map((job) => withActivityLabel(accounting, user, job)),
      ...filterJobsForTerminal(accounting, sharedJobs(user, terminal), terminal)
        .filter((job) => rulesOf(job, clock.now()).isAtTerminal)
        .map((job) => withOwner(accounting, job)),
    ],
    collectRests: (user, terminal) => collectRests({ accounting, stops, unreachableBox }, user, terminal),
    automaticQueues: () =>
      accounting
        .query({ name: "queues" })
        .flatMap(({ name, release }) => (release === "automatic" ? [name] : [])),
    quoteAll: (queries, place) =>
      answerPriceQueries(
        accounting,
        queries,
        (id) => {
          const job = accounting.query({ name: "job", id });
          if (job && isDocumentLost(job)) return refuse("document-lost");
          const away = job && unreachableBox(job);
          if (away) return refuse("job-not-here", { box: away.box });
          return job && locks.of(job) === "pin" ? refuse("job-password-wait") : undefined;
        },
        ({ job, printer }) =>
          place &&
          (refuseWithoutPin(accounting, printer, verifiedUsers.has(place)) ??
            releases.findObstacle(job, printer)),
      ),
    outlook: (id, printer, ticket) => {
      const job = accounting.query({ name: "job", id });
      const unavailable = job && unreachableBox(job);
      const capabilities = accounting.query({ name: "printer", printer })?.capabilities;
      const facts = job?.document?.facts;
      const quote =
        facts?.driver || facts?.original || capabilities?.colorUnknown
          ? accounting.query({ name: "quote", job: id, printer, ticket })
          : undefined;
      return {
        ...getStopReasons(monitor, printer),
        finishings: listOfferedFinishings([capabilities]),
        ...(capabilities ? { options: capabilities } : {}),
        ...(facts
          ? {
              leavesOut: listOmissions(
                quote && !isRefusal(quote) ? quote : {},
                facts,
                listOmittedOptions(ticket, facts, capabilities, job?.document?.format),
              ),
            }
          : {}),
        ...(unavailable ? { away: unavailable } : {}),
        ...(job && mayKeepColor(accounting, job, printer) ? { keepsColor: true } : {}),
      };
    },
    elsewhere: (job, ticket, localPrinters) =>
      findOtherPrinter(accounting, monitor, job, ticket, localPrinters),
    activities: (subject, search, from, field, first) => {
      if (field !== undefined) return searchFieldChoices(accounting, field, search, from);
      const user =
        "user" in subject ? subject.user : accounting.query({ name: "job", id: subject.job })?.sender.user;
      if (user === undefined) return { activities: [], total: 0 };
      const page = { search, from, limit: choicesOnPage, ...defined({ first }) };
      return accounting.query({ name: "activities-of", user, ...page });
    },
    messages: (user, place) => [
      ...binding.question(place, user),
      ...accounting
        .query({ name: "messages", user })
        .filter(
          (message) =>
            isMessageCurrent(message, clock.now()) &&
            !isAboutShownCard(message, user, place) &&
            !isAboutNewPassword(message) &&
            !message.facts?.["atReader"],
        ),
    ],
    confirmMessage: (user, message, by) => accounting.execute({ name: "confirm-message", user, message, by }),
    userCredit: (user) => (placeCharges() ? accounting.query({ name: "user-credit", user }) : undefined),
    release: async ({ jobAnswer, at, ...request }) => {
      const unverified = refuseWithoutPin(
        accounting,
        request.printer,
        verifiedUsers.get(at.terminal) === at.user,
      );
      if (unverified) return unverified;
      const changeOutcome =
        jobAnswer &&
        (await accounting.execute({ name: "change-job", by: request.by, job: request.job, ...jobAnswer }));
      if (isRefusal(changeOutcome)) return changeOutcome;
      const question = accounting.query({
        name: "optional-activity",
        job: request.job,
        printer: request.printer,
      });
      return question && canAsk(at.terminal) ? question : releases.release(request);
    },
    tellOwner: (request, refusal) => releases.tellOwner(request, refusal),
    refused: (request, refusal) => releases.refused(request, refusal),
    unlock: (job, secret, by, isSignedIn) => locks.unlock(job, secret, by, isSignedIn),
    deleteJob: (job, by) =>
      accounting.execute({ name: "cancel-job", job, reason: "deleted at the terminal", by }),
    kept: (user, terminal) => filterJobsForTerminal(accounting, kept.list(user), terminal),
    reprint: async (user, job) => kept.hold(user, job) ?? refuse("job-not-possible", { gone: 1 }),
    takeCoins: (user, place, { coin, backAsked }) => payments.visit(place, { user, onCoin: coin, backAsked }),
    ...createCopierService({ accounting, clock, copiers, canAsk }),
    ...createPayerService(accounting, copiers),
    isLoneReader,
    takesCards: (place) => payments.takesCards(place),
    payByCard: (user, amount, place) => payments.payByCard(place, user, amount),
    cancelCard: (place) => payments.cancelCard(place),
    cardPrice: (place) => payments.cardPrice(place),
    beginSale: (place) => payments.beginSale(place),
    sellCard: (user, place) => payments.sellCard(place, user),
    followSales: (changed) => payments.followSales(changed),
    follow: (user, changed) => {
      const isShown = (owner: UserId | undefined): boolean =>
        owner === user || mayReleaseFor(accounting, user, owner);
      const unfollow = [
        accounting.follow((fact) => {
          if (
            fact.kind === "config" ||
            fact.kind === "limits" ||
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

function refuseWithoutPin(
  accounting: Accounting,
  name: PrinterName,
  isVerified: boolean,
): Refusal | undefined {
  const printer = accounting.query({ name: "printer", printer: name });
  return printer?.pinNeeded && !isVerified ? refuse("pin-needed", { name: displayName(printer) }) : undefined;
}

/**
 * Lists the choices of a custom job field that match the search text. A free-text field has no choices, so
 * the search text itself is returned. `total` is then set to 1, which makes the terminal's screen offer a
 * keyboard.
 */
function searchFieldChoices(
  accounting: Accounting,
  name: string,
  search: string,
  from: number,
): Answer<"activities-of"> {
  const field = accounting.query({ name: "job-fields" }).find((each) => each.name === name);
  if (!field?.choices) return { activities: search === "" ? [] : [{ name: search }], total: 1 };
  const found = field.choices
    .filter((choice) => containsText(foldForSearch(choice), foldForSearch(search)))
    .map((choice) => ({ name: choice }));
  return { activities: found.slice(from, from + choicesOnPage), total: found.length };
}

/** Says whether documents of this owner can be on a user's list, so that their changes concern it. */
function mayReleaseFor(accounting: Accounting, user: UserId, owner: UserId | undefined): boolean {
  const delegations = accounting.query({ name: "delegations", user });
  const person = accounting.query({ name: "user", id: user });
  const isDelegate = delegations.some(({ from, to }) => from === owner && to === user);
  return isDelegate || (person !== undefined && hasPermission(person, "jobs.release"));
}

function withActivityLabel(accounting: Accounting, user: UserId, job: Job): ListedJob {
  const { chosen, hasChoice } = accounting.query({ name: "chosen-activity", user, named: job });
  return chosen && hasChoice ? { ...job, activityLabel: chosen.label } : job;
}

/** Adds the owner's name and credit to another user's job, because the owner pays for it. Hides its title if they do. */
function withOwner(accounting: Accounting, job: Job): ListedJob {
  const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const userCredit = job.sender.user && accounting.query({ name: "user-credit", user: job.sender.user });
  return {
    ...job,
    title: owner ? titleFor(owner, job.title) : job.title,
    owner: {
      name: owner ? owner.name : job.sender.named,
      ...(userCredit?.limited ? { limit: userCredit.spendable } : {}),
    },
  };
}

/** Keeps the jobs whose queue prints on one of the terminal's printers. */
function filterJobsForTerminal<Listed extends Pick<Job, "queue">>(
  accounting: Accounting,
  jobs: readonly Listed[],
  { printers }: Terminal,
): readonly Listed[] {
  const queueNames = new Set(
    accounting
      .query({ name: "queues" })
      .filter((queue) => queue.printers.some((printer) => printers.includes(printer)))
      .map((queue) => queue.name),
  );
  return jobs.filter((job) => queueNames.has(job.queue));
}

function getStopReasons(
  monitor: Pick<PrinterMonitor, "condition">,
  printer: PrinterName,
): Pick<PrinterOutlook, "stopped"> {
  const { state, reasons } = monitor.condition(printer);
  if (state !== "stopped" && state !== "unreachable") return {};
  return { stopped: state === "unreachable" && reasons.length === 0 ? ["printer-unreachable"] : reasons };
}

/**
 * Finds another printer to offer for a job. This is the printer that a print rule suggests, or else the
 * cheapest one that supports all the job's options. The job is priced for only one printer per price profile,
 * so that this stays fast with many printers.
 */
function findOtherPrinter(
  accounting: Accounting,
  monitor: Pick<PrinterMonitor, "condition">,
  id: JobId,
  ticket: Ticket,
  localPrinters: readonly PrinterName[],
): OtherPrinter | undefined {
  const job = accounting.query({ name: "job", id });
  const queue = job && accounting.query({ name: "queue", queue: job.queue });
  const facts = job?.document?.facts;
  if (!facts) return undefined;
  const localQuote =
    localPrinters[0] && accounting.query({ name: "quote", job: id, printer: localPrinters[0], ticket });
  const suggested = localQuote && !isRefusal(localQuote) ? localQuote.ruled?.suggested : undefined;
  const quotedProfiles = new Set<string>();
  let cheapest: OtherPrinter | undefined;
  const printers = queue?.printers ?? [];
  let standIns: readonly PrinterName[] | undefined;
  const refusing = new Set<PrinterName | undefined>();
  for (const [n, printer] of printers.entries()) {
    if (refusing.has(standIns?.[n])) continue;
    const other = accounting.query({ name: "printer", printer });
    const isSuggested = printer === suggested;
    if (
      !other ||
      localPrinters.includes(printer) ||
      printer === job?.rest?.printer ||
      (quotedProfiles.has(other.price) && !isSuggested) ||
      getStopReasons(monitor, printer).stopped
    )
      continue;
    if (listOmittedOptions(ticket, facts, other.capabilities).length > 0) continue;
    const answer = answerPriceQuery(accounting, { job: id, printer, ticket });
    if (!isRefusal(answer) && answer.asksSize) continue;
    if (!isRefusal(answer) || isShortage(answer)) quotedProfiles.add(other.price);
    if (isRefusal(answer)) {
      standIns ??= accounting.query({ name: "stand-in-printers", jobs: [id], printers });
      refusing.add(standIns[n]);
      continue;
    }
    if (isSuggested) return { printer, price: answer.total };
    if (!cheapest || answer.total < cheapest.price) cheapest = { printer, price: answer.total };
  }
  return cheapest;
}
