// Factors of groups: who pays more or less.
import { ActionIcon, Button, Fieldset, Group, Stack, Text, TextInput } from "@mantine/core";
import { IconPlus, IconX } from "@tabler/icons-react";
import { useState } from "react";
import { useWords } from "../../shared/words.tsx";
import { Times } from "./times-input.tsx";

export interface GroupShare {
  readonly name: string;
  /** undefined: what was typed is no number. */
  readonly permille: number | undefined;
}

interface Props {
  readonly first: readonly GroupShare[];
  readonly change: (groups: readonly GroupShare[]) => void;
}

export function PriceGroups({ first, change }: Props) {
  const { say } = useWords();
  const [rows, setRows] = useState(first.map((row, key) => ({ ...row, key })));
  const set = (next: typeof rows): void => {
    setRows(next);
    change(next.filter(({ name }) => name.trim() !== ""));
  };
  const put = (key: number, part: Partial<GroupShare>): void =>
    set(rows.map((row) => (row.key === key ? { ...row, ...part } : row)));
  return (
    <Fieldset legend={say("admin.price.groups")}>
      <Stack gap="sm" align="flex-start">
        <Text size="sm" c="dimmed">
          {say("admin.price.groups.hint")}
        </Text>
        {rows.map(({ key, name, permille }) => (
          <Group key={key} gap="xs" wrap="nowrap" align="flex-start" w="100%">
            <TextInput
              flex={2}
              aria-label={say("admin.price.group")}
              placeholder={say("admin.price.group")}
              value={name}
              onChange={(event) => put(key, { name: event.currentTarget.value })}
              pattern="[^,=]+"
              title={say("admin.price.group.pattern")}
              maxLength={64}
              autoComplete="off"
            />
            <Times
              flex={1}
              aria-label={say("admin.price.group.times", { name })}
              free
              first={permille}
              change={(times) => put(key, { permille: times })}
            />
            <ActionIcon
              variant="subtle"
              size="input-sm"
              aria-label={say("admin.price.group.remove", { name })}
              onClick={() => set(rows.filter((row) => row.key !== key))}
            >
              <IconX size={18} aria-hidden />
            </ActionIcon>
          </Group>
        ))}
        <Button
          variant="default"
          size="xs"
          leftSection={<IconPlus size={16} aria-hidden />}
          onClick={() =>
            setRows([
              ...rows,
              { name: "", permille: 1000, key: Math.max(-1, ...rows.map(({ key }) => key)) + 1 },
            ])
          }
        >
          {say("admin.price.group.add")}
        </Button>
      </Stack>
    </Fieldset>
  );
}
