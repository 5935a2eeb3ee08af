// Carries out a bulk act on users.
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { UnitKind } from "../../domain/unit.ts";
import type { User } from "../../domain/user.ts";
import type { Command } from "../../state/commands.ts";
import { closePerson } from "./closing.ts";
import type { UserAct } from "./routes/user-acts.ts";
import type { Core } from "../../core.ts";
import { type ActRequest, applyToEach } from "../../http/acts.ts";
import type { DoneView } from "../../http/schemas/acts.ts";
import { noSuchUser } from "../../http/find-user.ts";
import { type ActSize, creditSize } from "../../http/approvals/act-size.ts";
import { joining } from "../credit/index.ts";

/** Each user gets a command id of their own, so that a repeated request does nothing twice. */
export function actOnUsers(
  core: Core,
  users: readonly UserId[],
  what: UserAct,
  { by, id, language }: ActRequest,
): Promise<DoneView> {
  const find = (user: UserId): User | undefined => core.accounting.query({ name: "user", id: user });
  const act = async (userId: UserId): Promise<Refusal | undefined> => {
    const user = find(userId);
    if (!user) return noSuchUser(userId);
    const outcome = await actOnUser(core, user, what, by, `${id}.${userId}` as CommandId);
    return isRefusal(outcome) ? outcome : undefined;
  };
  return applyToEach(core, language, users, act, (userId) => find(userId)?.name ?? userId);
}

/** Measures an act for the approval rule. Returns undefined for acts that never need approval. */
export function measureUserAct(core: Core, users: readonly string[], what: UserAct): ActSize | undefined {
  if ("amount" in what) return creditSize(what.amount, users.length);
  if (what.act === "groups") return joining(core, users, what.groups);
  if (what.act === "join" && what.kind === "group") return joining(core, users, [what.unit]);
  if (what.act === "limit" && !what.limited) return { kind: "unlimited", people: users.length };
  return what.act === "close" ? { kind: "close", people: users.length } : undefined;
}

/** The credit that an act moves, over all its users. */
export const amountOfUserAct = (users: readonly string[], what: UserAct): number =>
  "amount" in what ? what.amount * users.length : 0;

async function actOnUser(
  deps: Core,
  user: User,
  what: UserAct,
  by: Actor,
  id: CommandId,
): Promise<object | Refusal> {
  const { accounting } = deps;
  // Closing their own account would shut an administrator out.
  if (what.act === "close" && by.name === user.login) return refuse("account-authorization-failed");
  if (what.act === "close") return user.closed ? user : closePerson(deps.accounting, user, by, what.reason);
  if (user.closed) return refuse("account-closed");
  switch (what.act) {
    case "department":
      return accounting.execute({
        name: "change-user",
        by,
        id,
        user: user.id,
        change: { department: what.department },
      });
    case "groups":
      return accounting.execute({
        name: "change-user",
        by,
        id,
        user: user.id,
        change: { groups: what.groups },
      });
    case "join":
    case "leave": {
      const change = unitChange(user, what.kind, what.unit, what.act === "join");
      return change ? accounting.execute({ name: "change-user", by, id, user: user.id, change }) : user;
    }
    case "limit":
      return accounting.execute({
        name: "change-user",
        by,
        id,
        user: user.id,
        change: { limited: what.limited },
      });
    case "top-up":
    case "adjust":
      return accounting.execute({
        name: what.act,
        by,
        id,
        user: user.id,
        amount: what.amount,
        reason: what.reason,
      });
  }
}

/** Change by which a user joins or leaves a unit; undefined: nothing changes. */
function unitChange(
  user: User,
  kind: UnitKind,
  unit: string,
  joins: boolean,
): Command<"change-user">["change"] | undefined {
  if (kind === "site" || kind === "department") {
    if (joins === (user[kind] === unit)) return undefined;
    return { [kind]: joins ? unit : "" };
  }
  const field = kind === "group" ? "groups" : "activities";
  const before = user[field] ?? [];
  if (joins === before.includes(unit)) return undefined;
  return { [field]: joins ? [...before, unit] : before.filter((each) => each !== unit) };
}
