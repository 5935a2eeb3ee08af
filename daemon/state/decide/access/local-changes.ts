// Keeps what the administrator of some sites or departments sets up within them, before the change and after it.
import { isSubScope, isWithinReach, type LocalRecord } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import type { BudgetOwner } from "#domain/limits/purse.ts";
import type { QuotaOwner } from "#domain/limits/quota.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse, refuseAsShared } from "#domain/refusal.ts";
import type { NamedThing } from "#state/access/owned-things.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { budgetOf, isBudgetWithin } from "#state/money/budgets.ts";
import { type Key, keys, type Prefix } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";
import { findCommandEntry } from "../command-list.ts";
import type { LimitedReach } from "./limited-reach.ts";
import {
  checkCopierAddress,
  checkGroupLinks,
  checkOwnPrinters,
  checkQueueSettings,
  checkRightStaysLocal,
  checkTillSettings,
  isOwnPayer,
  joinSharedQueue,
  type LocalContext,
  mergeRules,
} from "./local-set-up.ts";

/** Decides a command that needs `local.change` or `equipment.change`, for a sender whose role is limited. */
export function decideLocalChange(
  command: Command,
  reach: LimitedReach,
  view: View,
  decide: (command: Command) => Outcome,
): Outcome {
  const own = view.stamp.ownershipOf?.(reach);
  if (!own) return refuseAsShared();
  const context = { view, reach, own };
  const merged = mergeIntoShared(command, context);
  if (merged) return isRefusal(merged) ? merged : decide(merged);
  const thing = findThing(command, view);
  const checkThing = () => thing && unless(!view.get(keyOf(thing)) || own.has(thing, view));
  const outcome = checkThing() ?? (thing ? checkSettings : checkOwners)(command, context) ?? decide(command);
  if (isRefusal(outcome)) return outcome;
  if (command.name === "set-right" || command.name === "set-right-at-printers")
    return checkRightStaysLocal(command.group, context) ?? outcome;
  return markNewRecords(context) ?? checkThing() ?? outcome;
}

/** If a command changes the sender's part of a list that sites share, returns it with the rest of that list. */
function mergeIntoShared(command: Command, context: LocalContext): Command | Refusal | undefined {
  const { view, own } = context;
  if (command.name === "set-rules") return mergeRules(command, context);
  if (command.name !== "set-queue") return undefined;
  const before = view.get(keys.queue(command.queue.name));
  const isShared = before && !own.has({ kind: "queue", name: before.name }, view);
  return isShared ? joinSharedQueue(command, before, context) : undefined;
}

/** Finds the thing that a command adds, changes or removes. */
function findThing(command: Command, view: View): NamedThing | undefined {
  const toThing = (kind: NamedThing["kind"], named: string | { readonly name: string }): NamedThing => ({
    kind,
    name: typeof named === "string" ? named : named.name,
  });
  switch (command.name) {
    case "set-queue":
    case "remove-queue":
      return toThing("queue", command.queue);
    case "set-terminal":
    case "remove-terminal":
    case "add-screen":
      return toThing("terminal", command.terminal);
    case "allow-plain-screen":
    case "remove-screen":
      return toThing("terminal", view.get(keys.screen(command.hash))?.terminal ?? "");
    case "set-copier":
    case "remove-copier":
      return toThing("copier", command.copier);
    case "set-till":
    case "remove-till":
      return toThing("till", command.till);
    case "set-price":
      return toThing("price", command.profile);
    case "remove-price":
      return toThing("price", command.price);
    case "set-unit": {
      const { kind, name } = command.unit;
      return kind === "group" || kind === "activity" ? { kind, name } : undefined;
    }
    default:
      return undefined;
  }
}

const keyOf = ({ kind, name }: NamedThing): Key =>
  kind === "group" || kind === "activity" ? keys.unit(kind, name) : `/q/${kind}/${name}`;

/** Records who owns a new thing, since it has no printers or people yet from which its owner would follow. */
function markNewRecords({ view, reach: within }: LocalContext): Refusal | undefined {
  const listNew = <P extends Prefix>(prefix: P) =>
    listChanges(view, prefix).flatMap(({ before, after }) => (after && !before ? [after] : []));
  const added = new Set<unknown>([
    ...listNew("/q/price/"),
    ...listNew("/q/till/"),
    ...listNew("/q/unit/").filter(({ kind }) => kind === "group" || kind === "activity"),
    ...listNew("/q/budget/").filter(({ owner }) => owner.kind === "activity"),
  ]);
  for (const [key, record] of view.writes)
    if (added.has(record)) view.writes.set(key, { ...(record as LocalRecord), within });
  return undefined;
}

const checkPerson = (id: UserId | undefined, { view, reach }: LocalContext): Refusal | undefined =>
  !id || isWithinReach(reach, view.get(keys.user(id)) ?? {}) ? undefined : notFound("user", id);

