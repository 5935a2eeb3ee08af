// Assigns printers to sites: the site field of the printer form, and the printer list on a site's page.
import { Group, Select, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Section } from "#admin/parts/frame/section.tsx";
import { UnitInput } from "#admin/parts/inputs/unit-input.tsx";
import { Allowed, useIsInReach, usePermissions } from "#admin/parts/permissions.tsx";
import { printersQuery } from "#admin/parts/queries.ts";
import { undoOf } from "#admin/parts/undo.ts";
import { unitsQuery, unitTitle } from "#admin/parts/unit-kinds.ts";
import { printerUrl } from "#admin/parts/urls.ts";
import type { UnitView } from "#features/people/routes/units.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";

function useSites(): readonly UnitView[] {
  const may = usePermissions();
  return useQuery({ ...unitsQuery("site"), enabled: may("people.see") }).data?.units ?? [];
}

/** If there is just one site, a new printer belongs to it, because a site's operators see only its printers. */
export function useDefaultSite(): string {
  const [only, another] = useSites();
  return only && !another ? only.name : "";
}

/** Site field, hidden if no sites are defined. */
export function SiteInput({ value: site, change }: Bound<string>) {
  return useSites().length === 0 && site === "" ? null : (
    <UnitInput kind="site" value={site} change={change} />
  );
}

/** Lists a site's printers, with a picker that adds another. */
export function SitePrinters({ unit }: { readonly unit: UnitView }) {
  const { say, printerName } = useWords();
  const isInReach = useIsInReach();
  const { data: printers } = useQuery(printersQuery);
  const sitePrinters = printers?.filter(({ site }) => site === unit.name) ?? [];
  return (
    <Section title={say("admin.page.printers")}>
      {printers && sitePrinters.length === 0 && <Text>{say("site.printers.none")}</Text>}
      {sitePrinters.map(({ name, makeModel }) => (
        <Group key={name}>
          <PageLink href={printerUrl(name)} fw={550}>
            {printerName(name)}
          </PageLink>
          {makeModel}
        </Group>
      ))}
      <Allowed to="printers.change">
        <AddPrinterSelect
          unit={unit}
          others={printers?.filter(({ site }) => site !== unit.name && isInReach({ site })) ?? []}
        />
      </Allowed>
    </Section>
  );
}

const moveToSite = ({ name, uri }: PrinterView, site: string) =>
  callApi("PUT /api/v1/printers/{printer}", {
    params: { printer: name },
    body: { uri, site, keepsDevice: true },
  });

function AddPrinterSelect({
  unit,
  others,
}: {
  readonly unit: UnitView;
  readonly others: readonly PrinterView[];
}) {
  const { say, printerName } = useWords();
  const { mutate, error, isPending } = useAction((printer: PrinterView) => moveToSite(printer, unit.name), {
    toast: (answer, printer) => ({
      sentence: say("site.printer.added", { printer: printerName(printer.name), site: unitTitle(unit) }),
      undo: undoOf(answer),
    }),
  });
  if (others.length === 0) return null;
  return (
    <>
      <Group>
        <Select
          label={say("site.printer.add")}
          value={null}
          disabled={isPending}
          searchable
          limit={50}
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
