// The statements of closed months, for the head of a budget. Renders nothing for anybody else.
import { Group, Select, Text } from "@mantine/core";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { StatementLinks } from "#shared/money/statement-links.tsx";
import { useApi } from "#shared/queries.ts";
import { formatMonth } from "#words/format.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function MyBudgetStatements() {
  const { say, money, language } = useWords();
  const [month, setMonth] = useState<string | null>(null);
  const { data } = useApi("GET /api/v1/me/budget-statements", {
    query: month ? { month } : {},
    keepsPrevious: true,
  });
  if (!data?.month || (month === null && data.statements.length === 0)) return null;
  return (
    <CollapsibleSection title={say("statement.mine")}>
      <Select
        label={say("statement.month")}
        value={month ?? data.month}
        allowDeselect={false}
        data={data.months.map((value) => ({ value, label: formatMonth(language, value) }))}
        onChange={setMonth}
      />
      {data.statements.length === 0 && <Text c="dimmed">{say("statement.no-budget")}</Text>}
      {data.statements.map((statement) => (
        <Group key={statement.number} justify="space-between" gap="xs">
          <div>
            <Text fw={550}>{statement.title}</Text>
            <Hint className="figures">
              {`${statement.number} · ${say("statement.closing")} ${money(statement.closing)}`}
            </Hint>
          </div>
          <StatementLinks statement={statement} path="/api/v1/me/budget-statements" />
        </Group>
      ))}
    </CollapsibleSection>
  );
}
