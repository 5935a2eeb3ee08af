// Manages the members of the etcd cluster, which are named by node id. Every operation is idempotent, so it
// can be repeated after a crash at any point.
import { EtcdClient, type EtcdClientOptions } from "../etcd/etcd-client.ts";
import { RequestDeclined, type WireMember } from "../etcd/etcd-wire.ts";
import { AmbiguousOutcome, StoreUnavailable } from "../store.ts";

export interface Member {
  /** The node's id; empty until its etcd has been started once. */
  readonly name: string;
  /** The URLs at which the other members reach it, separated by commas. */
  readonly peer: string;
  /** A learner replicates everything but does not vote yet. */
  readonly learner: boolean;
}

/** Name and peer URLs of each member, as needed to start a member's etcd. */
export type Members = Readonly<Record<string, string>>;

/** How far this box's etcd has come in the Raft log. */
export interface RaftProgress {
  readonly term: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly hasLeader: boolean;
}

export interface Membership {
  /** Asks only this box's etcd, so it answers without a majority too. */
  progress(): Promise<RaftProgress>;
  /** Members as this box's etcd knows them, without asking the others. */
  members(): Promise<readonly Member[]>;
  /** Returns the node whose etcd is the leader, or undefined if this box knows of none. */
  leader(): Promise<string | undefined>;
  /**
   * Adds an etcd member as a learner (a member without a vote), and returns all members including the new
   * one. Pass `anew` if the member's data directory is empty; a former member of that name is then removed
   * first. Without that removal, the member would keep its vote although it has lost the data that it once
   * acknowledged, and the whole cluster could lose that data.
   */
  add(name: string, peer: string, anew?: "anew"): Promise<Members>;
  /** Waits until a learner has caught up, then makes it a voter. */
  promote(name: string): Promise<void>;
  /**
   * Removes a member. Pass `peer` to also find a member whose etcd never started, and which therefore has no
   * name yet.
   */
  remove(name: string, peer?: string): Promise<void>;
  /**
   * Changes an etcd member's peer URLs. If the member is a learner (it has no vote yet), it is removed and
   * added again, and must then start with an empty data directory.
   */
  update(name: string, ...peerURLs: string[]): Promise<void>;
  /**
   * Removes every etcd member except `name`. This is needed after etcd was forced to start as a one-member
   * cluster: it then still lists its old learners (members without a vote) and admits no new one.
   */
  keepOnly(name: string): Promise<void>;
  /**
   * Transfers leadership to that node. Works only on the leader's box; elsewhere it throws
   * {@link RequestDeclined} with `not-leader`.
   */
  moveLeader(name: string): Promise<void>;
  close(): void;
}

export interface MembershipOptions extends EtcdClientOptions {
  readonly clock: { now(): number; monotonic(): number; sleep(ms: number): Promise<void> };
  /** How long, in ms, operations are retried while etcd declines them temporarily. */
  readonly retryMs?: { readonly healthy: number; readonly caughtUp: number };
}

/**
 * etcd calls a cluster unhealthy until all members have been connected for 5 s, for example after a start, an
 * election or a join.
 */
const healthyMs = 30_000;
/** A learner reads the whole store first, which may be two gigabytes over a slow connection. */
const caughtUpMs = 180_000;
const pauseMs = 250;

/** Connects to an etcd to list, add and remove its members. */
export function openMembership({
  retryMs = { healthy: healthyMs, caughtUp: caughtUpMs },
  ...options
}: MembershipOptions): Membership {
  return new EtcdMembership(new EtcdClient(options), options.clock, retryMs);
}

class EtcdMembership implements Membership {
  readonly #client: EtcdClient;
  readonly #clock: MembershipOptions["clock"];
  readonly #patience: NonNullable<MembershipOptions["retryMs"]>;
  /** A member keeps its name, so the members are listed only for a new leader. */
  #lastLeader: WireMember | undefined;

  constructor(
    client: EtcdClient,
    clock: MembershipOptions["clock"],
    retryMs: NonNullable<MembershipOptions["retryMs"]>,
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#patience = retryMs;
  }

