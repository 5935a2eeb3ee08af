// A budget's balance, with what is reserved of it and its next refill.
import { Group, Text } from "@mantine/core";
import type { BudgetView } from "#features/who-may-what/routes/budgets.ts";
import { useWords, type Words } from "../languages/words.tsx";
import { Hint, StatusBadge } from "../layout/states.tsx";

/** Returns the text of what is amiss with a budget, if anything is. */
export function findBudgetWarning({ balance, warnBelow, unlimited, stopped }: BudgetView) {
  if (stopped) return "budget.stopped";
  if (unlimited) return undefined;
  if (balance <= 0) return "budget.empty";
  return balance < warnBelow ? "budget.low" : undefined;
}

export function BudgetBalance({ budget }: { readonly budget: BudgetView }) {
  const { say, money, calendarDay } = useWords();
  const { balance, reserved, unlimited, refill, lastDay } = budget;
  const warning = findBudgetWarning(budget);
  const notes = [
    reserved > 0 && say("portal.reserved", { amount: money(reserved) }),
    unlimited && say("budget.terms.unlimited"),
    refill?.next !== undefined && say("budget.refill.next", { day: calendarDay(refill.next) }),
    lastDay !== undefined && say("budget.pays-until", { day: calendarDay(lastDay) }),
  ].filter((note) => note !== false);
  return (
    <div>
      <Group gap="sm">
        <Text className="figures" fz={32} fw={650} lh={1.15}>
          {money(balance)}
        </Text>
        {warning && <StatusBadge tone="needs">{say(warning)}</StatusBadge>}
      </Group>
      <Hint>{notes.join(" · ")}</Hint>
    </div>
  );
}

export const describeShare = ({ say, money }: Words, share: BudgetView["share"] | null): string =>
  share
    ? say("budget.share.means", { amount: money(share.amount), period: say(`budget.each.${share.span}`) })
    : say("budget.share.none");
