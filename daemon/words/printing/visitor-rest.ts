// Tells a visitor who has printed everything that some of their money is left. Pure.
import type { CopyWording } from "./photocopy-sentences.ts";

interface PrintResult {
  readonly visitor?: true;
  readonly credit?: number;
  readonly coins?: object;
  readonly waiting: number;
}

/** Says nothing to a visitor who paid at this terminal, because their change follows. */
export const visitorRestSentences = (
  { say, money }: CopyWording,
  { visitor, credit = 0, coins, waiting }: PrintResult,
): string[] =>
  visitor && credit > 0 && waiting === 0 && !coins
    ? [say("visit.left", { amount: money(credit) }), say("visit.left.desk")]
    : [];
