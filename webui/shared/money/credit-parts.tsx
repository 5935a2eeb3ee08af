// Breaks a user's credit down into the money that the user paid in (or owes), and the credit granted to the
// user with its expiry dates. Renders nothing if all of the credit is paid-in money.
import { Text } from "@mantine/core";
import type { MeView } from "#features/people/routes/me.ts";
import { usableSentence } from "#words/money/purses.ts";
import { useWords } from "../languages/words.tsx";

export function CreditParts({
  credit,
}: {
  readonly credit: Pick<MeView, "own" | "grants" | "nextGrant" | "debt" | "limited">;
}) {
  const { say, money, calendarDay } = useWords();
  const { own, grants, nextGrant } = credit;
  // A user without a credit limit can have a negative balance, which already shows the debt. For such a user,
  // list the debt separately only if granted credit offsets the debt in the balance.
  const debt = credit.limited || grants.length > 0 ? credit.debt : undefined;
  if (grants.length === 0 && !nextGrant && debt === undefined) return null;
  return (
    <Text component="div" size="sm" c="dimmed" className="figures">
      {grants.map(({ amount, until }) => (
        <div key={until}>{say("grant.until", { amount: money(amount), day: calendarDay(until) })}</div>
      ))}
      {debt === undefined ? (
        <div>{say("grant.own", { amount: money(own) })}</div>
      ) : (
        <Text inherit c="var(--quoin-danger)">
          {say("debts.owed", { amount: money(debt) })}
        </Text>
      )}
      {nextGrant && (
        <div>{say("grant.coming", { amount: money(nextGrant.amount), day: calendarDay(nextGrant.day) })}</div>
      )}
    </Text>
  );
}

/**
 * Says what can be spent at this box now, where that is not what the credit or the budget holds. During a cut,
 * `offered` pages may use that amount up, so it is not promised.
 */
export function UsableNotice({
  usable,
  offered,
}: {
  readonly usable: MeView["usable"] | undefined;
  readonly offered?: MeView["offered"] | undefined;
}) {
  const { money, language, charges } = useWords();
  if (!usable || !charges) return null;
  if (usable.reason === "cut-off" && Object.values(offered?.left ?? {}).some(Boolean)) return null;
  return (
    <Text size="sm" fw={500} className="figures">
      {usableSentence(language, usable, money)}
    </Text>
  );
}
