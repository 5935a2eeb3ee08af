// Form for the print room's settings: whether it accepts orders, and its papers and bindings with their
// prices.
import { ActionIcon, Button, Fieldset, Group, Stack } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useApiAction } from "../../shared/actions.ts";
import type { Answer } from "../../shared/api.ts";
import { SwitchField } from "../../shared/choices.tsx";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useApi } from "../../shared/queries.ts";
import { Hint } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

type PrintRoom = Answer<"GET /api/v1/print-room">;
type Option = PrintRoom["papers"][number];

export function PrintRoomForm({ done }: { readonly done: () => void }) {
  const { data } = useApi("GET /api/v1/print-room");
  return data ? <SettingsForm key={data.version} room={data} done={done} /> : null;
}

function SettingsForm({ room, done }: { readonly room: PrintRoom; readonly done: () => void }) {
  const { say } = useWords();
  const form = useFields({
    open: room.open,
    papers: room.papers as readonly Option[],
    bindings: room.bindings as readonly Option[],
  });
  const { open, papers, bindings } = form.values;
  const omitUnnamed = (options: readonly Option[]): Option[] =>
    options.filter(({ name }) => name.trim() !== "");
  const save = useApiAction(
    "PUT /api/v1/print-room",
    () => ({
      body: { open, papers: omitUnnamed(papers), bindings: omitUnnamed(bindings), version: room.version },
    }),
    done,
  );
  return (
    <Form action={save}>
      <SwitchField label={say("orders.open")} {...form.bind("open")} />
      <PricedOptionList
        label={say("orders.papers")}
        price={say("orders.papers.price")}
        options={papers}
        change={form.set("papers")}
      />
      <PricedOptionList
        label={say("orders.bindings")}
        price={say("orders.bindings.price")}
        options={bindings}
        change={form.set("bindings")}
      />
      <FormFoot label={say("page.save")} />
    </Form>
  );
}

interface PricedOptionListProps {
  readonly label: string;
  readonly price: string;
  readonly options: readonly Option[];
  readonly change: (options: readonly Option[]) => void;
}

function PricedOptionList({ label, price, options, change }: PricedOptionListProps) {
  const { say } = useWords();
  const updateOption = (index: number, part: Partial<Option>): void =>
    change(options.map((option, i) => (i === index ? { ...option, ...part } : option)));
  return (
    <Fieldset legend={label}>
      <Stack gap="xs">
        {options.length > 0 && <Hint ta="right">{price}</Hint>}
        {options.map((option, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no other name while theirs is typed
          <Group key={i} wrap="nowrap" align="flex-end" gap="xs">
            <TextField
              flex={1}
              aria-label={say("admin.name")}
              value={option.name}
              change={(name) => updateOption(i, { name })}
              maxLength={maxLengthOf("PUT /api/v1/print-room", "papers.name")}
            />
            <MoneyInput
              w={130}
              aria-label={price}
              first={option.price}
              onAmount={(amount) => updateOption(i, { price: amount ?? 0 })}
            />
            <ActionIcon
              variant="subtle"
              color="gray"
              size={36}
              aria-label={say("admin.remove")}
              onClick={() => change(options.filter((_, index) => index !== i))}
            >
              <IconTrash size={18} aria-hidden />
            </ActionIcon>
          </Group>
        ))}
        <Group>
          <Button variant="subtle" size="xs" onClick={() => change([...options, { name: "", price: 0 }])}>
            {say("orders.add-option")}
          </Button>
        </Group>
      </Stack>
    </Fieldset>
  );
}