  async members(): Promise<readonly Member[]> {
    return (await this.#client.members(false)).map(({ name, peerURLs, isLearner }) => ({
      name,
      peer: peerURLs.join(),
      learner: isLearner,
    }));
  }

  async progress(): Promise<RaftProgress> {
    const { header, leader, raftIndex, raftAppliedIndex } = await this.#client.status();
    return {
      term: Number(header.raft_term),
      commitIndex: Number(raftIndex),
      appliedIndex: Number(raftAppliedIndex),
      hasLeader: leader !== "0",
    };
  }

  async leader(): Promise<string | undefined> {
    const { leader, isLearner } = await this.#client.status();
    // A learner cannot list the members.
    if (leader === "0" || isLearner) return undefined;
    if (this.#lastLeader?.ID !== leader)
      this.#lastLeader = (await this.#client.members(false)).find(
        ({ ID, name }) => ID === leader && name !== "",
      );
    return this.#lastLeader?.name;
  }

  async add(name: string, peer: string, anew?: "anew"): Promise<Members> {
    return this.#retry(this.#patience.healthy, async () => {
      let members = await this.#client.members(true);
      const before = findMember(members, name);
      if (before && !anew) return this.#ensureAddress(members, before, [peer]);
      if (before) await this.#client.changeMembers("MemberRemove", { ID: before.ID });
      members = members.filter((member) => member !== before);
      const atAddress = members.find(({ peerURLs }) => peerURLs.includes(peer));
      if (atAddress && atAddress.name !== "")
        throw new RangeError(`${peer} is the address of ${atAddress.name}, which decides already`);
      if (!atAddress) await this.#client.changeMembers("MemberAdd", { peerURLs: [peer], isLearner: true });
      return toPeerAddresses(await this.#client.members(true), name);
    });
  }

  promote(name: string): Promise<void> {
    return this.#retry(this.#patience.caughtUp, async () => {
      const member = findMember(await this.#client.members(true), name);
      if (!member) throw new StoreUnavailable(`the etcd of ${name} has not joined yet`);
      if (member.isLearner) await this.#client.changeMembers("MemberPromote", { ID: member.ID });
    });
  }

  remove(name: string, peer?: string): Promise<void> {
    return this.#retry(this.#patience.healthy, async () => {
      const members = await this.#client.members(true);
      const waiting = members.find(
        (member) => member.name === "" && peer !== undefined && member.peerURLs.includes(peer),
      );
      for (const member of [findMember(members, name), waiting])
        if (member) await this.#client.changeMembers("MemberRemove", { ID: member.ID });
    });
  }

  update(name: string, ...peerURLs: string[]): Promise<void> {
    return this.#retry(this.#patience.healthy, async () => {
      const members = await this.#client.members(true);
      const member = findMember(members, name);
      if (!member) throw new RangeError(`${name} does not vote`);
      await this.#ensureAddress(members, member, peerURLs);
    });
  }

  keepOnly(name: string): Promise<void> {
    return this.#retry(this.#patience.healthy, async () => {
      const members = await this.#client.members(true);
      if (!findMember(members, name)) throw new RangeError(`${name} does not vote`);
      for (const { ID, name: other } of members)
        if (other !== name) await this.#client.changeMembers("MemberRemove", { ID });
    });
  }

  async moveLeader(name: string): Promise<void> {
    const target = findMember(await this.#client.members(true), name);
    if (!target) throw new RangeError(`${name} does not vote`);
    if ((await this.#client.status()).leader !== target.ID) await this.#client.moveLeader(target.ID);
  }

  close(): void {
    this.#client.close();
  }

  async #ensureAddress(
    members: readonly WireMember[],
    member: WireMember,
    peerURLs: readonly string[],
  ): Promise<Members> {
    if (member.peerURLs.join() === peerURLs.join()) return toPeerAddresses(members, member.name);
    if (member.isLearner) {
      // Remove the learner and add it again. If its address were updated in place, etcd would list it as a
      // voter although Raft does not count its vote.
      await this.#client.changeMembers("MemberRemove", { ID: member.ID });
      await this.#client.changeMembers("MemberAdd", { peerURLs, isLearner: true });
    } else await this.#client.changeMembers("MemberUpdate", { ID: member.ID, peerURLs });
    return toPeerAddresses(await this.#client.members(true), member.name);
  }

  /**
   * Retries `act` while etcd declines it temporarily or its outcome is unknown. `act` must begin by checking
   * the current state.
   */
  async #retry<A>(withinMs: number, act: () => Promise<A>): Promise<A> {
    const until = this.#clock.monotonic() + withinMs;
    for (;;) {
      try {
        return await act();
      } catch (error) {
        if (!isTransient(error) || this.#clock.monotonic() >= until) throw withRemedy(error);
      }
      await this.#clock.sleep(pauseMs);
    }
  }
}

const findMember = (members: readonly WireMember[], name: string): WireMember | undefined =>
  members.find((member) => member.name === name);

/**
 * Maps etcd member names to peer addresses. A newly added member has no name yet, and is listed under the
 * `name` argument. There is at most one such member, because members join as non-voting learners and etcd
 * allows one learner at a time.
 */
const toPeerAddresses = (members: readonly WireMember[], name: string): Members =>
  Object.fromEntries(members.map((member) => [member.name || name, member.peerURLs.join()]));

/** Reasons for which a retry would not help. */
const permanentReasons: ReadonlySet<RequestDeclined["why"]> = new Set<RequestDeclined["why"]>([
  "quorum",
  "taken",
  "not-leader",
  "no-voter",
  "learner",
]);

const isTransient = (error: unknown): boolean =>
  error instanceof RequestDeclined
    ? !permanentReasons.has(error.why)
    : error instanceof StoreUnavailable || error instanceof AmbiguousOutcome;

/** Advice for the operator, for reasons why etcd declines a change of its members. */
const remedies: Partial<Record<RequestDeclined["why"], string>> = {
  unhealthy: "not every box that votes is connected: bring it back, or remove it first",
  behind: "it has not caught up yet: see that its etcd runs and reaches the others",
  crowded: "another box is joining and has not come yet: wait for it, or remove it",
  quorum: "too few boxes would be left, or are running, to decide",
  learner: "this box only learns: ask one that votes",
};

function withRemedy(error: unknown): unknown {
  const remedy = error instanceof RequestDeclined ? remedies[error.why] : undefined;
  return error instanceof RequestDeclined && remedy !== undefined
    ? new RequestDeclined(error.why, `${remedy} (${error.message})`, error)
    : error;
}
