// Figures of what is left of the quotas of a user, a department or an activity.
import { Box } from "@mantine/core";
import type { QuotaLineView } from "#features/who-may-what/routes/quotas.ts";
import { useWords } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { isRunningOut, listQuotaNotes, QuotaLeftBar } from "#shared/money/quota-bar.tsx";
import { useApi } from "#shared/queries.ts";
import { Figure } from "../parts/record.tsx";

export interface QuotaOwnerProps {
  readonly kind: QuotaLineView["kind"];
  /** The user's login, or the name of the group, department or activity. */
  readonly name: string;
}

export const useQuotaLines = ({ kind, name }: QuotaOwnerProps): readonly QuotaLineView[] | undefined =>
  useApi("GET /api/v1/quotas/{kind}/{name}", { params: { kind, name } }).data?.lines;

/** Where several quotas count the same unit, the one with the least left is shown. */
export function QuotaFigures(owner: QuotaOwnerProps) {
  const words = useWords();
  const { say, money, count } = words;
  const byUnit = Map.groupBy(useQuotaLines(owner) ?? [], ({ unit }) => unit);
  const tightest = [...byUnit.values()].flatMap((lines) =>
    lines.toSorted((a, b) => Number(!b.isIdle) - Number(!a.isIdle) || a.rest - b.rest).slice(0, 1),
  );
  return tightest.map((line) => {
    const { unit, beyond, rest: left, limit } = line;
    const format = unit === "amount" ? money : count;
    const label = say(beyond ? `quota.offered.${unit}` : `quota.unit.${unit}`);
    return (
      <Figure
        key={unit}
        name={label}
        value={format(left)}
        state={
          isRunningOut({ left, limit }) && (
            <StatusBadge tone="waiting">{say(left > 0 ? "budget.low" : "may.quota.used-up")}</StatusBadge>
          )
        }
        unit={say("person.quota.of", { limit: format(limit), n: left })}
      >
        <Box py={7}>
          <QuotaLeftBar left={left} limit={limit} />
        </Box>
        {listQuotaNotes(words, line).join(" · ")}
      </Figure>
    );
  });
}
