// Form for what the print room offers: whether it takes orders, its papers and bindings with their prices.
import { ActionIcon, Button, Fieldset, Group, Stack, Switch, Text, TextInput } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { Contract } from "../../../daemon/contract.ts";
import type { ClientAnswer } from "../../../daemon/http/route.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

type PrintRoom = ClientAnswer<Contract["GET /api/v1/print-room"]>;
type Option = PrintRoom["papers"][number];

export function PrintRoomForm({ done }: { readonly done: () => void }) {
  const { data } = useQuery({ queryKey: ["print-room"], queryFn: () => ask("GET /api/v1/print-room") });
  return data ? <Form key={data.version} room={data} done={done} /> : null;
}

function Form({ room, done }: { readonly room: PrintRoom; readonly done: () => void }) {
  const { say } = useWords();
  const [open, setOpen] = useState(room.open);
  const [papers, setPapers] = useState<readonly Option[]>(room.papers);
  const [bindings, setBindings] = useState<readonly Option[]>(room.bindings);
  const named = (options: readonly Option[]): Option[] => options.filter(({ name }) => name.trim() !== "");
  const { mutate, error, isPending } = useAct(
    () =>
      ask("PUT /api/v1/print-room", {
        body: { open, papers: named(papers), bindings: named(bindings), version: room.version },
      }),
    done,
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <Switch
          label={say("orders.open")}
          checked={open}
          onChange={(event) => setOpen(event.currentTarget.checked)}
        />
        <Options
          label={say("orders.papers")}
          price={say("orders.papers.price")}
          options={papers}
          change={setPapers}
        />
        <Options
          label={say("orders.bindings")}
          price={say("orders.bindings.price")}
          options={bindings}
          change={setBindings}
        />
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending}>
            {say("page.save")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

interface OptionsProps {
  readonly label: string;
  readonly price: string;
  readonly options: readonly Option[];
  readonly change: (options: readonly Option[]) => void;
}

function Options({ label, price, options, change }: OptionsProps) {
  const { say } = useWords();
  const put = (at: number, part: Partial<Option>): void =>
    change(options.map((option, i) => (i === at ? { ...option, ...part } : option)));
  return (
    <Fieldset legend={label}>
      <Stack gap="xs">
        {options.length > 0 && (
          <Text size="sm" c="dimmed" ta="right">
            {price}
          </Text>
        )}
        {options.map((option, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no other name while theirs is typed
          <Group key={i} wrap="nowrap" align="flex-end" gap="xs">
            <TextInput
              flex={1}
              aria-label={say("admin.name")}
              value={option.name}
              onChange={(event) => put(i, { name: event.currentTarget.value })}
              maxLength={100}
            />
            <MoneyInput
              w={130}
              aria-label={price}
              first={option.price}
              onAmount={(amount) => put(i, { price: amount ?? 0 })}
            />
            <ActionIcon
              variant="subtle"
              color="gray"
              size={36}
              aria-label={say("admin.remove")}
              onClick={() => change(options.filter((_, at) => at !== i))}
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
