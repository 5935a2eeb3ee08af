// Checks the settings that would reach beyond a site or department, although the thing that has them is its own.

import { mayChangePrinter, maySeePrinter } from "#domain/access/role-permissions.ts";
import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import type { PrinterName } from "#domain/ids.ts";
import { defaultRightsGroup, hasTick, listTicks, saysOnlyNever } from "#domain/limits/access-right.ts";
import { budgetOwnerOf, type PayerSetting } from "#domain/limits/purse.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { isRefusal, notFound, type Refusal, refuse, refuseAsShared } from "#domain/refusal.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { OwnedThings } from "#state/access/owned-things.ts";
import type { Command } from "#state/commands.ts";
import { readRightsOf, readRightsRow } from "#state/limits/rights.ts";
import { readRuleBook, withStorableIds } from "#state/limits/rule-books.ts";
import { isBudgetWithin } from "#state/money/budgets.ts";
import { groupsOf } from "#state/people/groups.ts";
import { keys } from "#state/storage/keys.ts";
import { readTable } from "#state/storage/tables.ts";
import type { KeyReader, View } from "#state/storage/transaction-view.ts";
import { identifyPeople } from "../limits/people-in-rules.ts";
import type { LimitedReach } from "./limited-reach.ts";

/** What the checks of one command of a site's or a department's administrator go by. */
export interface LocalContext {
  readonly view: View;
  readonly reach: LimitedReach;
  readonly own: OwnedThings;
}

/** A printer of another site appears not to exist. */
export function checkOwnPrinters(
  names: readonly PrinterName[],
  { view, reach }: LocalContext,
): Refusal | undefined {
  for (const name of names) {
    const printer = view.peek(keys.printer(name));
    if (!printer || !maySeePrinter(reach, printer)) return notFound("printer", name);
    if (!mayChangePrinter(reach, printer)) return refuseAsShared();
  }
  return undefined;
}

/**
 * A trusted computer prints in the name of anybody. Once a queue no longer holds its documents, those that wait
 * there come out unasked, also those of a removed queue of that name.
 */
export function checkQueueSettings(
  { queue, makeDefault }: Command<"set-queue">,
  context: LocalContext,
): Refusal | undefined {
  const before = context.view.get(keys.queue(queue.name));
  const trustsMore = queue.trustedComputers?.some((each) => !before?.trustedComputers?.includes(each));
  if (makeDefault || trustsMore) return refuseAsShared();
  const takesJobs = !before || (queue.mode !== before.mode && queue.mode !== "pull");
  if (takesJobs && !context.own.hasJobsOf(queue.name)) return refuseAsShared("othersWaiting");
  return checkOwnPrinters(queue.printers, context);
}

/**
 * In a pull queue that sites share, a site's administrator only adds that site's printers, or takes them out.
 * Returns the command with the printers that they do not see.
 */
export function joinSharedQueue(
  command: Command<"set-queue">,
  before: Queue,
  context: LocalContext,
): Command<"set-queue"> | Refusal {
  const { view, reach } = context;
  const { name, mode, printers: wanted, ...settings } = command.queue;
  const shown = before.printers.filter((each) => maySeePrinter(reach, view.get(keys.printer(each)) ?? {}));
  const changesMore = mode !== "pull" || command.makeDefault || Object.keys(settings).length > 0;
  if (before.mode !== "pull" || changesMore || shown.length === 0) return refuseAsShared();
  const added = wanted.filter((each) => !shown.includes(each));
  const removed = shown.filter((each) => !wanted.includes(each));
  const printers = [...before.printers.filter((each) => !removed.includes(each)), ...added];
  return checkOwnPrinters([...added, ...removed], context) ?? { ...command, queue: { name, mode, printers } };
}

/**
 * Returns the command with everybody else's rules, which keep their places. The sender's rules fill the places
 * that theirs had, and then follow at the end.
 */
export function mergeRules(
  command: Command<"set-rules">,
  { view, own }: LocalContext,
): Command<"set-rules"> | Refusal {
  const sent = identifyPeople(view, command);
  if (isRefusal(sent)) return sent;
  const before = readRuleBook(view)?.rules ?? [];
  const others = new Set(before.filter((rule) => !own.hasRule(rule)));
  const sentIds = new Set(sent.map(({ id }) => id));
  if ([...others].some(({ id }) => sentIds.has(id))) return refuseAsShared("wideRule");
  const unplaced = [...sent];
  const placed = before.flatMap((rule) => {
    if (others.has(rule)) return [rule];
    return sentIds.has(rule.id) ? unplaced.splice(0, 1) : [];
  });
  const rules = [...placed, ...unplaced];
  if (withStorableIds(rules).some((rule) => sentIds.has(rule.id) && !own.hasRule(rule)))
    return refuseAsShared("wideRule");
  // The others' rules are not taken from the earlier version.
  const { restores: _applied, ...asked } = command;
  return { ...asked, rules };
}

