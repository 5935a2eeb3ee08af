// Voters as etcd knows them: by the ids of their nodes. Every act may be repeated wherever a crash ended it, and changes nothing once it is
// done.
import { EtcdClient, type EtcdClientOptions } from "./etcd-client.ts";
import { RequestDeclined, type WireMember } from "./etcd-wire.ts";
import { AmbiguousOutcome, StoreUnavailable } from "./store.ts";

export interface Member {
  /** The node's id; "" until its etcd was started once. */
  readonly name: string;
  /** `http(s)://host:port` where the other members reach it. */
  readonly peer: string;
  /** Keeps everything and does not vote yet. */
  readonly learner: boolean;
}

/** Name and peer address of each member: what a member's etcd has to be started with. */
export type Members = Readonly<Record<string, string>>;

export interface Membership {
  /** Members as this box's etcd knows them, without asking the others. */
  members(): Promise<readonly Member[]>;
  /** The node whose etcd leads; undefined: there is no leader, or none is known here. */
  leader(): Promise<string | undefined>;
  /**
   * Adds a member that learns first; answers all members with it. `anew`: its directory is empty, so a former member of that name is
   * removed. An etcd that forgot what it once acknowledged and still had its vote would lose it for all.
   */
  add(name: string, peer: string, anew?: "anew"): Promise<Members>;
  /** Once it has caught up, it decides. Waits for that. */
  promote(name: string): Promise<void>;
  /** `peer` also finds one that was added and whose etcd never came: it has no name yet. */
  remove(name: string, peer?: string): Promise<void>;
  /** The others reach it there from now on. One that only learns is removed and added anew, and begins with an empty directory. */
  update(name: string, peer: string): Promise<void>;
  /** Removes every member but that one: etcd that was told to go on alone still lists learners, and admits no other. */
  keepOnly(name: string): Promise<void>;
  /** Hands the lead to that node. Only the box whose etcd leads can; on another one this throws {@link RequestDeclined} with `not-leader`. */
  moveLeader(name: string): Promise<void>;
  close(): void;
}

export interface MembershipOptions extends EtcdClientOptions {
  readonly clock: { now(): number; monotonic(): number; sleep(ms: number): Promise<void> };
  /** ms for which an act is tried again while etcd says "not now". */
  readonly patience?: { readonly healthy: number; readonly caughtUp: number };
}

/** etcd calls a cluster unhealthy until all have been connected for 5 s: after a start, an election, a member that joined. */
const healthyMs = 30_000;
/** A learner reads the whole store first, which may be two gigabytes over a slow line. */
const caughtUpMs = 180_000;
const pauseMs = 250;

/** Connects to an etcd to list, add and remove its members. */
export function openMembership({
  patience = { healthy: healthyMs, caughtUp: caughtUpMs },
  ...options
}: MembershipOptions): Membership {
  return new EtcdMembership(new EtcdClient(options), options.clock, patience);
}

class EtcdMembership implements Membership {
  readonly #client: EtcdClient;
  readonly #clock: MembershipOptions["clock"];
  readonly #patience: NonNullable<MembershipOptions["patience"]>;

  constructor(
    client: EtcdClient,
    clock: MembershipOptions["clock"],
    patience: NonNullable<MembershipOptions["patience"]>,
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#patience = patience;
  }

