// Imports shared accounts of another product as departments or activities: checked column by column, then made with one press, undone with another.
import { Button, Group, Select, Stack, Text } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type {
  AccountFieldName,
  AccountsPreview,
} from "../../../daemon/features/directories/routes/imports.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { BringList, sendList } from "../parts/bring-list.tsx";
import { spans } from "../limits/quotas.tsx";
import { ListColumns, RefusedRows } from "../parts/list-preview.tsx";

const fields = [
  ...([
    "name",
    "part",
    "enabled",
    "credit",
    "limited",
    "users",
    "groups",
    "comment",
  ] as const satisfies readonly AccountFieldName[]),
];

type Fields = readonly (AccountFieldName | undefined)[];
type Span = (typeof spans)[number];

/** A list, and how it is to be read. */
interface ListChoices {
  readonly list: Blob;
  readonly span: Span;
  /** Absent: as the box understood the heads. */
  readonly fields?: Fields;
}

interface ImportProps {
  readonly kind: "activity" | "department";
  readonly close: () => void;
}

const send = (
  to: string,
  kind: ImportProps["kind"],
  { list, span, fields: chosen }: ListChoices,
): Promise<unknown> =>
  sendList(to, list, {
    kind,
    span,
    ...(chosen ? { columns: chosen.map((each) => each ?? "").join(",") } : {}),
  });

export function ImportAccounts({ kind, close }: ImportProps) {
  const { say } = useWords();
  const [asked, setAsked] = useState<ListChoices>();
  const { mutate, data, error } = useMutation({
    mutationFn: async (next: ListChoices) => {
      const preview = (await send("/api/v1/imports/accounts/preview", kind, next)) as AccountsPreview;
      setAsked(next);
      return preview;
    },
  });
  return (
    <Stack>
      {!asked && <Text>{say("import.accounts.hint")}</Text>}
      {!asked && <BringList bring={(list) => mutate({ list, span: "year" })} />}
      <ProblemNotice error={error} />
      {asked && data && (
        <>
          <ListColumns
            columns={data.columns}
            fields={fields}
            labelOf={(field) => say(`import.account.${field}`)}
            choose={(chosen) => mutate({ ...asked, fields: chosen })}
          />
          <Select
            label={say("import.accounts.span")}
            value={asked.span}
            data={spans.map((value) => ({ value, label: say(`quota.span.${value}`) }))}
            onChange={(value) =>
              mutate({ ...asked, span: spans.find((each) => each === value) ?? asked.span })
            }
            allowDeselect={false}
          />
          <Sums {...data} />
          <Outlook preview={data} asked={asked} kind={kind} close={close} />
        </>
      )}
    </Stack>
  );
}

/** Sums of the budgets, which have to grow by what the list says. */
function Sums({ credit }: Pick<AccountsPreview, "credit">) {
  const { say, money } = useWords();
  return (
    <Stack gap={4}>
      {(
        ["import.credit.listed", "import.accounts.credit.before", "import.accounts.credit.after"] as const
      ).map((key) => (
        <Group key={key} justify="space-between">
          <Text>{say(key)}</Text>
          <Text className="figures">{money(credit[key.replace(/.*\./, "") as keyof typeof credit])}</Text>
        </Group>
      ))}
    </Stack>
  );
}

function Outlook({
  preview,
  asked,
  kind,
  close,
}: ImportProps & { readonly preview: AccountsPreview; readonly asked: ListChoices }) {
  const { say } = useWords();
  const { mutate, error, isPending } = useImport(asked, kind, close);
  const { added, changed, members, unlimited, refused } = preview;
  const counts = [
    added > 0 && say("import.accounts.added", { n: added }),
    changed > 0 && say("import.accounts.changed", { n: changed }),
    members > 0 && say("import.accounts.members", { n: members }),
    unlimited > 0 && say("import.accounts.unlimited", { n: unlimited }),
  ].filter((each) => each !== false);
  const isNothing = added + changed + members === 0;
  return (
    <>
      <Text fw={550} role="status">
        {isNothing ? say("import.accounts.nothing") : counts.join(" · ")}
      </Text>
      <RefusedRows rows={refused} />
      <ProblemNotice error={error} />
      <Group>
        <Button disabled={isNothing} loading={isPending} onClick={() => mutate()}>
          {say("import.accounts.go", { n: added + changed + preview.unchanged })}
        </Button>
      </Group>
    </>
  );
}

function useImport(asked: ListChoices, kind: ImportProps["kind"], close: () => void) {
  const { say } = useWords();
  const client = useQueryClient();
  const tell = useUndo();
  const refresh = (): void => void client.invalidateQueries({ queryKey: ["units", kind] });
  return useAct(
    async () =>
      (await send("/api/v1/imports/accounts", kind, asked)) as AccountsPreview & { readonly id: string },
    ({ id, added, members }) => {
      refresh();
      tell({
        sentence: say("import.accounts.done", { added, n: members }),
        undo: async () => {
          const { kept } = await ask("DELETE /api/v1/imports/{import}", { params: { import: id } });
          refresh();
          if (kept > 0) tell({ sentence: say("import.accounts.undone", { n: kept }) });
        },
      });
      close();
    },
  );
}
