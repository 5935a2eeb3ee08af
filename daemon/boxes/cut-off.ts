// Lets a box of a cluster go on while it is cut off: commands pass through `daemon/offline/`, which knows what may be done alone.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AmbiguousOutcome, type FollowedProjection, StoreUnavailable } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { BoxAccounting } from "../accounting.ts";
import type { BoxId, JobId, UserId } from "../domain/ids.ts";
import { isHeld } from "../domain/job.ts";
import { type Money, money, zero } from "../domain/money.ts";
import { neverCutOff, type CutOff } from "../domain/cut-off.ts";
import { isRefusal } from "../domain/refusal.ts";
import { haltOf, type Offline, offlinePolicy, openOffline } from "../offline/index.ts";
import type { Spool } from "../printing/spool/spool.ts";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import type { Decide, Engine, Propose } from "./engine.ts";
import type { TitleTexts } from "./open-titles.ts";

interface Parts {
  readonly data: string;
  readonly box: BoxId;
  readonly config: Pick<Config, "cutOff">;
  readonly engine: Engine;
  /** Seals titles in the journal. */
  readonly texts: TitleTexts;
  readonly propose: Propose;
  readonly decide: Decide;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
  /** Its disk failed under the journal, and the box must end. */
  readonly failed: (error: Error) => void;
}

/** Access to the state for the rest of the box; on a box that works alone, the store itself. */
export interface EngineAccess {
  readonly replica: FollowedProjection;
  readonly propose: Propose;
  readonly offline?: Offline;
  /** Answers that are filled in later, once the parts that know them have started. */
  readonly late: LateAnswer;
}

interface LateAnswer {
  /** Its document is here no more, or was given to another box, which has not told its end. */
  isAway: (job: JobId) => boolean;
  /** Price of a user's waiting jobs here. */
  wanted: (user: UserId) => Money;
}

/** Opens the way to the state for the rest of the box: through its journal in a cluster, or where a restore left one; else directly. */
export async function openEngineAccess(parts: Parts): Promise<EngineAccess> {
  const { data, box, engine, propose, decide, clock, shutdown, failed } = parts;
  const late: LateAnswer = { isAway: () => false, wanted: () => zero };
  const { clustered, replica } = engine;
  const directory = join(data, "journal");
  // One that restored a backup of its cluster and works alone has a journal, too, which knows what the backup does not.
  if (!clustered && !existsSync(directory)) return { replica, propose, late };
  const offline = await openOffline({
    directory,
    texts: parts.texts,
    box,
    online: (command, shown) =>
      propose(command, shown).catch((error: unknown) => Promise.reject(told(error))),
    copy: replica,
    decide,
    policy: offlinePolicy(parts.config.cutOff),
    clock,
    log: parts.log.child("journal"),
    isAway: (job) => late.isAway(job),
    wanted: (user) => late.wanted(user),
    // A single box shares with no other.
    needed: () => clustered?.neighbours.any() ?? false,
    failed,
  });
  shutdown.add("journal", () => offline.close());
  if (clustered) clustered.own.status = () => ({ ...offline.status, halt: haltOf(offline.status) });
  return {
    replica: offline.replica,
    propose: (command, shown) => offline.propose(command, shown),
    offline,
    late,
  };
}

/** Reports since when the box is cut off and why it halts, and resumes it; a box without a journal is never cut off. */
export const cutOffOf = ({ offline }: Pick<EngineAccess, "offline">): CutOff =>
  offline
    ? {
        since: () => offline.status.since,
        follow: (tell) => offline.follow(tell),
        halt: () => haltOf(offline.status),
        resume: async (by, reason) => (offline.status.quarantine ? offline.renew(by, reason) : undefined),
      }
    : neverCutOff;

function told(error: unknown): unknown {
  if (error instanceof StoreUnavailable)
    return new Fault("store-unavailable", error.message, { retry: "later", cause: error });
  if (error instanceof AmbiguousOutcome)
    return new Fault("store-ambiguous", error.message, { retry: "later", cause: error });
  return error;
}

/** Asks for allowances of users who are here, or send jobs here: they are likely to print here. */
export function keepReady(
  { offline, late }: EngineAccess,
  accounting: BoxAccounting,
  spool: Pick<Spool, "handed" | "has" | "isBeingWritten">,
  box: BoxId,
): () => void {
  if (!offline) return () => undefined;
  late.isAway = (job) => {
    // A copy of the state may be behind what was printed: the document itself is not.
    if (!spool.has(job) && !spool.isBeingWritten(job)) return true;
    const given = spool.handed.of(job);
    return given !== undefined && accounting.query({ name: "resolution", id: given.reservation }) === undefined;
  };
  late.wanted = (user) =>
    money(
      accounting
        .query({ name: "jobs", user, held: true })
        .reduce((sum, job) => sum + priceOf(accounting, job.id), 0),
    );
  return accounting.follow((fact) => {
    if (
      fact.kind !== "job" ||
      fact.ended ||
      !isHeld(fact.job) ||
      (fact.job.spoolBox !== box && fact.job.copy !== box)
    )
      return;
    if (fact.job.sender.user) offline.notePresence(fact.job.sender.user);
  });
}

function priceOf(accounting: BoxAccounting, job: JobId): number {
  const quote = accounting.query({ name: "quote", job });
  return isRefusal(quote) ? 0 : quote.total;
}
