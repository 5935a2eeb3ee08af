// Simulates years of a cluster's store in minutes: the changes of many jobs are written to an etcd that is kept as boxes keep theirs. Its
// file grows to what the current keys need and stays there.
import { StoreUpkeep, type StateStore } from "../../cluster/index.ts";
import { EtcdClient } from "../../cluster/etcd-client.ts";
import { usualStoreBytes } from "../../cluster/etcd-member.ts";
import { storeFile } from "../../cluster/store-file.ts";
import { systemClock as clock } from "../../daemon/runtime/clock.ts";
import { startEtcd } from "../fakes/etcd.ts";

/** Written at once, as by people at so many printers. */
const places = 32;
const people = 500;
const lookEveryMs = 1_000;
const lines = 10;
/** Largest growth from the first half of the jobs to the second: a file that keeps all history doubles. */
const mostGrowth = 1.25;
const quiet = { info: () => undefined, warn: () => undefined, error: () => undefined };

/** Record as large as that of a job, an account or a row, with its index. */
const record = (what: string): string => what.padEnd(450, ".");

/** Five changes of three keys each: taken, priced, reserved, settled, and its row kept by the ledgers and let go. */
async function oneJob(store: StateStore, n: number): Promise<void> {
  const job = `/q/job/${n}`;
  const account = `/q/account/${n % people}`;
  const row = `/k/row/${n}`;
  const change = (...writes: readonly (readonly [string, string | undefined])[]) =>
    store.commit({ compares: [], writes: writes.map(([key, value]) => ({ key, value })) });
  await change([job, record("taken")], [`/q/epoch/${n % 3}`, record(`${n}`)], [row, record("taken")]);
  await change([job, record("priced")], [`/q/levels`, record(`${n}`)], [row, record("priced")]);
  await change([job, record("reserved")], [account, record(`${n}`)], [`/q/reservation/${n}`, record("open")]);
  await change(
    [job, undefined],
    [account, record(`${n} settled`)],
    [`/q/reservation/${n}`, undefined],
    [row, record("settled")],
  );
  await change([row, undefined], [`/k/trimmed`, record(`${n}`)], [`/k/ack/${n % 3}`, record(`${n}`)]);
}

const inMegabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(1)} MB`;

/** Says whether the file kept its size. */
export async function soakStore(jobs: number, say: (line: string) => void): Promise<boolean> {
  const etcd = await startEtcd();
  const store = await etcd.open();
  const client = new EtcdClient({ address: new URL(etcd.member.client).host, clock });
  const file = storeFile(client, usualStoreBytes);
  let head = 0;
  const none = () => [];
  const upkeep = new StoreUpkeep({
    store,
    file,
    clock,
    log: quiet,
    copies: none,
    reads: none,
    others: none,
    head: () => head,
    handOver: () => Promise.reject(new Error("nobody else is there")),
  });
  let written = 0;
  const write = async (): Promise<void> => {
    while (written < jobs) await oneJob(store, written++);
  };
  const sizes: { readonly written: number; readonly bytes: number }[] = [];
  const measure = async (): Promise<void> => {
    for (let told = 0; written < jobs; await clock.sleep(lookEveryMs)) {
      head = (await store.status()).revision;
      await upkeep.look();
      const bytes = file.size()?.file ?? 0;
      sizes.push({ written, bytes });
      if (written < (jobs / lines) * told) continue;
      told = Math.floor((written * lines) / jobs) + 1;
      say(
        `${String(written).padStart(8)} jobs  revision ${String(head).padStart(8)}  file ${inMegabytes(bytes)}`,
      );
    }
  };
  await Promise.all([measure(), ...Array.from({ length: places }, write)]);
  const { file: bytes, used } = await file.look();
  client.close();
  await store.close();
  await etcd.stop();
  const largest = (from: number, to: number): number =>
    Math.max(...sizes.filter((one) => one.written >= from && one.written <= to).map((one) => one.bytes));
  const first = largest(0, jobs / 2);
  const second = Math.max(bytes, largest(jobs / 2, jobs));
  const isFlat = second <= first * mostGrowth;
  say(`${jobs} jobs written; the file holds ${inMegabytes(used)} in ${inMegabytes(bytes)}`);
  say(
    `largest in the first half ${inMegabytes(first)}, in the second ${inMegabytes(second)}: ${isFlat ? "it stays flat" : "IT GROWS"}`,
  );
  return isFlat;
}
