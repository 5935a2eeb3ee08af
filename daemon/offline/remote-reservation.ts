// Requests a release from the executor: with the number of its attempt, so that a late request is refused, and after fetching
// allowances back where nothing else is left.
import { type AccountId, type BoxId, type JobId, userAccount } from "../domain/ids.ts";
import { isHeld, type Job } from "../domain/job.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import type { ReservationAnswer } from "../domain/reservation.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Command } from "../state/commands.ts";
import { keys } from "../state/keys.ts";
import type { ProposalAnswer, Copy, Decide, Online } from "./copy.ts";
import type { Overlay } from "./overlay.ts";
import type { LocalHoldings, LocalCredit } from "./local-credit.ts";
import { recall } from "./recalls.ts";

export interface ReservingParts {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly decide: Decide;
  readonly online: Online;
  readonly clock: Clock;
  readonly overlay: Overlay;
  readonly localCredit: LocalCredit;
  readonly own: () => LocalHoldings;
  /** Gives back what is here of the account, and has that booked. Throws Fault store-unavailable. */
  readonly fetch: (account: AccountId) => Promise<void>;
}

/** Has the executor reserve a release. Asks once more after credit was recalled, or where the attempt's number was stale. */
export async function reserveByOthers(
  parts: ReservingParts,
  command: Command<"reserve">,
): Promise<ProposalAnswer> {
  const own = needsOwn(parts, command);
  if (own !== undefined) {
    // A voter decides now. Without this question a box could give its allowance back, find its line cut, and have nothing left to spend.
    await parts.online({ name: "drain", by: { kind: "box", name: parts.box }, box: parts.box, entries: [] });
    await parts.fetch(own);
  }
  const asked = { ...command, ...nextAttempt(parts, command.job) };
  const answer = await parts.online(asked);
  const { outcome } = answer;
  if (!isRefusal(outcome)) return answer;
  const again = (): Promise<ProposalAnswer> =>
    parts.online({ ...command, ...nextAttempt(parts, command.job) });
  const account = outcome.with?.account as AccountId | undefined;
  if (lacksCredit(outcome) && account !== undefined && command.by.kind !== "box")
    return (await recall(parts, account, Number(outcome.with?.missing))) ? again() : answer;
  // Another box made an attempt since this one read the job.
  const isStale =
    outcome.refused === "job-not-possible" && nextAttempt(parts, command.job).attempt !== asked.attempt;
  return isStale ? again() : answer;
}

function nextAttempt({ overlay }: ReservingParts, id: JobId): { readonly attempt?: number } {
  const found = overlay.read(keys.job(id));
  const job = found && (JSON.parse(found.value) as Job);
  return job && isHeld(job) ? { attempt: job.attempt + 1 } : {};
}

/** Credit or a quota: what is missing may be lent to another box. */
const lacksCredit = ({ refused }: Refusal): boolean =>
  refused === "account-limit-reached" || refused === "quota-reached";

/** The account that could pay only with what is set aside for this very box. */
function needsOwn(
  { copy, decide, clock, box, localCredit, own }: ReservingParts,
  command: Command<"reserve">,
): AccountId | undefined {
  const found = copy.get(keys.job(command.job));
  const owner = found && (JSON.parse(found.value) as Job).sender.user;
  if (owner === undefined) return undefined;
  const { outcome } = decide(command, (key) => copy.get(key), { at: clock.now(), box, order: 0 });
  const isRefused = isRefusal(outcome);
  const lacks = isRefused ? lacksCredit(outcome) : (outcome as ReservationAnswer).holds.length === 0;
  const account = ((isRefused && outcome.with?.["account"]) || userAccount(owner)) as AccountId;
  return lacks && localCredit.available(account, own()) > 0 ? account : undefined;
}
