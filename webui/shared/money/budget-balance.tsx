// A budget's balance, with what is reserved of it and its next refill.
import { Group, Text } from "@mantine/core";
import type { BudgetView } from "#features/who-may-what/routes/budgets.ts";
import { formatDay } from "#words/format.ts";
import { useWords, type Words } from "../languages/words.tsx";
import { Hint, StatusBadge } from "../layout/states.tsx";

export const isRunningOut = ({ balance, warnBelow, unlimited }: BudgetView): boolean =>
  !unlimited && (balance <= 0 || balance < warnBelow);

export function BudgetBalance({ budget }: { readonly budget: BudgetView }) {
  const { say, money, language } = useWords();
  const { balance, reserved, unlimited, refill } = budget;
  const notes = [
    reserved > 0 && say("portal.reserved", { amount: money(reserved) }),
    unlimited && say("budget.terms.unlimited"),
    refill?.next !== undefined &&
      say("budget.refill.next", { day: formatDay(language, Date.parse(refill.next), "UTC") }),
  ].filter((note) => note !== false);
  return (
    <div>
      <Group gap="sm">
        <Text className="figures" fz={32} fw={650} lh={1.15}>
          {money(balance)}
        </Text>
        {isRunningOut(budget) && (
          <StatusBadge tone="needs">{say(balance > 0 ? "budget.low" : "budget.empty")}</StatusBadge>
        )}
      </Group>
      <Hint>{notes.join(" · ")}</Hint>
    </div>
  );
}

export const describeShare = ({ say, money }: Words, share: BudgetView["share"] | null): string =>
  share
    ? say("budget.share.means", { amount: money(share.amount), period: say(`budget.each.${share.span}`) })
    : say("budget.share.none");