  async members(): Promise<readonly Member[]> {
    return (await this.#client.members(false)).map(({ name, peerURLs, isLearner }) => ({
      name,
      peer: peerURLs[0] ?? "",
      learner: isLearner,
    }));
  }

  async leader(): Promise<string | undefined> {
    const { leader, isLearner } = await this.#client.status();
    // A learner answers nothing about members.
    if (leader === "0" || isLearner) return undefined;
    return (await this.#client.members(false)).find(({ ID }) => ID === leader)?.name || undefined;
  }

  async add(name: string, peer: string, anew?: "anew"): Promise<Members> {
    return this.#insist(this.#patience.healthy, async () => {
      let members = await this.#client.members(true);
      const before = named(members, name);
      if (before && !anew) return this.#addressed(members, before, peer);
      if (before) await this.#client.changeMembers("MemberRemove", { ID: before.ID });
      members = members.filter((member) => member !== before);
      const there = members.find(({ peerURLs }) => peerURLs.includes(peer));
      if (there && there.name !== "")
        throw new RangeError(`${peer} is the address of ${there.name}, which decides already`);
      if (!there) await this.#client.changeMembers("MemberAdd", { peerURLs: [peer], isLearner: true });
      return initial(await this.#client.members(true), name);
    });
  }

  promote(name: string): Promise<void> {
    return this.#insist(this.#patience.caughtUp, async () => {
      const member = named(await this.#client.members(true), name);
      if (!member) throw new StoreUnavailable(`the etcd of ${name} has not joined yet`);
      if (member.isLearner) await this.#client.changeMembers("MemberPromote", { ID: member.ID });
    });
  }

  remove(name: string, peer?: string): Promise<void> {
    return this.#insist(this.#patience.healthy, async () => {
      const members = await this.#client.members(true);
      const waiting = members.find(
        (member) => member.name === "" && peer !== undefined && member.peerURLs.includes(peer),
      );
      for (const member of [named(members, name), waiting])
        if (member) await this.#client.changeMembers("MemberRemove", { ID: member.ID });
    });
  }

  update(name: string, peer: string): Promise<void> {
    return this.#insist(this.#patience.healthy, async () => {
      const members = await this.#client.members(true);
      const member = named(members, name);
      if (!member) throw new RangeError(`${name} does not vote`);
      await this.#addressed(members, member, peer);
    });
  }

  keepOnly(name: string): Promise<void> {
    return this.#insist(this.#patience.healthy, async () => {
      const members = await this.#client.members(true);
      if (!named(members, name)) throw new RangeError(`${name} does not vote`);
      for (const { ID, name: other } of members)
        if (other !== name) await this.#client.changeMembers("MemberRemove", { ID });
    });
  }

  async moveLeader(name: string): Promise<void> {
    const target = named(await this.#client.members(true), name);
    if (!target) throw new RangeError(`${name} does not vote`);
    if ((await this.#client.status()).leader !== target.ID) await this.#client.moveLeader(target.ID);
  }

  close(): void {
    this.#client.close();
  }

  async #addressed(members: readonly WireMember[], member: WireMember, peer: string): Promise<Members> {
    if (member.peerURLs.includes(peer)) return initial(members, member.name);
    if (member.isLearner) {
      // An update would make it a voter in etcd's list whose voice Raft does not count.
      await this.#client.changeMembers("MemberRemove", { ID: member.ID });
      await this.#client.changeMembers("MemberAdd", { peerURLs: [peer], isLearner: true });
    } else await this.#client.changeMembers("MemberUpdate", { ID: member.ID, peerURLs: [peer] });
    return initial(await this.#client.members(true), member.name);
  }

  /** Repeats an act from the beginning, which checks the current state, while etcd says "not now" or the outcome is unknown. */
  async #insist<A>(withinMs: number, act: () => Promise<A>): Promise<A> {
    const until = this.#clock.monotonic() + withinMs;
    for (;;) {
      try {
        return await act();
      } catch (error) {
        if (!isPassing(error) || this.#clock.monotonic() >= until) throw explained(error);
      }
      await this.#clock.sleep(pauseMs);
    }
  }
}

const named = (members: readonly WireMember[], name: string): WireMember | undefined =>
  members.find((member) => member.name === name);

/** Peer addresses by member. `name` is for the one that has none yet: etcd lets only one at a time learn. */
const initial = (members: readonly WireMember[], name: string): Members =>
  Object.fromEntries(members.map((member) => [member.name || name, member.peerURLs[0] ?? ""]));

/** Nothing to wait for. */
const final: ReadonlySet<RequestDeclined["why"]> = new Set<RequestDeclined["why"]>([
  "quorum",
  "taken",
  "not-leader",
  "no-voter",
  "learner",
]);

const isPassing = (error: unknown): boolean =>
  error instanceof RequestDeclined
    ? !final.has(error.why)
    : error instanceof StoreUnavailable || error instanceof AmbiguousOutcome;

/** Remedies for the operator. */
const remedies: Partial<Record<RequestDeclined["why"], string>> = {
  unhealthy: "not every box that votes is connected: bring it back, or remove it first",
  behind: "it has not caught up yet: see that its etcd runs and reaches the others",
  crowded: "another box is joining and has not come yet: wait for it, or remove it",
  quorum: "too few boxes would be left, or are running, to decide",
  learner: "this box only learns: ask one that votes",
};

function explained(error: unknown): unknown {
  const remedy = error instanceof RequestDeclined ? remedies[error.why] : undefined;
  return error instanceof RequestDeclined && remedy !== undefined
    ? new RequestDeclined(error.why, `${remedy} (${error.message})`, error)
    : error;
}
