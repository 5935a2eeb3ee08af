// Applies one act to many jobs or users. Each has the identity of the whole request and its own: repeated after a lost answer, none is done
// twice.
import type { CommandId, JobId, UserId } from "../../../domain/ids.ts";
import { unexplained } from "../../../domain/job.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { UnitKind } from "../../../domain/unit.ts";
import type { User } from "../../../domain/user.ts";
import type { Command } from "../../../state/commands.ts";
import { closePerson } from "../../people/closing.ts";
import type { Language } from "../../../words/index.ts";
import { sentence } from "../../../words/refusals.ts";
import type { actRoutes, DoneView, JobAct, UserAct } from "../routes/acts.ts";
import type { Handlers } from "../../../http/handler.ts";
import { deleteSoon, keepJob } from "../job-stop.ts";
import { noSuchUser, withUser } from "../../../http/find-user.ts";
import type { JobsContext } from "../service.ts";
import { creditSize } from "../../../http/approvals/act-size.ts";
import { joining } from "../../credit/grant-size.ts";

/** Commits that are under way together share a batch; more would keep others waiting. */
const atOnce = 16;

export const actHandlers: Handlers<typeof actRoutes, JobsContext> = {
  "POST /api/v1/jobs/acts": async (deps, { body, by, id, language }) => {
    const { what } = body;
    const to = what.act === "assign" ? withUser(deps, what.login, (user) => user.id) : undefined;
    if (isRefusal(to)) return to;
    let reserved = 0;
    const each = async (job: JobId): Promise<Refusal | undefined> => {
      const own = `${id}.${job}` as CommandId;
      const outcome = await actOnJob(deps, job, what, { by, id: own, to, language });
      if (isRefusal(outcome)) return outcome;
      reserved += outcome;
      return undefined;
    };
    // Before they go: what is deleted has no name afterwards.
    const names = new Map(body.jobs.map((job) => [job, jobName(deps, job as JobId)]));
    const done = await all(deps, language, body.jobs as JobId[], each, (job) => names.get(job) ?? "");
    if (what.act === "delete")
      return { ...done, pending: done.done.filter((job) => deps.deletions.canUndo(job as JobId, by)) };
    return what.act === "release" ? { ...done, reserved } : done;
  },

  "POST /api/v1/users/acts": {
    measure: (deps, { body: { what, users } }) => {
      if ("amount" in what) return creditSize(what.amount, users.length);
      if (what.act === "groups") return joining(deps, users, what.groups);
      if (what.act === "join" && what.kind === "group") return joining(deps, users, [what.unit]);
      if (what.act === "limit" && !what.limited) return { kind: "unlimited", people: users.length };
      return what.act === "close" ? { kind: "close", people: users.length } : undefined;
    },
    amount: (_, { body: { what, users } }) => ("amount" in what ? what.amount * users.length : 0),
    handle: (deps, { body, by, id, language }) => {
      const find = (user: UserId): User | undefined => deps.accounting.ask({ name: "user", id: user });
      const each = async (who: UserId): Promise<Refusal | undefined> => {
        const user = find(who);
        if (!user) return noSuchUser(who);
        const outcome = await actOnUser(deps, user, body.what, by, `${id}.${who}` as CommandId);
        return isRefusal(outcome) ? outcome : undefined;
      };
      return all(deps, language, body.users as UserId[], each, (who) => find(who)?.name ?? who);
    },
  },
};

interface OfJob {
  readonly by: Actor;
  readonly id: CommandId;
  readonly to: UserId | undefined;
  readonly language: Language;
}

/** Answers what was set aside for it. */
async function actOnJob(
  deps: JobsContext,
  job: JobId,
  what: JobAct,
  { by, id, to, language }: OfJob,
): Promise<number | Refusal> {
  const { accounting } = deps;
  switch (what.act) {
    case "release": {
      const reserved = await deps.release({ id, job, printer: what.printer, by });
      return isRefusal(reserved) ? reserved : reserved.holds.reduce((sum, hold) => sum + hold.amount, 0);
    }
    case "delete":
      return nothing(
        await deleteSoon(deps, { job, by, id, reason: what.reason ?? unexplained }, what.undo, language),
      );
    case "keep":
      return nothing(await keepJob(deps, job, by));
    case "assign":
      if (to === undefined) return noSuchUser(what.login);
      return nothing(
        await accounting.propose({ name: "assign-job", by, id, job, user: to, reason: what.reason }),
      );
    case "move":
      return nothing(await accounting.propose({ name: "move-job", by, id, job, queue: what.queue }));
  }
}

const nothing = (outcome: object): 0 | Refusal => (isRefusal(outcome) ? outcome : 0);

async function actOnUser(
  deps: JobsContext,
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
      return accounting.propose({
        name: "change-user",
        by,
        id,
        user: user.id,
        change: { department: what.department },
      });
    case "groups":
      return accounting.propose({
        name: "change-user",
        by,
        id,
        user: user.id,
        change: { groups: what.groups },
      });
    case "join":
    case "leave": {
      const change = unitChange(user, what.kind, what.unit, what.act === "join");
      return change ? accounting.propose({ name: "change-user", by, id, user: user.id, change }) : user;
    }
    case "limit":
      return accounting.propose({
        name: "change-user",
        by,
        id,
        user: user.id,
        change: { limited: what.limited },
      });
    case "top-up":
    case "adjust":
      return accounting.propose({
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

const jobName = ({ accounting }: JobsContext, id: JobId): string => {
  const job = accounting.ask({ name: "job", id });
  return job?.sender.user === undefined ? String(job?.number ?? id) : job.title || String(job.number);
};

/** Applies the act to each id, in order and some at once. A refusal of one stops none of the others. */
async function all<Id extends string>(
  { currency }: JobsContext,
  language: Language,
  ids: readonly Id[],
  act: (id: Id) => Promise<Refusal | undefined>,
  nameOf: (id: Id) => string,
): Promise<DoneView> {
  const done: Id[] = [];
  const failed: DoneView["failed"] = [];
  const unique = [...new Set(ids)];
  for (let first = 0; first < unique.length; first += atOnce) {
    const these = unique.slice(first, first + atOnce);
    const outcomes = await Promise.all(these.map(act));
    for (const [i, id] of these.entries()) {
      const refused = outcomes[i];
      if (refused) failed.push({ id, name: nameOf(id), sentence: sentence(language, refused, currency) });
      else done.push(id);
    }
  }
  return { done, failed };
}
