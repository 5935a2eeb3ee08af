// Site of a printer: its field in the printer's form, and the printers on the page of a site.
import { Anchor, Group, Select, Table, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Link } from "wouter";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import type { UnitView } from "../../../daemon/features/people/routes/units.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked } from "../parts/queries.ts";
import { Allowed } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";
import { UnitInput } from "../parts/unit-input.tsx";
import { unitsAsked, unitTitle } from "../parts/unit-kinds.ts";

const useSites = () => useQuery(unitsAsked("site")).data?.units ?? [];

/** Keeps the site of a printer's form. A new printer gets the only site, where there is one: operators of one site see no other. */
export function useSite(printer: PrinterView | undefined) {
  const sites = useSites();
  const [chosen, choose] = useState(printer?.site);
  const usual = !printer && sites.length === 1 ? sites[0]?.name : undefined;
  return [chosen ?? usual ?? "", choose] as const;
}

/** Left out where there is no site. */
export function SiteInput({
  site,
  change,
}: {
  readonly site: string;
  readonly change: (site: string) => void;
}) {
  return useSites().length === 0 && site === "" ? null : (
    <UnitInput kind="site" value={site} change={change} />
  );
}

/** Lists the printers of a site, with the way to add one. */
export function SitePrinters({ unit }: { readonly unit: UnitView }) {
  const { say, printerName } = useWords();
  const { data: printers } = useQuery(printersAsked);
  const here = printers?.filter(({ site }) => site === unit.name) ?? [];
  return (
    <Section title={say("admin.page.printers")}>
      {printers && here.length === 0 && <Text>{say("site.printers.none")}</Text>}
      {here.length > 0 && (
        <Table>
          <Table.Tbody>
            {here.map(({ name, makeModel = "" }) => (
              <Table.Tr key={name}>
                <Table.Td>
                  <Anchor component={Link} href={`/admin/printers?open=${encodeURIComponent(name)}`} fw={550}>
                    {printerName(name)}
                  </Anchor>
                </Table.Td>
                <Table.Td>{makeModel}</Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      )}
      <Allowed to="printers.change">
        <AddPrinter unit={unit} others={printers?.filter(({ site }) => site !== unit.name) ?? []} />
      </Allowed>
    </Section>
  );
}

const place = ({ name, uri }: PrinterView, site: string) =>
  ask("PUT /api/v1/printers/{printer}", { params: { printer: name }, body: { uri, site } });

function AddPrinter({ unit, others }: { readonly unit: UnitView; readonly others: readonly PrinterView[] }) {
  const { say, printerName } = useWords();
  const undo = useUndo();
  const { mutate, error, isPending } = useAct(
    async (printer: PrinterView) => {
      await place(printer, unit.name);
      return printer;
    },
    (printer) =>
      undo({
        sentence: say("site.printer.added", { printer: printerName(printer.name), site: unitTitle(unit) }),
        undo: () => place(printer, printer.site ?? ""),
      }),
  );
  if (others.length === 0) return null;
  return (
    <>
      <Group>
        <Select
          label={say("site.printer.add")}
          value={null}
          disabled={isPending}
          searchable
          data={others.map(({ name }) => ({ value: name, label: printerName(name) }))}
          onChange={(chosen) => {
            const printer = others.find(({ name }) => name === chosen);
            if (printer) mutate(printer);
          }}
        />
      </Group>
      <ProblemNotice error={error} />
    </>
  );
}
