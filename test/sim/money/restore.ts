// Backs the simulated site up, and restores it. The store and the ledger go back, while each box keeps its journal,
// the files of its devices and its documents.
import type { Transaction } from "#cluster/index.ts";
import { endCopierSlices } from "#features/backup/restore/first-box.ts";
import { findLivePart } from "#printing/jobs/live-part.ts";
import { type DurableKeys, SimStore } from "../store.ts";
import { admin } from "./school.ts";
import type { Site } from "./site.ts";

export interface Backup {
  readonly state: DurableKeys;
  readonly rows: number;
}

export const makeBackup = ({ cluster: { durable }, ledger }: Site): Backup => ({
  state: { ...durable, keys: new Map(durable.keys) },
  rows: ledger.rows.length,
});

/** Returns the writes that turn the present state into the restored one. The ledger has the backup's rows already. */
async function listChanges(
  { cluster: { durable } }: Site,
  { state }: Backup,
): Promise<Transaction["writes"]> {
  const store = new SimStore(state, async () => "go");
  const meta = { ...JSON.parse(state.keys.get("/q/meta")?.value ?? ""), incarnation: "restored" };
  await store.commit({ compares: [], writes: [{ key: "/q/meta", value: JSON.stringify(meta) }] });
  await endCopierSlices(store);
  const isKept = (key: string): boolean => !key.startsWith("/q/session/") && !key.startsWith("/k/row/");
  return [...new Set([...durable.keys.keys(), ...state.keys.keys()])]
    .map((key) => ({ key, value: isKept(key) ? state.keys.get(key)?.value : undefined }))
    .filter(({ key, value }) => value !== durable.keys.get(key)?.value);
}

/** Stops every box. One that is cut off comes back with its old copy of the state. */
export async function restore(site: Site, backup: Backup): Promise<void> {
  const { cluster, boxes, clock, ledger, auditor, events, office } = site;
  cluster.calm = true;
  // A box that was off already may start in between.
  for (let round = 0; round < 2; round++) {
    for (const box of boxes) box.crash();
    cluster.dropMessages();
    await clock.sleep(20);
  }
  for (const job of site.documents.values().map((each) => each.job))
    if (!findLivePart(office, job)) for (const { printers } of boxes) printers.destroyDocument(job);
  const writes = await listChanges(site, backup);
  const lost = ledger.rewind(backup.rows);
  const lostJobs = writes.flatMap(({ key, value }) =>
    value ? [] : (/^\/q\/job\/(.+)/.exec(key)?.[1] ?? []),
  );
  auditor.observe({ kind: "restore", lost, lostJobs });
  await cluster.store.commit({ compares: [], writes });
  const restored = { made: "", rowsLost: lost.length };
  await site.execute({ name: "record-restore", by: admin, id: site.nextId("restore"), ...restored });
  for (const box of boxes) if (box.link.up) box.catchUp();
  events.count("restore");
  cluster.calm = false;
}
