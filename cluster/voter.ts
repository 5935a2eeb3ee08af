// The etcd of a voter, with the parts that use it: the process, the store, its members. Loaded only where one runs: other boxes never load
// gRPC.
import { readFileSync } from "node:fs";
import { EtcdClient } from "./etcd-client.ts";
import { type EtcdMember, type EtcdTls, usualStoreBytes } from "./etcd-member.ts";
import { type EtcdProcess, type EtcdProcessOptions, runEtcd } from "./etcd-process.ts";
import { openEtcdStore } from "./etcd-store.ts";
import { nameOf } from "./pki.ts";
import { type LateStore, lateStore } from "./late-store.ts";
import { type Membership, type MembershipOptions, openMembership } from "./membership.ts";
import { ReadMarks } from "./read-marks.ts";
import { type StoreFile, storeFile } from "./store-file.ts";
import type { Revision } from "./store.ts";

export interface VoterOptions extends Omit<EtcdProcessOptions, "clock"> {
  readonly member: EtcdMember & { readonly tls: EtcdTls };
  readonly clock: EtcdProcessOptions["clock"] & MembershipOptions["clock"];
}

export interface RunningVoter {
  readonly store: LateStore;
  readonly membership: Membership;
  readonly process: EtcdProcess;
  readonly file: StoreFile;
  /** Oldest past revision that is being read through `store` now. */
  oldestRead(): Revision | undefined;
  /** The node whose etcd leads, as this box's etcd knew it a moment ago. */
  leader(): string | undefined;
  close(): Promise<void>;
}

/** Interval for asking who leads: an election takes longer. */
const leaderEveryMs = 300;
const sizeEveryMs = 10_000;

/** Starts a voter's etcd. The answer comes at once; its store refuses requests until etcd serves. */
export function startVoter(options: VoterOptions): RunningVoter {
  const { member, clock } = options;
  const process = runEtcd(options);
  const { ca, certificate, key } = member.tls;
  const address = {
    address: new URL(member.client).host,
    tls: {
      ca: readFileSync(ca),
      certificate: readFileSync(certificate),
      key: readFileSync(key),
      serverName: nameOf(member.name),
    },
    clock,
  };
  let reign = new AbortController();
  const reads = new ReadMarks(clock);
  const store = lateStore(() => openEtcdStore({ ...address, reign: () => reign.signal }), clock, reads);
  const client = new EtcdClient(address);
  const file = storeFile(client, member.storeBytes ?? usualStoreBytes);
  const membership = openMembership(address);
  let leader: string | undefined;
  let cancel = (): void => undefined;
  let closed = false;
  const look = async (): Promise<void> => {
    const before = leader;
    leader = await membership.leader().catch(() => undefined);
    if (before !== undefined && before !== leader) {
      reign.abort();
      reign = new AbortController();
    }
    if (!closed) cancel = clock.after(leaderEveryMs, () => void look());
  };
  void look();
  let cancelMeasuring = (): void => undefined;
  const measure = async (): Promise<void> => {
    await file.look().catch(() => undefined);
    if (!closed) cancelMeasuring = clock.after(sizeEveryMs, () => void measure());
  };
  void store.ready.then(measure);
  return {
    store,
    membership,
    process,
    file,
    oldestRead: () => reads.oldest(),
    leader: () => leader,
    close: async () => {
      closed = true;
      cancel();
      cancelMeasuring();
      client.close();
      membership.close();
      await store.close();
      await process.stop();
    },
  };
}
