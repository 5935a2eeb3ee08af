// Groups of printers that one printer is in: access rights apply to them.
import { TagsInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked } from "../parts/queries.ts";
import { usePermissions } from "../parts/permissions.tsx";

export function PrinterGroups({
  printer: { name, uri, version, groups = [] },
}: {
  readonly printer: PrinterView;
}) {
  const { say } = useWords();
  const mayChange = usePermissions()("printers.change");
  const { data: printers = [] } = useQuery(printersAsked);
  const { mutate, error, isPending } = useAct((changed: string[]) =>
    ask("PUT /api/v1/printers/{printer}", {
      params: { printer: name },
      body: { uri, groups: changed, version },
    }),
  );
  return (
    <>
      <TagsInput
        mb="md"
        label={say("right.printer.groups")}
        description={say("right.printer.groups.hint")}
        value={groups}
        onChange={mutate}
        data={[...new Set(printers.flatMap((each) => each.groups ?? []))]}
        disabled={isPending || !mayChange}
        maxTags={20}
        maxLength={64}
        splitChars={[",", ";"]}
        acceptValueOnBlur
      />
      <ProblemNotice error={error} />
    </>
  );
}
