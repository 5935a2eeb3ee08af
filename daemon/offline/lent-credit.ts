// Sends a command that may need credit which is lent to boxes: linked boxes give it back first. A box that is cut off keeps what it holds.
import { type AccountId, userAccount } from "../domain/ids.ts";
import { isRefusal } from "../domain/refusal.ts";
import { type Command, offlineRuleOf } from "../state/commands.ts";
import type { ProposalAnswer } from "./copy.ts";
import { recall, recallAll } from "./recalls.ts";
import type { ReservingParts } from "./remote-reservation.ts";

/** Has the executor decide a command, and again after a recall where it was refused only for credit that boxes hold. */
export async function proposeWithRecall(
  parts: ReservingParts,
  command: Command,
  shown?: string,
): Promise<ProposalAnswer> {
  // A voucher and an erasure take the whole account, and so never name an amount that is missing.
  if (offlineRuleOf(command.name) === "never-recall-credit" && "user" in command && command.user) {
    const account = userAccount(command.user);
    await fetchOwn(parts, account);
    await recallAll(parts, account);
  }
  let answer = await parts.online(command, shown);
  let lack = lackOf(answer);
  if (lack && (await fetchOwn(parts, lack.account))) {
    answer = await parts.online(command, shown);
    lack = lackOf(answer);
  }
  return lack && (await recall(parts, lack.account, lack.missing)) ? parts.online(command, shown) : answer;
}

function lackOf({
  outcome,
}: ProposalAnswer): { readonly account: AccountId; readonly missing: number } | undefined {
  if (
    !isRefusal(outcome) ||
    outcome.refused !== "account-limit-reached" ||
    outcome.with?.["lent"] === undefined
  )
    return undefined;
  return {
    account: outcome.with["account"] as AccountId,
    missing: Number(outcome.with["toRecall"] ?? outcome.with["missing"]),
  };
}

/** Gives back this box's own allowance. Answers whether there was one. */
async function fetchOwn({ localCredit, own, fetch }: ReservingParts, account: AccountId): Promise<boolean> {
  if (localCredit.available(account, own()) === 0) return false;
  await fetch(account);
  return true;
}
