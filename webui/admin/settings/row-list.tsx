// A form's list of rows, which can be added and removed.
import { Anchor, CloseButton, Group, Stack } from "@mantine/core";
import type { ReactNode } from "react";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";

interface RowListProps<Row> extends Bound<readonly Row[]> {
  readonly blank: Row;
  readonly addLabel: string;
  readonly max?: number;
  readonly children: (row: Row, change: (row: Row) => void, number: number) => ReactNode;
}

export function RowList<Row>({
  value,
  change,
  blank,
  addLabel,
  max = Number.POSITIVE_INFINITY,
  children,
}: RowListProps<Row>) {
  const { say } = useWords();
  return (
    <Stack gap="sm" align="flex-start">
      {[...value.entries()].map(([n, row]) => (
        <Group key={n} gap="xs" align="flex-end" wrap="nowrap">
          <Group gap="xs" align="flex-end">
            {children(row, (changed) => change(value.with(n, changed)), n + 1)}
          </Group>
          <CloseButton aria-label={say("calendar.remove")} onClick={() => change(value.toSpliced(n, 1))} />
        </Group>
      ))}
      {value.length < max && (
        <Anchor component="button" type="button" onClick={() => change([...value, blank])}>
          {addLabel}
        </Anchor>
      )}
    </Stack>
  );
}