/** Checks the command of a thing that is new, or the sender's own. */
function checkSettings(command: Command, context: LocalContext): Refusal | undefined {
  switch (command.name) {
    case "set-queue":
      return checkQueueSettings(command, context);
    case "remove-queue":
      return context.own.hasJobsOf(command.queue) ? undefined : refuseAsShared("othersWaiting");
    case "set-terminal":
      return checkOwnPrinters(command.terminal.printers, context);
    case "set-copier": {
      const { printer, terminal } = command.copier;
      const isTerminalOwn = !terminal || context.own.has({ kind: "terminal", name: terminal });
      return (
        checkOwnPrinters(printer ? [printer] : [], context) ??
        unless(isTerminalOwn) ??
        checkCopierAddress(command, context)
      );
    }
    case "set-till":
      return checkTillSettings(command, context);
    case "set-unit":
      return checkPerson(command.unit.manager, context) ?? checkGroupLinks(command, context);
    default:
      return undefined;
  }
}

function checkOwner(
  { kind, name }: Pick<Unit, "kind" | "name"> | QuotaOwner,
  context: LocalContext,
): Refusal | undefined {
  if (kind === "user") return checkPerson(name as UserId, context);
  if (kind === "group" || kind === "activity") return unless(context.own.has({ kind, name }, context.view));
  return isWithinReach(context.reach, { [kind]: name }) ? undefined : notFound(kind, name);
}

function checkBudget(owner: BudgetOwner, context: LocalContext): Refusal | undefined {
  const { view, reach } = context;
  return isBudgetWithin(view, reach, owner)
    ? undefined
    : checkOwner(budgetOf(view, owner)?.owner ?? owner, context);
}

/** A person's own payer is judged by the purses that it opens (`escalation.ts`). */
function checkPayer({ owner, setting }: Command<"set-payer">, context: LocalContext): Refusal | undefined {
  const isGivable =
    owner.kind === "user" || !setting || setting.pays === "credit" || isOwnPayer(setting, context);
  return (
    checkOwner(owner, context) ??
    (isGivable ? undefined : refuse("account-authorization-failed", { purses: owner.name }))
  );
}

/** The right "Admin" releases the documents of all sites. */
function checkRight(
  command: Command<"set-right" | "set-right-at-printers">,
  { own }: LocalContext,
): Refusal | undefined {
  const printers = "printers" in command ? command.printers : [command.printer ?? ""];
  return unless(command.ticks.admin === undefined && printers.every((name) => own.hasPrinterName(name)));
}

/** Checks whom the other commands concern. A command that is not listed here, and has no `checkReach`, is refused. */
function checkOwners(command: Command, context: LocalContext): Refusal | undefined {
  const { view, reach } = context;
  switch (command.name) {
    case "set-quota":
      return checkOwner(command.quota.owner, context);
    case "reset-quota":
      return checkOwner(command.owner, context);
    case "set-payer":
      return checkPayer(command, context);
    case "set-grant-plan":
      return checkOwner({ kind: "group", name: command.group }, context);
    case "set-right":
    case "set-right-at-printers":
      return checkRight(command, context);
    case "set-budget":
    case "remove-budget":
    case "convert-quota":
      return checkBudget(command.owner, context);
    case "open-budgets":
      return command.budgets
        .map(({ owner, manager }) => checkOwner(owner, context) ?? checkPerson(manager, context))
        .find(isRefusal);
    case "set-budget-member":
      return checkBudget(command.owner, context) ?? checkPerson(command.member, context);
    case "set-unit": {
      const { manager, boxes } = command.unit;
      return checkOwner(command.unit, context) ?? unless(!boxes) ?? checkPerson(manager, context);
    }
    case "remove-unit": {
      const { kind, unit: name } = command;
      return unless(kind === "group" || kind === "activity") ?? checkOwner({ kind, name }, context);
    }
    case "add-vouchers":
      return unless(
        isSubScope((view.get(keys.voucherBatch(command.batch.id)) ?? command.batch).within, reach),
      );
    case "end-vouchers":
      return isSubScope(view.get(keys.voucherBatch(command.batch))?.within, reach)
        ? undefined
        : notFound("vouchers", command.batch);
    case "set-report-mail": {
      const { id, within, roles = [], heads } = command.mail;
      // Roles and heads are people of all sites.
      if (roles.length > 0 || heads) return badInput("to", "outside");
      return unless(isSubScope(within, reach) && !entryOf(view.get(keys.reportMails), id));
    }
    case "remove-report-mail":
      return isSubScope(entryOf(view.get(keys.reportMails), command.mail)?.within, reach)
        ? undefined
        : notFound("report", command.mail);
    case "answer-print-approval":
      // Its job's owner was checked, like that of every command with a `job`.
      return undefined;
    default: {
      const check = findCommandEntry(command.name)?.checkReach;
      return check ? check(command, reach, view) : refuseAsShared();
    }
  }
}

const unless = (isAllowed: boolean): Refusal | undefined => (isAllowed ? undefined : refuseAsShared());
