// Terminals page: lists the stations where users present their cards, with each one's printers and paired
// screens.
import { useQuery } from "@tanstack/react-query";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { AddButton } from "../../shared/buttons.tsx";
import { RelativeTime } from "../../shared/relative-time.tsx";
import { LoadError } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Aside, type AsideControls, useAside } from "../parts/drawer.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { terminalsQuery } from "../parts/queries.ts";
import { listTerminalDevices } from "../printers/printer-words.ts";
import { UnassignedDevices } from "./plugged-in.tsx";
import { TerminalScreens } from "./screens.tsx";
import { TerminalDevices } from "./terminal-devices.tsx";
import { TerminalForm } from "./terminal-form.tsx";
import { UnlessShared } from "../parts/permissions.tsx";

export function TerminalsPage() {
  const words = useWords();
  const { say } = words;
  const { data: terminals, error } = useQuery(terminalsQuery);
  const aside = useAside();
  const selected = terminals?.find(({ name }) => name === aside.open);
  if (error && !terminals) return <LoadError error={error} />;
  return (
    <>
      <PageHead title={say("admin.page.terminals")} hint={say("admin.terminals.hint")}>
        <AddButton onClick={aside.add}>{say("admin.terminals.add")}</AddButton>
      </PageHead>
      <UnassignedDevices terminals={terminals?.filter(({ shared }) => !shared) ?? []} show={aside.show} />
      <DataTable
        name={say("admin.page.terminals")}
        columns={buildColumns(words, aside.addressOf)}
        rows={terminals}
        keyOf={({ name }) => name}
        empty={{ title: say("admin.terminals.none"), hint: say("admin.terminals.none.hint") }}
      />
      <Aside title={say("admin.terminals.add")} opened={aside.adding} close={aside.close}>
        <TerminalForm done={aside.show} />
      </Aside>
      <Aside title={selected?.name ?? ""} close={aside.close}>
        {selected && (
          <UnlessShared thing={selected}>
            <ReloadableForm key={selected.name}>
              <TerminalForm terminal={selected} done={aside.close} />
            </ReloadableForm>
            <TerminalDevices terminal={selected} />
            <TerminalScreens key={`${selected.name} screens`} terminal={selected.name} />
          </UnlessShared>
        )}
      </Aside>
    </>
  );
}

const lastActivityOf = ({ devices }: TerminalView): number =>
  Math.max(0, ...devices.map(({ heardAt = 0 }) => heardAt));

function buildColumns(
  { say, date, printerName }: Words,
  addressOf: AsideControls["addressOf"],
): Column<TerminalView>[] {
  return [
    { key: "name", head: say("admin.name"), link: ({ name }) => addressOf(name) },
    {
      key: "printers",
      head: say("admin.page.printers"),
      text: ({ printers }) => printers.map(printerName).join(", "),
    },
    {
      key: "devices",
      head: say("admin.terminal.devices"),
      text: (terminal) => listTerminalDevices({ say }, terminal).join(", "),
    },
    {
      key: "heard",
      head: say("admin.terminal.heard"),
      text: (terminal) => {
        const at = lastActivityOf(terminal);
        return at === 0 ? "" : date(at);
      },
      show: (terminal) => {
        const at = lastActivityOf(terminal);
        return at === 0 ? null : <RelativeTime at={at} />;
      },
      sort: lastActivityOf,
    },
  ];
}
