// Multi-select for the printers of a queue or of a terminal.

import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { MultiSelectField } from "../parts/inputs/list-fields.tsx";
import { useIsInReach } from "../parts/permissions.tsx";
import { usePrinters } from "../parts/queries.ts";

interface Props {
  readonly hint: string;
  readonly most: number;
  readonly printers: string[];
  readonly change: (printers: string[]) => void;
}

export function PrintersSelect({ hint, most, printers, change }: Props) {
  const { say, printerName } = useWords();
  const all = usePrinters();
  const isInReach = useIsInReach();
  return (
    <MultiSelectField
      label={say("admin.page.printers")}
      description={hint}
      {...mistakeOf(printers.length === 0 && say("mistake.options"))}
      value={printers}
      onChange={change}
      data={all.filter(isInReach).map(({ name }) => ({ value: name, label: printerName(name) }))}
      maxValues={most}
      searchable
      limit={50}
      clearable
      clearButtonProps={{ "aria-label": say("admin.clear") }}
      nothingFoundMessage={say("admin.printers.none")}
    />
  );
}
