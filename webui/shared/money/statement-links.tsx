// Links that download a budget's statement in each format.
import { Anchor, Group } from "@mantine/core";
import type { BudgetStatementView } from "#features/reports/routes/budget-statements.ts";
import { useFileLinks } from "../file-links.tsx";
import { useWords } from "../languages/words.tsx";
import { ProblemNotice } from "../layout/states.tsx";

interface Props {
  readonly statement: BudgetStatementView;
  /** The operators' route, or that of a budget's head. */
  readonly path: "/api/v1/budget-statements" | "/api/v1/me/budget-statements";
}

export function StatementLinks({ statement: { number, title }, path }: Props) {
  const { say } = useWords();
  const { linkTo, error } = useFileLinks();
  return (
    <Group gap="sm" wrap="nowrap">
      {(["pdf", "xlsx", "csv"] as const).map((as) => (
        <Anchor
          key={as}
          size="sm"
          py={4}
          {...linkTo(`${path}/${number}/file?as=${as}`)}
          aria-label={say("statement.file", { name: title, format: say(`report.file.${as}`) })}
        >
          {say(`report.file.${as}`)}
        </Anchor>
      ))}
      <ProblemNotice error={error} />
    </Group>
  );
}
