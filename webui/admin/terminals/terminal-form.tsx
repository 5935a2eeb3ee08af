// Form for a terminal: its name and the printers beside it.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { PluggedInView } from "../../../daemon/features/terminals/routes/readers.ts";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { useWords } from "../../shared/words.tsx";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { NameInput } from "../parts/name-input.tsx";
import { PrintersSelect } from "../printers/printers-select.tsx";
import { Remove } from "../parts/remove.tsx";

interface Props {
  readonly terminal?: TerminalView;
  /** Plugged-in device to be used there. */
  readonly device?: PluggedInView;
  readonly done: (name: string) => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

export function TerminalForm({ terminal, device, done, anew }: Props) {
  const { say } = useWords();
  const [name, setName] = useState(terminal?.name ?? "");
  const [printers, setPrinters] = useState(terminal?.printers ?? []);
  const [version] = useState(terminal?.version ?? 0);
  const { mutate, error, isPending } = useAct(
    async (seen: number) => {
      const params = { terminal: name };
      await ask("PUT /api/v1/terminals/{terminal}", { params, body: { printers, version: seen } });
      if (!device) return;
      const { driver, vendorId, productId, serialNumber, port } = device;
      const body = { driver, vendorId, productId, ...defined({ serialNumber, port }) };
      await ask("POST /api/v1/terminals/{terminal}/devices", { params, body });
    },
    () => done(name),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        {terminal && device && <Text fw={550}>{name}</Text>}
        {!terminal && <NameInput value={name} change={setName} hint={say("admin.terminal.name.hint")} />}
        <PrintersSelect
          hint={say("admin.terminal.printers.hint")}
          most={16}
          printers={printers}
          change={setPrinters}
        />
        <ToldOrConflict
          error={error}
          fields={[
            {
              label: say("admin.page.printers"),
              mine: printers.join(", "),
              theirs: terminal?.printers.join(", ") ?? "",
            },
          ]}
          keep={() => terminal && mutate(terminal.version)}
          take={() => anew?.()}
        />
        <Group>
          <Button
            type="submit"
            variant={terminal && !device ? "default" : "filled"}
            loading={isPending}
            disabled={printers.length === 0}
          >
            {say(device ? "admin.plugged-in.use" : terminal ? "page.save" : "admin.terminals.add")}
          </Button>
          {terminal && !device && <RemoveTerminal terminal={terminal} done={() => done(name)} />}
        </Group>
      </Stack>
    </form>
  );
}

/** The undo restores the terminal without its screens: their addresses were shown once. */
function RemoveTerminal({
  terminal: { name, printers, screens },
  done,
}: {
  readonly terminal: TerminalView;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const params = { terminal: name };
  return (
    <Remove
      act={() => ask("DELETE /api/v1/terminals/{terminal}", { params })}
      back={() => ask("PUT /api/v1/terminals/{terminal}", { params, body: { printers } })}
      sentence={
        screens > 0
          ? say("admin.terminal.removed.screens", { n: screens, name })
          : say("admin.terminal.removed", { name })
      }
      done={done}
    />
  );
}
