// Damages the ledgers of a main box and an ordinary one, and checks their repair.
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { BoxStatus } from "#features/diagnosis/status.ts";
import { type Site, until } from "#test/rig/site.ts";

export const [main, annex] = [0, 1] as const;

export const pay = (site: Site, at: number, reason: string) =>
  site.sendRequest(at, "POST", "users/ann/top-ups", {
    body: { amount: 10_000, reason },
    once: `payment-${reason}`,
  });

export const readLedgerStatus = async (site: Site, at: number) =>
  (await site.sendWithRetries(at, "GET", "status"))["books"] as BoxStatus["books"];

export const listSetAside = (site: Site, at: number): string[] =>
  globSync("quarantine-books-*/books.sqlite", { cwd: site.at(at).data });

export function query(site: Site, at: number, sql: string): object[] {
  using database = new DatabaseSync(join(site.at(at).data, "books.sqlite"), { timeout: 5_000 });
  return database.prepare(sql).all();
}

export async function changeRow(site: Site, at: number, reason: string): Promise<void> {
  const find = `json LIKE '%"reason":"${reason}"%'`;
  await until(
    async () => query(site, at, `SELECT seq FROM row WHERE ${find}`).length > 0,
    "the row is there",
  );
  query(site, at, `UPDATE row SET json = replace(json, '"${reason}"', '"changed"') WHERE ${find}`);
}

export async function assertMended(site: Site, at: number, payment: string): Promise<void> {
  await until(async () => (await readLedgerStatus(site, at)).verified?.ok, "the ledger is mended");
  await site.reconnect();
  assert.equal((await pay(site, main, payment)).outcome, "done");
  const read = (box: number) =>
    query(site, box, "SELECT seq, hex(hash) AS hash FROM row WHERE kind = 'top-up'");
  for (const box of [main, annex])
    await until(
      async () => query(site, box, `SELECT 1 FROM row WHERE json LIKE '%"${payment}"%'`)[0],
      "it is booked",
    );
  assert.deepEqual(read(main), read(annex));
  assert.deepEqual(query(site, at, `SELECT seq FROM row WHERE json LIKE '%"reason":"changed"%'`), []);
}

export async function listLedgerRemedies(site: Site, at: number): Promise<string[]> {
  const { findings } = await site.sendWithRetries(at, "GET", "findings");
  return (findings as { code: string; remedy: string }[]).flatMap(({ code, remedy }) =>
    code.startsWith("books-") && code !== "books-in-review" ? remedy : [],
  );
}
