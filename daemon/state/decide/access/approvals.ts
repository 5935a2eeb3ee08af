// Decides two-person approvals: an action above a limit waits for an administrator other than the requester.
import type { Actor } from "#domain/access/actor.ts";
import {
  type ApprovalRule,
  approvalTimeoutMs,
  isAwaitingApproval,
  type LargeAct,
  maxLargeActs,
  requesterOf,
} from "#domain/access/approval.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import { hadLogin, listLoginSpans } from "#domain/people/login-spans.ts";
import { isActiveAdministrator, type User } from "#domain/people/user.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { findActingUser, listPeopleBehind } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";

export interface ApprovalCommands {
  "set-approval-rule": { input: { rule: ApprovalRule }; answer: ApprovalRule };
  "ask-approval": {
    input: { act: Pick<LargeAct, "id" | "kind" | "box" | "people" | "amount" | "user" | "rule" | "subject"> };
    answer: LargeAct;
  };
  /**
   * Approves or rejects a pending action. Only another administrator may approve; the requester may withdraw
   * it.
   */
  "judge-act": { input: { act: string; approved: boolean }; answer: LargeAct };
  /** The box reports that it has carried out an approved action, or failed to. */
  "end-act": { input: { act: string; box: BoxId; failed?: true }; answer: Done };
}

export const approvalCommands: CommandTable<ApprovalCommands> = {
  "set-approval-rule": { decide: setApprovalRule, ...usualRules.operator("administrator") },
  "ask-approval": {
    decide: askApproval,
    // The same box carries out the approved action later, without a browser session to authorise it.
    observer: "voter",
    // Roles are checked when the approved action is executed.
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "judge-act": { decide: judgeAct, ...usualRules.operator("administrator") },
  "end-act": { decide: endAct, ...usualRules.ownBox("none") },
};

type Command<N extends keyof ApprovalCommands> = CommandOf<ApprovalCommands, N>;

const listLargeActs = (view: View): Readonly<Record<string, LargeAct>> => view.get(keys.largeActs) ?? {};

/** A limit of 0 removes that limit. */
function setApprovalRule(command: Command<"set-approval-rule">, view: View): ApprovalRule {
  const rule = withoutEmpty<ApprovalRule>({ ...view.get(keys.approvalRule), ...command.rule });
  view.put(keys.approvalRule, rule);
  appendAuditRow(view, command, "approval rule set", JSON.stringify(command.rule));
  return rule;
}

/** Idempotent for the same id; refused if the list is full. */
function askApproval(command: Command<"ask-approval">, view: View): LargeAct | Refusal {
  const existing = entryOf(listLargeActs(view), command.act.id);
  if (existing) return existing;
  // Finished actions stay listed until their approval period would have ended.
  const unexpired = Object.fromEntries(
    Object.entries(listLargeActs(view)).filter(([, each]) => !(view.at >= each.at + approvalTimeoutMs)),
  );
  if (Object.keys(unexpired).length >= maxLargeActs) return badInput("acts", "too-many", { n: maxLargeActs });
  const { by } = command;
  const authors = listPeopleBehind(view, by);
  const act: LargeAct = { ...command.act, by: by.name, authors, at: view.at, state: "waiting" };
  view.put(keys.largeActs, { ...unexpired, [act.id]: act });
  appendAuditRow(view, command, "approval asked", act.kind, `${act.people}`);
  return act;
}

function judgeAct(command: Command<"judge-act">, view: View): LargeAct | Refusal {
  const act = entryOf(listLargeActs(view), command.act);
  if (!act || !isAwaitingApproval(act, view.at)) return notFound("large-act", command.act);
  const { approved, by } = command;
  const refused = approved ? checkSecondAdministrator(act, by, view) : undefined;
  if (refused) return refused;
  const judged: LargeAct = {
    ...act,
    state: approved ? "approved" : "refused",
    judge: by.name,
    ...defined({ judgeUser: by.user }),
  };
  view.put(keys.largeActs, { ...listLargeActs(view), [act.id]: judged });
  appendAuditRow(view, command, approved ? "act approved" : "act refused", act.kind, act.by);
  return judged;
}

/**
 * Refuses an approver who is no human administrator, or who may be the same person as the requester: that is
 * so if anybody can act as both.
 */
function checkSecondAdministrator(act: LargeAct, approver: Actor, view: View): Refusal | undefined {
  const judge = findActingUser(view, approver);
  if (!judge || mayHaveAsked(act, judge) || !isActiveAdministrator(judge, view.at))
    return refuse("approval-own");
  const authors = act.authors ?? listPeopleBehind(view, requesterOf(act));
  const isRelated = listPeopleBehind(view, approver).some((person) => authors.includes(person));
  return isRelated ? refuse("approval-own", { name: act.by }) : undefined;
}

/** An act without authors has only a name. Up to version 0.5, `cli` could be the command line or a person's login. */
function mayHaveAsked(act: LargeAct, user: User): boolean {
  if (act.authors?.length) return user.id === requesterOf(act).user;
  return (
    user.login === act.by ||
    hadLogin(
      listLoginSpans(user, () => []),
      act.by,
      act.at,
    )
  );
}

function endAct({ act: id, box, failed }: Command<"end-act">, view: View): Done {
  const act = entryOf(listLargeActs(view), id);
  if (act?.state === "approved" && act.box === box)
    view.put(keys.largeActs, { ...listLargeActs(view), [id]: { ...act, state: failed ? "failed" : "done" } });
  return done;
}
