// Runs real etcd servers on loopback, configured as on a box, for tests of the code that uses etcd.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { EtcdMember } from "#cluster/etcd/etcd-member.ts";
import { type EtcdProcess, type EtcdProcessOptions, runEtcd } from "#cluster/etcd/etcd-process.ts";
import { openEtcdStore } from "#cluster/etcd/etcd-store.ts";
import type { StateStore } from "#cluster/index.ts";
import {
  type Members,
  type Membership,
  type MembershipOptions,
  openMembership,
} from "#cluster/members/membership.ts";
import { systemClock } from "#runtime/clock.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import { freePort } from "./free-port.ts";

/** Start-up timeout that allows for a busy machine. */
const startMs = 20_000;

export interface Etcd {
  readonly member: EtcdMember;
  process: EtcdProcess;
  /** Waits until this etcd serves, and opens a store on it. */
  open(): Promise<StateStore>;
  membership(options?: Partial<MembershipOptions>): Membership;
  restart(): Promise<void>;
  stop(): Promise<void>;
}

export const killProcess = (pid: number): void => void process.kill(pid, "SIGKILL");

const silentLog: EtcdProcessOptions["log"] = {
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};

/** Starts a single-member etcd that elects itself quickly. */
export async function startEtcd(more: Partial<EtcdMember> = {}): Promise<Etcd> {
  const [etcd] = await startEtcds(1, { patience: 0.1, ...more });
  return etcd as Etcd;
}

/** Starts `count` members of one cluster. */
export async function startEtcds(count: number, more: Partial<EtcdMember> = {}): Promise<Etcd[]> {
  const fresh = await Promise.all(Array.from({ length: count }, (_, i) => freshMember(`box-${i}`)));
  const members = Object.fromEntries(fresh.map(({ name, peer }) => [name, peer.advertised]));
  return fresh.map((member) => runMember({ ...member, members, ...more }));
}

/** Returns the settings of a single-member etcd with its own ports and directory. */
export async function freshMember(name: string): Promise<EtcdMember> {
  const peer = `http://127.0.0.1:${await freePort()}`;
  return {
    name,
    directory: await mkdtemp(join(tmpdir(), "quoin-etcd-")),
    client: `http://127.0.0.1:${await freePort()}`,
    peer: { listen: peer, advertised: peer },
    members: { [name]: peer },
    joins: false,
    token: "test",
  };
}

/** Starts a member that has been added to an existing cluster. */
export const startJoiningMember = (member: EtcdMember, members: Members): Etcd =>
  runMember({ ...member, members, joins: true });

export function runMember(member: EtcdMember): Etcd {
  const run = (): EtcdProcess =>
    runEtcd({
      binary: etcdBinary() ?? "etcd",
      member,
      kill: killProcess,
      clock: systemClock,
      log: silentLog,
    });
  const address = new URL(member.client).host;
  const etcd: Etcd = {
    member,
    process: run(),
    open: () => openWhenReady(address),
    membership: (options = {}) => openMembership({ address, clock: systemClock, ...options }),
    restart: async () => {
      await etcd.process.stop();
      etcd.process = run();
    },
    stop: async () => {
      await etcd.process.stop();
      await rm(member.directory, { recursive: true });
    },
  };
  return etcd;
}

async function openWhenReady(address: string): Promise<StateStore> {
  const endAt = systemClock.monotonic() + startMs;
  for (;;) {
    try {
      return await openEtcdStore({ address, clock: systemClock });
    } catch (error) {
      if (systemClock.monotonic() > endAt) throw error;
      await systemClock.sleep(30);
    }
  }
}
