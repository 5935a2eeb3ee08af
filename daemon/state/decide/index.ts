// The entry point for deciding commands. Pure: it reads individual keys of the replicated state, and writes
// only through the view that it is given.

import {
  checkSafeguards,
  type Effect,
  isSafeguardRefusal,
  type Safeguards,
} from "#domain/access/safeguards.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type ActMark, isLargeAct } from "#domain/undo.ts";
import {
  type Command,
  type CommandName,
  isSignInCommand,
  type Outcome,
  runsOnOlderData,
} from "../commands.ts";
import { featureLevelOf, isEveryBoxUpdated, isOlderData, ownFeatureLevel } from "../feature-levels.ts";
import { keys } from "../storage/keys.ts";
import type { View } from "../storage/transaction-view.ts";
import { recordAccountControl } from "./access/account-control.ts";
import { recordCredentialSetters } from "./access/credential-setters.ts";
import { listEffects } from "./access/effect-table.ts";
import { checkNoEscalation } from "./access/escalation.ts";
import { findLimitedReach } from "./access/limited-reach.ts";
import { decideLocalChange } from "./access/local-changes.ts";
import { checkOperatorPermission, paysOutVoucher } from "./access/operator-permissions.ts";
import { checkNamedInReach, checkRowsInReach } from "./access/operator-reach.ts";
import { checkObserverAuthority } from "./boxes/observer-permissions.ts";
import { type AnyCommandEntry, findCommandEntry } from "./command-list.ts";
import { followPeopleInRules } from "./limits/people-in-rules.ts";
import { assertAccounts } from "./money/account-assertions.ts";
import { recordFormerIdentifiers, recordLoginSpans } from "./people/former-identifiers.ts";
import { followJoinedUsers } from "./people/joining.ts";
import { endOutdatedResetLinks, endUnfitSlips } from "./people/slips.ts";
import { recordSuddenEnds } from "./people/sudden-ends.ts";
import { recordVisitSites } from "./people/visit-sites.ts";
import { applyReferences } from "./references/apply-references.ts";
import { fingerprintOf, isRecordedAsExecuted, rebuildOutcome } from "./repeated-commands.ts";
import { keepStep } from "./undo/keep-step.ts";
import { checkEveryPortion, listPortion, openTrial } from "./undo/undo-portions.ts";
import { checkReferencesHold } from "./undo/undo-references.ts";
import { checkMayStillAct } from "./undo/undo-rights.ts";

/**
 * Returns a command's outcome and leaves the command's writes in the view. If the command is refused, the
 * caller discards all writes except the stored outcome that is used to answer a repeat (the idempotency
 * record).
 */
export function decide<N extends CommandName>(command: Command<N>, view: View): Outcome<N> {
  const { id, name } = command;
  // A box that was removed from the cluster can still do two things locally: preview the effect of its
  // journal, and sign users in offline. That is safe because the cluster never books that box's journal.
  const isLocalOnly = view.stamp.preview === true || (view.isAlone && isSignInCommand(name));
  if (isRemoved(view) && !isLocalOnly) return refuse("box-removed");
  // Every command reads the cluster's feature level. If the level is raised meanwhile, the transaction fails,
  // so older code cannot commit a decision afterwards.
  const meta = view.get(keys.meta);
  if (featureLevelOf(meta) > ownFeatureLevel) return refuse("box-outdated");
  if (isOlderData(meta) && !runsOnOlderData(name) && !view.stamp.preview) return refuse("upgrade-under-way");
  const entry = findCommandEntry(name);
  if (!entry || (entry.isNew && !isEveryBoxUpdated(view))) return refuse("upgrade-under-way");
  // These two are no part of what is asked, so they must not reach a record or a repeat's fingerprint.
  const { safeguards, partOf, ...asked } = command as Command;
  const context = { entry, view, safeguards, partOf };
  const notWhole = asked.name === "undo-act" && checkWholeUndo(asked, context);
  if (notWhole) return notWhole as Outcome<N>;
  return (
    id === undefined ? decideWithinSafeguards(asked, context) : decideOnce(asked, id, context)
  ) as Outcome<N>;
}

interface DecisionContext {
  readonly entry: AnyCommandEntry;
  readonly view: View;
  readonly safeguards: Safeguards | undefined;
  readonly partOf: ActMark | undefined;
}

/**
 * Tries every portion of an undo. The safeguards judge their total, which each alone may stay under. Of a large act
 * they judge each portion, as if all its steps gave as much as these.
 */
