// Findings about the data of the box: its store, its keys, its disk, backups and restores.
import type { Core } from "../../../core.ts";
import { isOverdue } from "../../../domain/nightly-backup.ts";
import { backupFailureFacts } from "../../../words/backup-failure.ts";
import { formatDate } from "../../../words/format.ts";
import type { Language } from "../../../words/say.ts";
import type { BoxStatus } from "../status.ts";
import type { SystemContext } from "../service.ts";
import type { FindingFacts } from "./finding.ts";

/** Levels of a full store. It usually stays far below, so that an administrator has weeks. */
const storeLargePercent = 40;
const storeFullPercent = 80;

export function* backups({ accounting, clock }: Core, language: Language): Iterable<FindingFacts> {
  const backup = accounting.query({ name: "nightly-backup" });
  if (!backup) return;
  const { failure, paused, since, files } = backup;
  const last = formatDate(language, files[0]?.at ?? since);
  if (paused) yield { level: "needs", code: "backup-paused" };
  else if (failure)
    yield { level: "needs", code: "backup-failed", facts: backupFailureFacts(language, failure.problem) };
  else if (isOverdue(backup, clock.now()))
    yield { level: "needs", code: "backup-overdue", facts: { at: last } };
}

/** Without the chip or a stick for its key, an appliance's disk can be read in any computer. */
export async function disk({ diskKey }: SystemContext): Promise<readonly FindingFacts[]> {
  const [place, recoveryKey] = await Promise.all([diskKey.place(), diskKey.recoveryKey()]);
  if (place === "disk") return [{ level: "advice", code: "disk-readable" }];
  return recoveryKey === undefined ? [] : [{ level: "advice", code: "recovery-key" }];
}

export function* restored({ restores: { failure } }: SystemContext): Iterable<FindingFacts> {
  if (failure !== undefined) yield { level: "needs", code: "restore-failed", facts: { problem: failure } };
}

export function* halted(
  { accounting, box, cluster, cutOff }: SystemContext,
  status: BoxStatus,
): Iterable<FindingFacts> {
  const halt = cutOff.halt();
  const own =
    halt === undefined ? [] : [{ name: accounting.query({ name: "box", id: box })?.name ?? status.name, halt }];
  for (const { name, halt } of [...own, ...cluster.halted()])
    yield { level: "needs", code: `box-${halt}`, subject: name, facts: { name } };
}

export function* damaged({ damagedKeys, unreadable }: BoxStatus): Iterable<FindingFacts> {
  if (damagedKeys.length > 0)
    yield { level: "needs", code: "keys-damaged", facts: { files: damagedKeys.join(", ") } };
  if (unreadable > 0) yield { level: "needs", code: "documents-unreadable", facts: { n: unreadable } };
}

/** Contradictions in the box's own data. */
export function* truth({ store, books }: BoxStatus): Iterable<FindingFacts> {
  const [breach] = store.breaches;
  if (breach !== undefined)
    yield { level: "needs", code: "state-contradicts", facts: { n: store.breaches.length, breach } };
  if (books.verified?.ok === false)
    yield { level: "needs", code: "books-unsound", facts: { sentence: books.verified.sentence } };
}

/** Each voter keeps the whole ledger, and the fullest one refuses for all. */
export function* storage({ cluster }: SystemContext): Iterable<FindingFacts> {
  const percentOf = ({ file, limit }: { readonly file: number; readonly limit: number }): number =>
    Math.round((file * 100) / limit);
  const fullest = cluster.storage().toSorted((a, b) => percentOf(b) - percentOf(a))[0];
  const percent = fullest ? percentOf(fullest) : 0;
  if (!fullest || percent < storeLargePercent) return;
  const needs = percent >= storeFullPercent;
  yield {
    level: needs ? "needs" : "advice",
    code: needs ? "store-full" : "store-large",
    subject: fullest.name,
    facts: { name: fullest.name, percent },
  };
}
