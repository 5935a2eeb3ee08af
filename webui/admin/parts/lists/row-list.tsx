// A field for a list whose rows are added, edited and removed in place.
import { ActionIcon, Button, Fieldset, Group, Stack } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";

interface Props<Row> extends Bound<Row[]> {
  readonly label: string;
  /** Stands above the rows, if there are any. */
  readonly head?: string;
  readonly addLabel: string;
  readonly blank: NoInfer<Row>;
  readonly children: (row: Row, change: (row: Row) => void) => ReactNode;
}

export function RowList<Row>({ label, head, addLabel, blank, value: rows, change, children }: Props<Row>) {
  const { say } = useWords();
  // After a removal the fields are made anew, or one that keeps its typed text would show the removed row's.
  const [removals, setRemovals] = useState(0);
  const remove = (place: number): void => {
    change(rows.toSpliced(place, 1));
    setRemovals(removals + 1);
  };
  return (
    <Fieldset legend={label}>
      <Stack key={removals} gap="xs">
        {head && rows.length > 0 && <Hint ta="right">{head}</Hint>}
        {[...rows.entries()].map(([place, row]) => (
          <Group key={place} wrap="nowrap" gap="xs">
            {children(row, (changed) => change(rows.with(place, changed)))}
            <ActionIcon
              variant="subtle"
              color="gray"
              size={36}
              aria-label={say("admin.remove")}
              onClick={() => remove(place)}
            >
              <IconTrash size={18} aria-hidden />
            </ActionIcon>
          </Group>
        ))}
        <Group>
          <Button variant="subtle" size="xs" onClick={() => change([...rows, blank])}>
            {addLabel}
          </Button>
        </Group>
      </Stack>
    </Fieldset>
  );
}
