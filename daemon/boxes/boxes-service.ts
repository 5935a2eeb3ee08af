// Acts on the cluster: list its boxes, found it, let in, promote, leave, remove. Each refuses with a sentence before anything changes, and
// an act that changes what this box is begins with its next start.
import type { StoreSize } from "../../cluster/index.ts";
import type { Accounting } from "../accounting.ts";

import { type BoxRecord, type BoxRole, joinTokenMs } from "../domain/box.ts";
import type { BoxId } from "../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import { declareDead } from "../offline/index.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { Engine } from "./engine.ts";
import { invitations } from "./invitations.ts";
import { heldBy } from "./removed-boxes.ts";
import type { MembershipChanges } from "./membership-changes.ts";
import type { JoinTokens } from "./tokens.ts";
import { clusterView } from "./view.ts";
import type { Cluster } from "./cluster.ts";

export interface BoxesServiceParts {
  readonly box: BoxId;
  readonly version: string;
  readonly engine: Engine;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly moves: MembershipChanges;
  readonly tokens: JoinTokens;
  /** Says whether data here would be lost by joining. */
  readonly isInUse: () => boolean;
  readonly zone: string;
  readonly clock: Clock;
  readonly log: Log;
}

const notFound = (name: string): Refusal => refuse("no-such-thing", { kind: "box", name });

/** Creates the service behind the API's routes for the cluster. */
export function createBoxesService(parts: BoxesServiceParts): Cluster {
  const { box, engine, accounting, moves, tokens, clock, log } = parts;
  const boxes = (): readonly BoxRecord[] => accounting.query({ name: "boxes" });
  const named = (name: string): BoxRecord | undefined =>
    boxes().find((one) => !one.removed && (one.id === name || one.name.toLowerCase() === name.toLowerCase()));
  const mayAct = (): Refusal | undefined => (engine.role === "alone" ? refuse("cluster-none") : undefined);
  const member = (name: string): BoxRecord | Refusal => mayAct() ?? named(name) ?? notFound(name);
  const another = (name: string): BoxRecord | Refusal => {
    const found = member(name);
    return !isRefusal(found) && found.id === box ? refuse("box-needed", { name: found.name }) : found;
  };

  return {
    storage: () => storageOf(engine, boxes()),

    view: async (language) => {
      const { revision, cutOffSince, executor } = engine.link();
      const { since, undrained, halt } = engine.clustered?.own.status() ?? { undrained: 0 };
      const lost = since ?? cutOffSince;
      return clusterView({
        ...parts,
        here: box,
        role: engine.role,
        boxes: boxes(),
        level: accounting.query({ name: "level" }),
        // Connection to the others. While the box's own journal is being booked, there is one already.
        link: {
          revision,
          undrained,
          halt,
          ...(lost === undefined || (undrained > 0 && cutOffSince === undefined)
            ? {}
            : { cutOffSince: lost }),
        },
        executor,
        seen: (of) => engine.clustered?.neighbours.of(of),
        held: (of) => heldBy(engine.replica, of),
        storage: engine.clustered?.voter?.file.size(),
        language,
      });
    },

    halted: () =>
      boxes().flatMap(({ id, name, removed }) => {
        const { health, silent } = engine.clustered?.neighbours.of(id) ?? {};
        return removed || silent || health?.halt === undefined ? [] : [{ name, halt: health.halt }];
      }),

    found: async (by) => {
      if (engine.role !== "alone") return refuse("cluster-already");
      log.warn("a cluster begins with this box", { by: by.name });
      return moves.found();
    },

    token: async (by, replaces) => {
      const refused = mayAct();
      if (refused) return refused;
      const former = replaces === undefined ? undefined : named(replaces);
      if (replaces !== undefined && !former) return notFound(replaces);
      if (former?.id === box) return refuse("box-needed", { name: former.name });
      const { token, hash } = await moves.newToken();
      tokens.scheduleExpiry(hash, by);
      const made = await accounting.execute({
        name: "add-join-token",
        by,
        hash,
        ...(former ? { replaces: former.id } : {}),
      });
      if (isRefusal(made)) return made;
      return { token, until: clock.now() + joinTokenMs };
    },

    ...invitations({ accounting, moves, clock, log, mayAct }),

    join: async (token, by) => {
      // A box of a cluster comes back to its ledger after a restore; any other joins as a new one.
      if (engine.role === "alone" && parts.isInUse()) return refuse("box-not-new");
      log.warn("this box joins a cluster", { by: by.name });
      return moves.join(token);
    },

    leave: async (by, forget = false) => {
      const refused = mayAct() ?? mayGo(boxes(), box) ?? (forget ? undefined : mayBeEmptied(parts));
      if (refused) return refused;
      log.warn("this box leaves its cluster", { by: by.name, forget });
      return moves.leave(by, forget);
    },

    setRole: async (name, role, by) => {
      // A box that changed its own role answered before it restarted.
      if (engine.role !== "alone") await waitForRole(parts, box, engine.role);
      const found = member(name);
      if (isRefusal(found)) return found;
      if (found.role === role) return undefined;
      if (role === "observer") {
        const needed = mayGo(boxes(), found.id);
        if (needed) return needed;
      }
      log.warn("a box changes its role", { by: by.name, box: found.name, role });
      const refused = await moves.setRole(found, role);
      if (!refused && found.id !== box) await waitForRole(parts, found.id, role);
      return refused;
    },

    remove: async (name, reason, by) => {
      const found = another(name);
      if (isRefusal(found)) return found;
      log.warn("a box is removed", { by: by.name, box: found.name, reason });
      const done = await accounting.execute({ name: "remove-box", by, box: found.id, reason });
      return isRefusal(done) ? done : moves.removed(found);
    },

    free: async (name, reason, by) => {
      const found = another(name);
      if (isRefusal(found)) return found;
      const { setAside, open } = heldBy(engine.replica, found.id);
      const death = { box: found.id, by, reason };
      const kept = await declareDead(
        { copy: engine.replica, propose: (command) => accounting.execute(command) },
        death,
      );
      if (kept) return kept;
      log.warn("what a box held is free", { by: by.name, box: found.name, reason, setAside, open });
      return { freed: setAside + open };
    },

    passOver: async (name, by) => {
      const found = member(name);
      if (isRefusal(found)) return found;
      const done = await accounting.execute({ name: "pass-over-box", by, box: found.id });
      return isRefusal(done) ? done : undefined;
    },

    recover: async (name, by) => {
      const refused = mayAct();
      if (refused) return refused;
      const own = accounting.query({ name: "box", id: box });
      if (own?.role !== "voter") return refuse("box-needed", { name: own?.name ?? "" });
      if (name.trim().toLowerCase() !== own.name.toLowerCase())
        return refuse("bad-input", { field: "name", detail: "box-name", box: own.name });
      log.warn("this box goes on alone", { by: by.name });
      return moves.recover(by);
    },
  };
}

