// Acts above a limit: they wait for an administrator other than the one who asked.
import { keyOfActor, mostKeys } from "../../domain/api-key.ts";
import {
  type ApprovalRule,
  approvalMs,
  isAwaited,
  type LargeAct,
  mostLargeActs,
} from "../../domain/approval.ts";
import type { BoxId } from "../../domain/ids.ts";
import { programs } from "../../domain/permissions.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { isAdministrator } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { apiKeyOf } from "./api-keys.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { withoutEmpty } from "./emptied.ts";

export interface ApprovalCommands {
  "set-approval-rule": { input: { rule: ApprovalRule }; answer: ApprovalRule };
  "ask-approval": {
    input: { act: Pick<LargeAct, "id" | "kind" | "box" | "people" | "amount" | "user" | "rule"> };
    answer: LargeAct;
  };
  /** Only another administrator approves; the one who asked may take it back. */
  "judge-act": { input: { act: string; approved: boolean }; answer: LargeAct };
  /** The box has carried it out, or could not. */
  "end-act": { input: { act: string; box: BoxId; failed?: true }; answer: { done: true } };
}

export const approvalCommands: CommandTable<ApprovalCommands> = {
  "set-approval-rule": {
    decide: setApprovalRule,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "ask-approval": {
    decide: askApproval,
    level: 2,
    // The box that is asked carries it out, without a browser.
    observer: "voter",
    // Roles are judged when the act is carried out.
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
  "judge-act": {
    decide: judgeAct,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "end-act": {
    decide: endAct,
    level: 2,
    observer: "itself",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof ApprovalCommands> = CommandOf<ApprovalCommands, N>;

const all = (view: View): Readonly<Record<string, LargeAct>> => view.get(keys.largeActs) ?? {};
const own = (view: View, id: string): LargeAct | undefined =>
  Object.hasOwn(all(view), id) ? all(view)[id] : undefined;

/** A limit of 0 is none. */
function setApprovalRule(command: Command<"set-approval-rule">, view: View): ApprovalRule {
  const rule = withoutEmpty<ApprovalRule>({ ...view.get(keys.approvalRule), ...command.rule });
  view.put(keys.approvalRule, rule);
  audit(view, command, "approval rule set", JSON.stringify(command.rule));
  return rule;
}

/** Adds an act to those that wait for approval. A repeated request gets the same act; a full list refuses it. */
function askApproval(command: Command<"ask-approval">, view: View, { at }: Stamp): LargeAct | Refusal {
  const asked = own(view, command.act.id);
  if (asked) return asked;
  // Ended ones stay on the list for as long as they could have waited.
  const kept = Object.fromEntries(
    Object.entries(all(view)).filter(([, each]) => !(at >= each.at + approvalMs)),
  );
  if (Object.keys(kept).length >= mostLargeActs)
    return refuse("bad-input", { field: "acts", detail: "too-many", n: mostLargeActs });
  const act: LargeAct = { ...command.act, by: command.by.name, at, state: "waiting" };
  view.put(keys.largeActs, { ...kept, [act.id]: act });
  audit(view, command, "approval asked", act.kind, `${act.people}`);
  return act;
}

/** Approves or refuses an act that waits. The administrator who asked can refuse it, but not approve it. */
function judgeAct(command: Command<"judge-act">, view: View, { at }: Stamp): LargeAct | Refusal {
  const act = own(view, command.act);
  if (!act || !isAwaited(act, at)) return refuse("no-such-thing", { kind: "large-act", name: command.act });
  const { approved, by } = command;
  if (approved && !isOther(act, command, view)) return refuse("approval-own");
  const judged: LargeAct = { ...act, state: approved ? "approved" : "refused", judge: by.name };
  view.put(keys.largeActs, { ...all(view), [act.id]: judged });
  audit(view, command, approved ? "act approved" : "act refused", act.kind, act.by);
  return judged;
}

/** Says whether a person with the role approves, and not the one who asked: programs have no second pair of eyes. */
function isOther(act: LargeAct, { by }: Command<"judge-act">, view: View): boolean {
  if (by.name === act.by || by.name === makerOf(view, act.by) || programs.has(by.name)) return false;
  const id = view.get(keys.login("local", by.name));
  const user = id === undefined ? undefined : view.get(keys.user(id));
  return user !== undefined && isAdministrator(user);
}

/** Person behind an API key, which another key may have made. */
function makerOf(view: View, actor: string): string {
  let maker = actor;
  for (let i = 0; i < mostKeys; i++) maker = apiKeyOf(view, keyOfActor(maker) ?? "")?.by ?? maker;
  return maker;
}

/** Marks an approved act as done or failed, where the report comes from the box that keeps it. */
function endAct({ act: id, box, failed }: Command<"end-act">, view: View): { done: true } {
  const act = own(view, id);
  if (act?.state === "approved" && act.box === box)
    view.put(keys.largeActs, { ...all(view), [id]: { ...act, state: failed ? "failed" : "done" } });
  return { done: true };
}