function checkWholeUndo(command: Command<"undo-act">, context: DecisionContext): Refusal | undefined {
  const { view, safeguards } = context;
  const effects: Effect[] = [];
  const decidePortion = (trial: View): Outcome => {
    const outcome = decideWithinSafeguards(command, { ...context, view: trial, safeguards: undefined });
    if (!isRefusal(outcome)) effects.push(...listEffects(trial, command.by));
    return outcome;
  };
  const act = view.peek(keys.keptAct(command.act));
  if (!act || !isLargeAct(act))
    return (
      checkEveryPortion(view, command.act, decidePortion) ??
      (safeguards && checkSafeguards(safeguards, effects))
    );
  if (!safeguards || act.state !== "kept") return undefined;
  decidePortion(openTrial(view));
  const portions = Math.ceil(act.steps / listPortion(view, command.act, act).length);
  const scale = ({ moved, given, ...effect }: Effect): Effect => ({
    ...effect,
    ...defined({ moved: moved && moved * portions, given: given && given * portions }),
  });
  return checkSafeguards(safeguards, effects.map(scale));
}

/** Also reads the box's epoch, so that the transaction fails if the box is declared dead meanwhile. */
function isRemoved(view: View): boolean {
  view.get(keys.epoch(view.box));
  return view.get(keys.box(view.box))?.removed !== undefined;
}

/**
 * Decides a command only once per command id. A repeat gets the first outcome, taken from the stored result
 * or rebuilt from the ledger. A different command with the same id is refused.
 */
function decideOnce(command: Command, id: CommandId, context: DecisionContext): Outcome {
  const { entry, view } = context;
  const fingerprint = fingerprintOf(command);
  const before = view.get(keys.receipt(id));
  if (before)
    return before.fingerprint === fingerprint ? (before.outcome as Outcome) : refuse("command-conflict");
  const pastOutcome = rebuildOutcome(
    view.past(id),
    (row) => typeof entry.repeat === "function" && entry.repeat(command, row),
  );
  if (pastOutcome) return pastOutcome;
  if (isRecordedAsExecuted(view, id)) return refuse("command-conflict");
  const outcome = decideWithinSafeguards(command, context);
  if (isRefusal(outcome) && isSafeguardRefusal(outcome)) return outcome;
  const isRetry =
    view.stamp.again === true || (command.name === "pay-out-cash" && command.attempt === "repeat");
  // If a retried command is refused, store the refusal too. The first attempt might still be pending at
  // another voter, and must get the same outcome. There are two exceptions. A late `reserve` prints nothing,
  // and recovery voids it. `refund` and `move-charge` share a fixed command id, which must stay usable for
  // another amount or payer. A refusal that only asks for offered pages to be recalled is no answer yet.
  const isFinal =
    !isRefusal(outcome) ||
    (isRetry &&
      outcome.with?.recall === undefined &&
      command.name !== "reserve" &&
      command.name !== "refund" &&
      command.name !== "move-charge");
  if (isFinal) view.put(keys.receipt(id), { fingerprint, outcome, at: view.at });
  return outcome;
}

/** Decides a command, and refuses it if what it wrote needs re-authentication or an approval that it lacks. */
function decideWithinSafeguards(command: Command, context: DecisionContext): Outcome {
  const { view, safeguards } = context;
  const outcome = authorizeAndDecide(command, context);
  if (isRefusal(outcome)) return outcome;
  const refused = safeguards && checkSafeguards(safeguards, listEffects(view, command.by));
  if (refused) return refused;
  const inUse = applyReferences(view, command);
  if (inUse) return inUse;
  followJoinedUsers(view);
  assertAccounts(view);
  endUnfitSlips(view, command);
  endOutdatedResetLinks(view);
  recordAccountControl(view, command);
  recordFormerIdentifiers(view);
  recordLoginSpans(view);
  recordSuddenEnds(view);
  followPeopleInRules(view);
  recordVisitSites(view);
  // A credential that is restored is still the work of whoever had set it.
  if (command.name !== "undo-act") recordCredentialSetters(view, command);
  if (context.partOf) keepStep(view, command, context.partOf);
  return outcome;
}

function authorizeAndDecide(
  command: Command,
  { entry, view }: Pick<DecisionContext, "entry" | "view">,
): Outcome {
  const observer = typeof entry.observer === "function" ? entry.observer(command) : entry.observer;
  const permission = typeof entry.permission === "function" ? entry.permission(command) : entry.permission;
  const reach = paysOutVoucher(command) ? undefined : findLimitedReach(command, permission, view);
  const outcome =
    checkObserverAuthority(command, observer, view) ??
    checkOperatorPermission(command, permission, view) ??
    (reach && (permission === "local.change" || permission === "equipment.change")
      ? decideLocalChange(command, reach, view, (checked) => entry.decide(checked, view))
      : ((reach && checkNamedInReach(command, reach, view)) ?? entry.decide(command, view)));
  if (isRefusal(outcome)) return outcome;
  const notUndone =
    command.name === "undo-act"
      ? (checkMayStillAct(command, view, decideAgain) ?? checkReferencesHold(command, view))
      : undefined;
  return notUndone ?? (reach && checkRowsInReach(reach, view)) ?? checkNoEscalation(command, view) ?? outcome;
}

function decideAgain(command: Command, view: View): Outcome {
  const entry = findCommandEntry(command.name);
  return entry ? authorizeAndDecide(command, { entry, view }) : refuse("upgrade-under-way");
}
