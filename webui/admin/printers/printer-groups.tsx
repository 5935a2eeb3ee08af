// Field for the printer groups that a printer belongs to. Access rights can be set per group.
import { TagsInput } from "@mantine/core";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useApiAction } from "../../shared/actions.ts";
import { maxItemsOf, maxLengthOf } from "../../shared/limits.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { usePrinters } from "../parts/queries.ts";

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
      <TagsInput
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
