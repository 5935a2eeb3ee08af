// Changes of membership: the box founds, joins, leaves, votes. Prepared while it runs, done by its next start (`daemon/boxes/role-transition.ts`).
import { rm } from "node:fs/promises";
import { join as joinPath } from "node:path";
import {
  fingerprintOf,
  hashOf,
  join,
  type KeyAndCertificate,
  makeCa,
  makeRequest,
  readToken,
  secretBytes,
  sign,
  type SigningTools,
  crl,
  writeToken,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { Accounting } from "../accounting.ts";
import { type BoxRecord, type BoxRole, joinTokenMs } from "../domain/box.ts";
import { defined } from "../domain/defined.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { ownLevel } from "../state/levels.ts";
import { addressOf, ownAddress } from "./addresses.ts";
import type { ClusterAccess } from "./engine.ts";
import { readCa, writeCaKey, writeCrl, writeIdentity } from "./identity-files.ts";
import { peerUrlOf } from "./member.ts";
import { takePeoplesKeys } from "./shared-keys.ts";
import { type StoredRole, writeRole } from "./box-role.ts";
import type { Vote, JoinAnswer } from "./voter-service.ts";

/** Each answers what keeps it from happening; nothing: it is done, or begins with the next start. */
export interface MembershipChanges {
  found(): Promise<Refusal | undefined>;
  /** `lastsMs`: absent: as long as any token. */
  newToken(lastsMs?: number): Promise<{ readonly token: string; readonly hash: string }>;
  join(token: string): Promise<Refusal | undefined>;
  /** Leaves the cluster. `forget`: also where no other box hears it. */
  leave(by: Actor, forget: boolean): Promise<Refusal | undefined>;
  setRole(box: BoxRecord, role: "voter" | "observer"): Promise<Refusal | undefined>;
  /** Its certificate is worth nothing from now on; where it voted, it does no more. */
  removed(box: BoxRecord): Promise<undefined>;
  recover(by: Actor): Promise<Refusal | undefined>;
  /**
   * Makes an observer of this box after it found out that it votes no more. `over`: the life of the state it voted in, where the others are
   * in another.
   */
  observe(over?: string): Promise<undefined>;
  /** Changes the role of this box, at a voter's request. */
  become(role: BoxRole): Promise<Refusal | undefined>;
}

export interface MembershipChangesParts {
  readonly data: string;
  readonly box: BoxId;
  readonly version: string;
  readonly config: Config;
  /** Absent: this box works alone. */
  readonly clustered?: ClusterAccess;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly etcd: string | undefined;
  readonly tools: SigningTools;
  readonly clock: Pick<Clock, "after" | "monotonic" | "sleep">;
  readonly newId: () => string;
  readonly log: Log;
  readonly restart: () => void;
  /** Gives this box the name under which it was expected. */
  readonly rename: (name: string) => Promise<Refusal | undefined>;
}

/** Creates the changes of membership. A change of this box's own role is stored, and restarts the box. */
export function movesOf(parts: MembershipChangesParts): MembershipChanges {
  const { data, box, clustered, tools, newId, restart } = parts;
  const next = async (place: StoredRole): Promise<undefined> => {
    await writeRole(data, place);
    restart();
    return undefined;
  };
  const become = async (role: BoxRole): Promise<Refusal | undefined> => {
    if (!clustered || clustered.place.role === role) return undefined;
    return role === "voter" ? vote(parts, clustered, next) : unvote(parts, clustered, next);
  };
  return {
    found: async () => {
      if (parts.etcd === undefined) return refuse("etcd-missing");
      // The authority from before, where a backup brought it along: boxes and browsers that know it know the cluster again.
      const ca = (await readCa(data)) ?? (await makeCa(`${parts.config.box.name} cluster`, tools));
      await certify(parts, ca, true);
      await writeCaKey(data, ca.key);
      await writeCrl(data, await crl(ca, [], tools));
      return next({
        role: "voter",
        node: box,
        step: "found",
        incarnation: newId(),
        etcd: { members: { [box]: peerUrlOf(parts.config) }, joins: false, token: newId() },
        boxes: [],
      });
    },
    newToken: async (lastsMs = joinTokenMs) => {
      const secret = Buffer.from(tools.random(secretBytes)).toString("base64url");
      const { identity, address } = clustered as ClusterAccess;
      const { ca } = identity();
      const others = parts.accounting
        .query({ name: "boxes" })
        .filter(({ id, role, removed }) => id !== box && role === "voter" && !removed);
      const addresses = [address, ...others.flatMap((one) => one.addresses ?? [])].slice(0, 4);
      return {
        hash: hashOf(secret),
        token: writeToken({ addresses, secret, pin: fingerprintOf(ca), until: tools.now() + lastsMs }),
      };
    },
    join: (token) => joinWith(parts, token, next),
    leave: async (by, forget) => {
      const heard = await takeLeave(parts, by);
      if (heard && !forget) return heard;
      return next({ ...(clustered as ClusterAccess).place, step: "leave" });
    },
    setRole: async (target, role) => {
      if (role === "voter") {
        const allowed = await parts.accounting.execute({
          name: "promote-box",
          by: { kind: "box", name: box },
          box: target.id,
        });
        if (isRefusal(allowed)) return allowed;
      }
      if (target.id === box) return become(role);
      try {
        const reply = await (clustered as ClusterAccess).peers.call(target.id, "role", {
          body: { role },
          timeoutMs: becomesMs,
        });
        const answer = await reply.json<object>();
        return isRefusal(answer) ? answer : undefined;
      } catch (error) {
        parts.log.warn("a box did not change its role", { box: target.name, error });
        return refuse("box-silent", { name: target.name });
      }
    },
    removed: async (target) => {
      clustered?.peers.cut(target.id);
      await clustered?.voter?.membership
        .remove(target.id)
        .catch((error: unknown) => parts.log.error("a removed box still counts as a voter", { error }));
      return undefined;
    },
    recover: async (by) =>
      next({ ...(clustered as ClusterAccess).place, step: "alone", incarnation: newId(), by }),
    observe: async (over) => next(asObserver((clustered as ClusterAccess).place, over)),
    become,
  };
}

async function takeLeave(parts: MembershipChangesParts, by: Actor): Promise<Refusal | undefined> {
  const { clustered, accounting, box } = parts;
  const away = clustered?.place.role === "voter" ? await askVoter(parts, clustered, "unvote") : undefined;
  if (away) return away;
  const done = await accounting.execute({ name: "remove-box", by, box, reason: "left" });
  return isRefusal(done) ? done : undefined;
}

/** etcd takes a member in within seconds; one that was just added must be healthy first. */
const becomesMs = 60_000;

async function certify(
  { data, box, config, tools }: MembershipChangesParts,
  ca: KeyAndCertificate,
  voter: boolean,
): Promise<void> {
  const { key, csr } = await makeRequest();
  const certificate = await sign(ca, csr, { node: box, addresses: [ownAddress(config)], voter }, tools);
  await writeIdentity(data, { node: box, key, certificate, ca: ca.certificate });
}

async function joinWith(
  parts: MembershipChangesParts,
  text: string,
  next: (place: StoredRole) => Promise<undefined>,
): Promise<Refusal | undefined> {
  const { data, box, version, config, clustered, clock, log } = parts;
  const returns = clustered !== undefined;
  const token = readToken(text);
  if (!token) return refuse("join-token-unreadable");
  const { port } = config.cluster.listen;
  const applicant = {
    node: box,
    name: config.box.name,
    version,
    level: ownLevel,
    addresses: [addressOf(config, port)],
    returns,
  };
  const admitted = await join<JoinAnswer>(token, applicant, { clock }).catch((error: unknown) => {
    log.warn("no cluster was joined", { error });
    return refuse("cluster-silent");
  });
  if ("refused" in admitted) return admitted as Refusal;
  const { identity, welcome } = admitted;
  const unnamed = welcome.name === undefined ? undefined : await parts.rename(welcome.name);
  if (unnamed) log.warn("this box keeps its own name", { expected: welcome.name, refused: unnamed.refused });
  await takePeoplesKeys(data, welcome.keys);
  await writeIdentity(data, identity);
  const place = { role: "observer", node: box, boxes: welcome.boxes } as const;
  return next(
    clustered
      ? { ...place, step: "return", incarnation: clustered.replica.position.incarnation }
      : { ...place, step: "join" },
  );
}

async function vote(
  parts: MembershipChangesParts,
  clustered: ClusterAccess,
  next: (place: StoredRole) => Promise<undefined>,
): Promise<Refusal | undefined> {
  const { data, box, config, tools } = parts;
  if (parts.etcd === undefined) return refuse("etcd-missing");
  const { key, csr } = await makeRequest();
  const granted = await requestVote(parts, clustered, { peer: peerUrlOf(config), csr });
  if (!granted) return refuse("cluster-silent");
  const { certificate, caKey, members, token } = granted;
  const { ca } = clustered.identity();
  await rm(joinPath(data, "etcd"), { recursive: true, force: true });
  await writeIdentity(data, { node: box, key, certificate, ca });
  await writeCaKey(data, caKey);
  const authority = await readCa(data);
  if (authority) await writeCrl(data, await crl(authority, [], tools));
  return next({
    role: "voter",
    node: box,
    step: "vote",
    etcd: { members, joins: true, token },
    boxes: clustered.place.boxes,
  });
}

/** A voter declines for a moment while its copy does not show the promotion yet, and during an election. */
const requestVoteForMs = 15_000;
const requestVoteEveryMs = 500;

/** Asks the voters in turn, repeatedly, to add this box to etcd. The request can be repeated; undefined: none granted it in time. */
async function requestVote(
  { clock, log }: MembershipChangesParts,
  { voters, peers }: ClusterAccess,
  body: { readonly peer: string; readonly csr: string },
): Promise<Vote | undefined> {
  const deadline = clock.monotonic() + requestVoteForMs;
  do {
    for (const voter of voters()) {
      try {
        const reply = await peers.call(voter, "vote", { body, timeoutMs: becomesMs });
        return await reply.json<Vote>();
      } catch (error) {
        log.warn("a voter did not take this box in", { voter, error });
      }
    }
    await clock.sleep(requestVoteEveryMs);
  } while (clock.monotonic() < deadline);
  return undefined;
}

async function unvote(
  parts: MembershipChangesParts,
  clustered: ClusterAccess,
  next: (place: StoredRole) => Promise<undefined>,
): Promise<Refusal | undefined> {
  const away = await askVoter(parts, clustered, "unvote");
  if (away) return away;
  return next(asObserver(clustered.place));
}

const asObserver = ({ etcd: _etcd, ...place }: StoredRole, over?: string): StoredRole => ({
  ...place,
  role: "observer",
  step: "observe",
  ...defined({ incarnation: over }),
});

/** Another one: who goes cannot say it to itself. */
async function askVoter(
  { box, log }: MembershipChangesParts,
  { voters, peers }: ClusterAccess,
  path: string,
): Promise<Refusal | undefined> {
  for (const voter of voters().filter((name) => name !== box)) {
    try {
      await peers.call(voter, path, { body: {}, timeoutMs: becomesMs });
      return undefined;
    } catch (error) {
      log.warn("a voter did not answer", { voter, path, error });
    }
  }
  return refuse("cluster-silent");
}