/** A new voter reads the whole store first. Past this limit the change goes on after the answer. */
const maxRoleWaitMs = 60_000;
const rolePollMs = 100;

/** Waits until the state shows a box in its new role, which the box records after its restart: the next change of roles is judged by it. */
async function waitForRole(
  { accounting, clock }: BoxesServiceParts,
  id: BoxId,
  role: BoxRole,
): Promise<void> {
  const deadline = clock.monotonic() + maxRoleWaitMs;
  while (accounting.query({ name: "box", id })?.role !== role && clock.monotonic() < deadline)
    await clock.sleep(rolePollMs);
}

function storageOf({ clustered }: Engine, boxes: readonly BoxRecord[]): ReturnType<Cluster["storage"]> {
  const sizeOf = (id: BoxId): StoreSize | undefined =>
    id === clustered?.place.node ? clustered.voter?.file.size() : clustered?.neighbours.of(id)?.health?.store;
  return boxes.flatMap(({ id, name, removed }) => {
    const size = removed ? undefined : sizeOf(id);
    return size === undefined ? [] : [{ name, ...size }];
  });
}

/** Refuses to empty a box with waiting documents or an unbooked journal, which only this box has. */
function mayBeEmptied({ box, engine, accounting }: BoxesServiceParts): Refusal | undefined {
  const n = accounting.query({ name: "jobs" }).filter(({ spoolBox }) => spoolBox === box).length;
  if (n > 0) return refuse("jobs-wait-here", { n });
  return (engine.clustered?.own.status().undrained ?? 0) > 0 ? refuse("box-cut-off") : undefined;
}

/** Refuses to remove the last voter while others need it, or one of two, since the other could then decide nothing. */
function mayGo(boxes: readonly BoxRecord[], who: BoxId): Refusal | undefined {
  const members = boxes.filter(({ removed }) => !removed);
  const voters = members.filter(({ role }) => role === "voter");
  const own = members.find(({ id }) => id === who);
  return own?.role === "voter" && voters.length === 1 ? refuse("box-needed", { name: own.name }) : undefined;
}
