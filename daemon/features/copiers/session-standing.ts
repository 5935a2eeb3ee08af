// Finds the prices and limits of the user who is signed in at a copier, and tells them to the terminal.
import { defined } from "#domain/defined.ts";
import type { CopierName, UserId } from "#domain/ids.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  type CopierFunction,
  type CopierSessionTotals,
  type CopierTerms,
  type CopyShare,
  pagesHeldBack,
} from "#domain/printers/copier.ts";
import type { Query } from "#state/queries.ts";
import {
  computeShortfall,
  findCopyObstacle,
  listAffordableFunctions,
  priceUnbookedPages,
  shareRun,
} from "./allowed-functions.ts";
import type { CopierRecord, UnbookedPages } from "./copier-state-file.ts";
import { addSides, tallySides } from "./made-pages.ts";
import type { CopierMeter } from "./meters/meter-interface.ts";
import type { PageBookingParts } from "./page-booking.ts";
import { type ActiveSession, copiesOf, sumSession, sumShares, unbookedPagesOf } from "./session-totals.ts";
import { filterCopyingSessions, filterUnsettledSessions } from "./sessions.ts";
import { isOthersRun } from "./stalls.ts";

export interface StandingParts extends PageBookingParts {
  readonly meter: CopierMeter;
  /** Says whether the counters have been unreadable for a while. */
  readonly isUnread: () => boolean;
  /** Replaces the state's own answer, which knows nothing of silent boxes or of other copiers' unbooked pages. */
  readonly queryTerms?: (query: Query<"copier-terms">) => CopierTerms | undefined;
}

/** The user's current prices and limits, given what they have copied in this session. */
export function termsOf(parts: StandingParts, session: ActiveSession): CopierTerms | undefined {
  const { copier, file } = parts;
  const made = tallySides(copiesOf(session, file.record));
  return askTerms(parts, { ...toTermsQuery(copier.name, session, file.record.unbooked), made });
}

const askTerms = ({ accounting, queryTerms }: StandingParts, query: Query<"copier-terms">) =>
  queryTerms ? queryTerms(query) : accounting.query(query);

/** Builds the query for a person's terms, at the prices of their latest run among `unbooked`. */
export function toTermsQuery(
  copier: CopierName,
  { user, activity, purse }: Pick<UnbookedPages, "activity" | "purse"> & { readonly user: UserId },
  unbooked: readonly UnbookedPages[] = [],
): Query<"copier-terms"> {
  const run = unbooked.findLast((each) => each.user === user && each.service === "copy");
  return { name: "copier-terms", copier, user, ...defined({ activity, purse, run: run && tallySides(run) }) };
}

/** Says whether the hours, the prices or the payer have changed since the last call for this session. */
export function haveTermsChanged(parts: StandingParts, session: ActiveSession): boolean {
  const { functions, prices, purse } = askTerms(parts, toTermsQuery(parts.copier.name, session)) ?? {};
  const before = session.terms;
  session.terms = JSON.stringify([functions, prices, purse]);
  return before !== undefined && before !== session.terms;
}

/** Moves a side that was just counted to its run's `runOn`. Returns undefined if the purse can pay for it. */
export function moveToRunOn(
  parts: StandingParts,
  record: CopierRecord,
  kind: "mono" | "color",
): CopierRecord | undefined {
  const run = record.unbooked.findLast(({ service, at }) => service === "copy" && at === record.look?.at);
  const user = run?.user;
  // The first side is always the person's, or taking the credit back just after Start would make a run free.
  if (!user || run.job || run[kind] === 0 || run.mono + run.color === 1) return undefined;
  const own = record.unbooked.filter((each) => each.user === user);
  const terms = askTerms(parts, toTermsQuery(parts.copier.name, { ...run, user }, own));
  if (terms?.credit === undefined || priceUnbookedPages(own, terms).cost <= terms.credit) return undefined;
  const none = { mono: 0, color: 0 };
  const moved = { ...run, [kind]: run[kind] - 1, runOn: addSides(run.runOn ?? none, { ...none, [kind]: 1 }) };
  return { ...record, unbooked: record.unbooked.map((each) => (each === run ? moved : each)) };
}

/** The signed-in user's unbooked pages, and their terms unless they must first choose an activity. */
export function standingOf(
  parts: StandingParts,
  session: ActiveSession | undefined,
): { readonly terms: CopierTerms | undefined; readonly unbooked: readonly UnbookedPages[] } {
  const terms = session && termsOf(parts, session);
  const unbooked = parts.file.record.unbooked.filter(({ user }) => user === session?.user);
  return { terms: terms?.asksActivity ? undefined : terms, unbooked };
}

