// Form for a terminal: its name and the printers that it serves.

import { useQuery } from "@tanstack/react-query";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { type Bound, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxItemsOf } from "#shared/limits.ts";
import { VersionedForm } from "../parts/conflict.tsx";
import { NameInput } from "../parts/inputs/name-input.tsx";
import { terminalsQuery } from "../parts/queries.ts";
import { RemoveButton } from "../parts/remove.tsx";
import { SuccessorSelect } from "../parts/review/successor-select.tsx";
import { PrintersSelect } from "../printers/printers-select.tsx";

interface Props {
  readonly terminal?: SiteTerminal;
  /** The printer that a new terminal begins with. */
  readonly printer?: string;
  readonly done: (name: string) => void;
}

export function TerminalForm({ terminal, printer, done }: Props) {
  const { say, printerName } = useWords();
  const form = useFields({
    name: terminal?.name ?? "",
    printers: terminal?.printers ?? (printer ? [printer] : []),
  });
  const { name, printers } = form.values;
  const save = useApiAction(
    "PUT /api/v1/terminals/{terminal}",
    (version: number) => ({ params: { terminal: name }, body: { printers, version } }),
    () => done(name),
  );
  return (
    <VersionedForm
      action={save}
      isReady={printers.length > 0}
      stored={terminal}
      compared={[
        {
          label: say("admin.page.printers"),
          mine: printers.map(printerName).join(", "),
          theirs: terminal?.printers.map(printerName).join(", ") ?? "",
        },
      ]}
    >
      {!terminal && <NameInput {...form.bind("name")} hint={say("admin.terminal.name.hint")} />}
      <PrintersSelect
        hint={say("admin.terminal.printers.hint")}
        most={maxItemsOf("PUT /api/v1/terminals/{terminal}", "printers")}
        printers={printers}
        change={form.set("printers")}
      />
      <FormFoot
        label={say(terminal ? "page.save" : "admin.terminals.add")}
        variant={terminal ? "default" : "filled"}
      >
        {terminal && <RemoveTerminalButton terminal={terminal} done={() => done(name)} />}
      </FormFoot>
    </VersionedForm>
  );
}

function TerminalSuccessor(props: Bound<string> & { readonly removed: string }) {
  const choices = useQuery(terminalsQuery).data?.map(({ name }) => ({ value: name, label: name }));
  return <SuccessorSelect choices={choices} {...props} />;
}

function RemoveTerminalButton({
  terminal: { name, screens },
  done,
}: {
  readonly terminal: SiteTerminal;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const params = { terminal: name };
  return (
    <RemoveButton
      route="DELETE /api/v1/terminals/{terminal}"
      input={{ params }}
      subject={name}
      successorField={(bound) => <TerminalSuccessor removed={name} {...bound} />}
      sentence={
        screens > 0
          ? say("admin.terminal.removed.screens", { n: screens, name })
          : say("admin.terminal.removed", { name })
      }
      done={done}
    />
  );
}
