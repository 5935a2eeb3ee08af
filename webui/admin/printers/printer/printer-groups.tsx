// Field for the printer groups that a printer belongs to. Access rights can be set per group.

import { TagsField } from "#admin/parts/inputs/list-fields.tsx";
import { usePermissions } from "#admin/parts/permissions.tsx";
import { usePrinters } from "#admin/parts/queries.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";

export function PrinterGroups({
  printer: { name, uri, version, groups = [] },
}: {
  readonly printer: PrinterView;
}) {
  const { labelled } = useWords();
  const mayChange = usePermissions()("printers.change");
  const printers = usePrinters();
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/printers/{printer}",
    (newGroups: string[]) => ({
      params: { printer: name },
      body: { uri, groups: newGroups, version, keepsDevice: true },
    }),
  );
  return (
    <>
      <TagsField
        mb="md"
        {...labelled("right.printer.groups")}
        value={groups}
        onChange={mutate}
        data={[...new Set(printers.flatMap((each) => each.groups ?? []))]}
        disabled={isPending || !mayChange}
        maxTags={maxItemsOf("PUT /api/v1/printers/{printer}", "groups")}
        maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "groups")}
        splitChars={[",", ";"]}
        acceptValueOnBlur
      />
      <ProblemNotice error={error} />
    </>
  );
}
