// Parts of a person's credit: their own money or their debt, and free credit with its last day. Nothing is shown where all of it is their own.
import { Text } from "@mantine/core";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
import { formatDay } from "../../daemon/words/format.ts";
import { useWords } from "./words.tsx";

export function CreditParts({
  credit,
}: {
  readonly credit: Pick<MeView, "own" | "grants" | "nextGrant" | "debt" | "limited">;
}) {
  const { say, money, language } = useWords();
  const { own, grants, nextGrant } = credit;
  // The balance of an unlimited user shows what they owe, unless a grant hides it.
  const debt = credit.limited || grants.length > 0 ? credit.debt : undefined;
  if (grants.length === 0 && !nextGrant && debt === undefined) return null;
  const day = (date: string): string => formatDay(language, Date.parse(date), "UTC");
  return (
    <Text component="div" size="sm" c="dimmed" className="figures">
      {grants.map(({ amount, until }) => (
        <div key={until}>{say("grant.until", { amount: money(amount), day: day(until) })}</div>
      ))}
      {debt === undefined ? (
        <div>{say("grant.own", { amount: money(own) })}</div>
      ) : (
        <Text inherit c="var(--quoin-danger)">
          {say("debts.owed", { amount: money(debt) })}
        </Text>
      )}
      {nextGrant && (
        <div>{say("grant.coming", { amount: money(nextGrant.amount), day: day(nextGrant.day) })}</div>
      )}
    </Text>
  );
}
