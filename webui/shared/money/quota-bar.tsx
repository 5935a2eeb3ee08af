// Shows what is left of a quota, in the console and in the portal alike. The bar empties as the quota is
// used.
import { Box, Group, Text } from "@mantine/core";
import type { QuotaLineView } from "#features/who-may-what/routes/quotas.ts";
import { formatIsoDay } from "#words/format.ts";
import { useWords, type Words } from "../languages/words.tsx";
import { Bar } from "../layout/bar.tsx";

type Rest = Pick<QuotaLineView, "left" | "limit">;

export const isRunningOut = ({ left, limit }: Rest): boolean => limit > 0 && left <= 0.15 * limit;

export const QuotaLeftBar = (rest: Rest) => (
  <Bar value={rest.left} of={rest.limit} isRunningOut={isRunningOut(rest)} />
);

/** Says that offered pages are not used, or else when a quota goes back, and what a cut-off box may have used of it. */
export function listQuotaNotes({ say, money, count, language }: Words, line: QuotaLineView): string[] {
  const { unit, limit, nextLimit = limit, next, isIdle, aside } = line;
  if (isIdle) return [say("quota.idle")];
  const format = unit === "amount" ? money : count;
  const values = { limit: format(nextLimit), day: formatIsoDay(language, next) };
  return [
    ...(limit + nextLimit > 0 ? [say("quota.next", values)] : []),
    ...aside
      .filter(({ cutOff }) => cutOff)
      .map(({ box, amount }) => say("quota.aside.cut-off", { amount: format(amount), box })),
  ];
}

/** `isOwn` is false for a quota that is shared, such as a department's, whose name is then shown. */
export function QuotaBar({ line, isOwn }: { readonly line: QuotaLineView; readonly isOwn: boolean }) {
  const words = useWords();
  const { say, money, count } = words;
  const format = (n: number): string => (line.unit === "amount" ? money(n) : count(n));
  const label = say(line.beyond ? `quota.offered.${line.unit}` : `quota.unit.${line.unit}`);
  const limit = format(line.limit);
  return (
    <div>
      <Group justify="space-between" gap="xs">
        <Text size="sm" fw={550}>
          {isOwn ? label : `${line.name} · ${label}`}
        </Text>
        <Text size="sm" className="figures">
          {say("quota.left", { left: format(line.rest), limit })}
        </Text>
      </Group>
      <Box my={4}>
        <QuotaLeftBar left={line.rest} limit={line.limit} />
      </Box>
      <Text size="xs" c="dimmed">
        {[
          ...listQuotaNotes(words, line),
          ...(line.beyond && !line.isIdle ? [say(`quota.beyond.${line.beyond}`)] : []),
        ].join(" · ")}
      </Text>
    </div>
  );
}