/** Says who will pay for a person's unbooked copies. */
export function listShares(parts: StandingParts, run: UnbookedPages): readonly CopyShare[] {
  const { user, service } = run;
  if (!user || service !== "copy") return [];
  const terms = askTerms(parts, toTermsQuery(parts.copier.name, { ...run, user }, [run]));
  return terms ? shareRun(run, terms) : [];
}

/** Sends the session's running page count and price to the terminal. */
export function reportTotals(parts: StandingParts, session: ActiveSession | undefined): void {
  const terms = session && termsOf(parts, session);
  if (!terms) return;
  const outlook = findOutlook(parts, session);
  session.outlook = JSON.stringify(outlook);
  const { record } = parts.file;
  const unbooked = unbookedPagesOf(session, record).flatMap((run) => listShares(parts, run));
  const shares = sumShares([...session.shares, ...unbooked]);
  const isShared = shares.some(({ purse }) => purse !== "credit");
  session.copied({ ...sumSession(session, record, terms), ...(isShared && { shares }), ...outlook });
}

/** Tells the terminal of a change that no copy caused, such as a coin. */
export function reportIfChanged(parts: StandingParts, session: ActiveSession | undefined): void {
  if (session && JSON.stringify(findOutlook(parts, session)) !== (session.outlook ?? "{}"))
    reportTotals(parts, session);
}

/** Says whether pages that came out now could be somebody else's. */
function isBusyFor({ file, clock, meter }: StandingParts, user: UserId): boolean {
  const { visits, stall } = file.record;
  const unsettled = filterUnsettledSessions(filterCopyingSessions(visits), clock.now(), meter.lateMs);
  return isOthersRun(stall, user) || unsettled.some((each) => each.user !== user);
}

/** Names the one kind of copy that is left to a person, whatever their credit. */
function findOnlyKind(
  { credit: _credit, ...terms }: CopierTerms,
  unbooked: readonly UnbookedPages[],
  runsOn: number,
): CopierSessionTotals["only"] {
  const open = terms.isCutOff ? terms.functions : listAffordableFunctions(terms, unbooked, runsOn);
  const kinds = (["copy", "copy-color"] as const).filter((each) => open.includes(each));
  return kinds.length === 1 ? kinds[0] : undefined;
}

function findOutlook(
  parts: StandingParts,
  session: ActiveSession,
): Omit<CopierSessionTotals, "pages" | "amount" | "offered" | "hasOffer"> {
  const { terms: granted, unbooked } = standingOf(parts, session);
  if (!granted) return {};
  const { look, doubt } = parts.file.record;
  const isUncounted = doubt !== undefined || parts.isUnread();
  if (!isUncounted && isBusyFor(parts, session.user)) return { obstacle: "busy" };
  const hasLock = parts.meter.open !== undefined;
  const hasColor = look?.counts["copy-color"] !== undefined;
  // Without a counter for colour, every copy is judged as black.
  const terms = {
    ...granted,
    functions: granted.functions.filter((each) => hasColor || each !== "copy-color"),
  };
  const runsOn = hasLock ? pagesHeldBack(parts.copier, session.isVisitor) : 0;
  const obstacle = isUncounted ? "right" : findCopyObstacle(terms, unbooked, runsOn);
  const only = hasColor ? findOnlyKind(terms, unbooked, runsOn) : undefined;
  // Without a lock, a lack of money forbids nothing: the person pays beyond a budget, and owes beyond their credit.
  if (!hasLock && obstacle === "budget") return { obstacle, paysBeyond: true };
  if (!hasLock && (obstacle === "credit" || obstacle === "cut-off")) return defined({ only });
  const refusal =
    obstacle === "right" ? terms.refusal : obstacle === "budget" ? terms.declined?.copy : undefined;
  if (!hasLock || terms.credit === undefined || terms.purse) return defined({ obstacle, refusal, only });
  // An amount is named only where paying it opens the function.
  const { credit, ...ifPaid } = terms;
  const payable =
    terms.isCutOff || obstacle === "right" ? [] : listAffordableFunctions(ifPaid, unbooked, runsOn);
  const missingFor = (each: CopierFunction): Money | undefined =>
    (payable.includes(each) && money(computeShortfall(terms, unbooked, runsOn, each))) || undefined;
  const left = credit - priceUnbookedPages(unbooked, terms).cost;
  return defined({
    obstacle,
    refusal,
    only,
    left: session.isVisitor ? money(Math.max(0, left)) : undefined,
    // A cut lowers the credit that is usable here, without making a debt.
    beyondCredit: session.isVisitor && left < 0 && !terms.isCutOff ? (true as const) : undefined,
    missing: obstacle && (missingFor("copy") ?? missingFor("copy-color")),
    missingForColor: hasColor && runsOn > 0 && !terms.sitePaysRunOn ? missingFor("copy-color") : undefined,
  });
}
