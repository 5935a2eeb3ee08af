// Picker that filters a report to one site, department, printer, activity or group. The filter is kept in the URL.
import { Select } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { printersQuery } from "../parts/queries.ts";
import { useUnitNames } from "../parts/unit-names.ts";

const kinds = ["department", "activity", "group"] as const;

interface Props {
  readonly put: (change: Readonly<Record<string, string>>) => void;
  readonly hasSites: boolean;
  /** Offers printers, departments, activities and groups. */
  readonly hasUnits: boolean;
}

export function ReportFilterSelect({ put, hasSites, hasUnits }: Props) {
  const { say, printerName } = useWords();
  const may = usePermissions();
  const [typed, setTyped] = useState("");
  const units = {
    site: useUnitNames("site", typed),
    department: useUnitNames("department", typed),
    activity: useUnitNames("activity", typed),
    group: useUnitNames("group", typed),
  };
  const { data: printers = [] } = useQuery({ ...printersQuery, enabled: may("printers.see") });
  const listUnits = (kind: keyof typeof units) => ({
    kind,
    items: units[kind].choices.map((label) => ({ name: units[kind].wordOf(label), label })),
  });
  const ofPrinters = {
    kind: "printer",
    items: printers.map(({ name }) => ({ name, label: printerName(name) })),
  } as const;
  const data = [
    ...(hasSites ? [listUnits("site")] : []),
    ...(hasUnits ? [ofPrinters, ...kinds.map(listUnits)] : []),
  ];
  return (
    <Select
      label={say("report.narrow")}
      placeholder={say(hasUnits ? "report.narrow.hint" : "report.column.site")}
      value={null}
      onChange={(chosen) => {
        const [kind = "", ...name] = chosen?.split(" ") ?? [];
        if (kind !== "") put({ [kind]: name.join(" ") });
      }}
      data={data
        .filter(({ items }) => items.length > 0)
        .map(({ kind, items }) => ({
          group: say(`report.column.${kind}`),
          items: items.map(({ name, label }) => ({ value: `${kind} ${name}`, label })),
        }))}
      searchable
      onSearchChange={setTyped}
      limit={50}
      comboboxProps={{ keepMounted: false, withinPortal: false }}
      nothingFoundMessage={say("report.narrow.none")}
    />
  );
}
