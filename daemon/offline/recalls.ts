// Fetches credit of a user who is here from boxes that they left: those are asked for it, and may answer within a moment.
import { type Allowance, outstanding } from "../domain/allowance.ts";
import type { AccountId, BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Copy, Online } from "./copy.ts";

export interface RecallParts {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly online: Online;
  readonly clock: Clock;
}

const prefix = "/q/allowance/";
/** Time limit while a user waits at a terminal: those boxes may be cut off. */
const patienceMs = 2_000;

/** Asks the other boxes back for `missing` of the account. Answers whether that much came. */
export async function recall(parts: RecallParts, account: AccountId, missing: number): Promise<boolean> {
  const records = elsewhere(parts, account);
  if (sumOf(records) < missing) return false;
  const enough = sumOf(records) - missing;
  const came = waitFor(parts, account, enough);
  const by: Actor = { kind: "box", name: parts.box };
  for (const { box } of records) await parts.online({ name: "recall-allowance", by, box, account });
  return came;
}

/** Asks the other boxes back for all that they hold of the account, and waits a moment for it. */
export async function recallAll(parts: RecallParts, account: AccountId): Promise<void> {
  const lent = sumOf(elsewhere(parts, account));
  if (lent > 0) await recall(parts, account, lent);
}

function elsewhere({ box, copy }: RecallParts, account: AccountId): readonly Allowance[] {
  const records: Allowance[] = [];
  for (const { key, value } of copy.scan(prefix)) {
    if (!key.endsWith(`/${account}`)) continue;
    const record = JSON.parse(value) as Allowance;
    if (record.box !== box && outstanding(record) > 0) records.push(record);
  }
  return records;
}

const sumOf = (records: readonly Allowance[]): number =>
  records.reduce((sum, record) => sum + outstanding(record), 0);

/** Resolves once no more than `enough` is left elsewhere, or the patience is over. */
function waitFor(parts: RecallParts, account: AccountId, enough: number): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const cancel = parts.clock.after(patienceMs, () => resolve(false));
  const unfollow = parts.copy.follow(({ changes }) => {
    if (changes.some(({ key }) => key.startsWith(prefix)) && sumOf(elsewhere(parts, account)) <= enough)
      resolve(true);
  });
  return promise.finally(() => {
    cancel();
    unfollow();
  });
}