/**
 * The daily limit is what a box without a vote may credit to anybody. A till takes over the cash book of a
 * removed one of its name, and the coins of the terminal after which it is named.
 */
export function checkTillSettings(
  { till }: Command<"set-till">,
  { view, own }: LocalContext,
): Refusal | undefined {
  const before = view.get(keys.till(till.name));
  if (till.mostADay > (before?.mostADay ?? dailyTakingsLimit)) return refuseAsShared();
  const former = before ? undefined : view.get(keys.tillState(till.name));
  if (former && !own.hasTill(former.removedFrom)) return refuseAsShared();
  const terminal = /^coins-(.+)/.exec(till.name)?.[1];
  const isForCoins = before ? till.automatic && !before.automatic : till.automatic || terminal !== undefined;
  return isForCoins && !own.has({ kind: "terminal", name: terminal ?? "" }) ? refuseAsShared() : undefined;
}

/** A scanner without an address has that of its copier, and takes the scans that come from there. */
export function checkCopierAddress(
  { copier }: Command<"set-copier">,
  { view }: LocalContext,
): Refusal | undefined {
  const scanner = view.get(keys.scanning)?.scanners.find(({ name }) => name === (copier.name as string));
  const isMoved =
    copier.address !== undefined && copier.address !== view.get(keys.copier(copier.name))?.address;
  return isMoved && scanner && scanner.address === undefined ? refuseAsShared() : undefined;
}

/** Whether a group's payer is a budget that the sender can fund. */
export function isOwnPayer({ pays }: Pick<PayerSetting, "pays">, { view, reach }: LocalContext): boolean {
  if (pays === "department") return reach.sites.length === 0;
  const owner = budgetOwnerOf(pays);
  return owner !== undefined && isBudgetWithin(view, reach, owner);
}

/**
 * Refuses new links of a group through which its people would gain a purse that the sender cannot fund, or by
 * which the right "Admin" could change hands.
 */
export function checkGroupLinks({ unit }: Command<"set-unit">, context: LocalContext): Refusal | undefined {
  const { view } = context;
  const before = view.get(keys.unit("group", unit.name));
  const expand = (groups: readonly string[] = []) => groupsOf(view, { groups });
  const [old, now] = [expand(before?.parents), expand(unit.parents ?? before?.parents)];
  const hasNewPeople = unit.department !== undefined && unit.department !== (before?.department ?? "");
  const gained = hasNewPeople
    ? [...expand([unit.name]), ...now]
    : now.filter((group) => !old.includes(group));
  const changed = [...gained, ...old.filter((group) => !now.includes(group))];
  if (changed.length === 0) return undefined;
  const rows = Object.entries(readRightsOf(view, changed, "every"));
  // Without any other row, the row of everybody else applies as it did before.
  const movesAdmin =
    rows.some(([group]) => group !== defaultRightsGroup) &&
    rows.some(([, row]) => hasTick(row, "admin", true, "never"));
  const opensPurse = gained.some((group) => {
    const payer = readTable(view, "group-payers").get(foldForSearch(group));
    if (context.own.isPaidByOthers(group)) return true;
    return payer !== undefined && payer.pays !== "credit" && !isOwnPayer(payer, context);
  });
  return movesAdmin || opensPurse ? refuse("account-authorization-failed", { groups: unit.name }) : undefined;
}

/**
 * Checks a right after it was set. A group's first yes or no takes it out of the row of everybody else at every
 * printer, so that row must then say nothing about other printers, or about the right "Admin".
 */
export function checkRightStaysLocal(group: string, { view, own }: LocalContext): Refusal | undefined {
  const followsDefault = (records: KeyReader): boolean => {
    const row = readRightsRow(records, group);
    return !row || saysOnlyNever(row);
  };
  const common = readRightsRow(view, defaultRightsGroup);
  if (!common || group === defaultRightsGroup || followsDefault(view.earlier) === followsDefault(view))
    return undefined;
  const elsewhere = Object.entries(common.printers ?? {}).filter(([name]) => !own.hasPrinterName(name));
  const isLocal = listTicks({ ...common, printers: Object.fromEntries(elsewhere) }).length === 0;
  return isLocal && !hasTick(common, "admin", true, "never") ? undefined : refuseAsShared();
}
