// Form for the print room's settings: whether it accepts orders, where and when they are collected, and its papers
// and bindings with their prices.
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { bindParts, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { RowList } from "../parts/lists/row-list.tsx";

type PrintRoom = Answer<"GET /api/v1/print-room">;
type Option = PrintRoom["papers"][number];

export function PrintRoomForm({ done }: { readonly done: () => void }) {
  const { data } = useApi("GET /api/v1/print-room");
  return data ? <SettingsForm key={data.version} room={data} done={done} /> : null;
}

function SettingsForm({ room, done }: { readonly room: PrintRoom; readonly done: () => void }) {
  const { say, labelled, charges } = useWords();
  const saved = { place: room.place ?? "", hours: room.hours ?? "" };
  const form = useFields({
    ...saved,
    open: room.open,
    papers: [...room.papers],
    bindings: [...room.bindings],
  });
  const { open, place, hours, papers, bindings } = form.values;
  // They are refused during an upgrade, so they are sent only if they were changed.
  const counter = { ...(place !== saved.place && { place }), ...(hours !== saved.hours && { hours }) };
  const omitUnnamed = (options: readonly Option[]): Option[] =>
    options.filter(({ name }) => name.trim() !== "");
  const save = useApiAction(
    "PUT /api/v1/print-room",
    () => ({
      body: {
        ...counter,
        open,
        papers: omitUnnamed(papers),
        bindings: omitUnnamed(bindings),
        version: room.version,
      },
    }),
    done,
  );
  return (
    <Form action={save}>
      <SwitchField label={say("orders.open")} {...form.bind("open")} />
      <TextField {...labelled("orders.place")} {...form.bind("place")} />
      <TextField label={say("orders.hours")} {...form.bind("hours")} />
      {(["papers", "bindings"] as const).map((list) => (
        <RowList
          key={list}
          label={say(`orders.${list}`)}
          head={charges ? say(`orders.${list}.price`) : ""}
          addLabel={say("orders.add-option")}
          blank={{ name: "", price: 0 }}
          {...form.bind(list)}
        >
          {(option, change) => (
            <>
              <TextField
                flex={1}
                aria-label={say("admin.name")}
                {...bindParts(option, change, `${list}.`)("name")}
              />
              {charges && (
                <MoneyInput
                  w={130}
                  aria-label={say(`orders.${list}.price`)}
                  first={option.price}
                  isPrice
                  onAmount={(price = 0) => change({ ...option, price })}
                />
              )}
            </>
          )}
        </RowList>
      ))}
      <FormFoot label={say("page.save")} />
    </Form>
  );
}
