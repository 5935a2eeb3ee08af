// Price factors for user groups that pay more or less than the base price.
import { ActionIcon, Button, Fieldset, Group, Stack } from "@mantine/core";
import { IconPlus, IconX } from "@tabler/icons-react";
import { GroupInput } from "#admin/parts/inputs/unit-input.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { FactorInput } from "./factor-input.tsx";

export interface GroupFactor {
  readonly name: string;
  /** The factor in thousandths, or undefined if the typed text is not a number. */
  readonly permille: number | undefined;
}

interface Props {
  readonly first: readonly GroupFactor[];
  readonly change: (groups: readonly GroupFactor[]) => void;
}

export function PriceGroups({ first, change }: Props) {
  const { say } = useWords();
  const form = useFields({ rows: first.map((row, key) => ({ ...row, key })) });
  const { rows } = form.values;
  const updateRows = (next: typeof rows): void => {
    form.setValues({ rows: next });
    change(next.filter(({ name }) => name.trim() !== ""));
  };
  const updateRow = (key: number, part: Partial<GroupFactor>): void =>
    updateRows(rows.map((row) => (row.key === key ? { ...row, ...part } : row)));
  return (
    <Fieldset legend={say("admin.price.groups")}>
      <Stack gap="sm" align="flex-start">
        <Hint>{say("admin.price.groups.hint")}</Hint>
        {rows.map(({ key, name, permille }) => (
          <Group key={key} gap="xs" wrap="nowrap" align="flex-start" w="100%">
            <GroupInput
              flex={2}
              aria-label={say("admin.price.group")}
              placeholder={say("admin.price.group")}
              value={name}
              change={(group) => updateRow(key, { name: group })}
            />
            <FactorInput
              flex={1}
              aria-label={say("admin.price.group.times", { name })}
              free
              first={permille}
              change={(times) => updateRow(key, { permille: times })}
            />
            <ActionIcon
              variant="subtle"
              size="input-sm"
              aria-label={say("admin.price.group.remove", { name })}
              onClick={() => updateRows(rows.filter((row) => row.key !== key))}
            >
              <IconX size={18} aria-hidden />
            </ActionIcon>
          </Group>
        ))}
        <Button
          variant="default"
          size="xs"
          leftSection={<IconPlus aria-hidden />}
          onClick={() =>
            form.setValues({
              rows: [
                ...rows,
                { name: "", permille: 1000, key: Math.max(-1, ...rows.map(({ key }) => key)) + 1 },
              ],
            })
          }
        >
          {say("admin.price.group.add")}
        </Button>
      </Stack>
    </Fieldset>
  );
}
