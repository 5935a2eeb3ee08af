// Imports another product's shared accounts as departments or activities, with a preview of the columns and
// an undo.
import { Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { AccountFieldName, AccountsPreview } from "#features/lists/routes/imports.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionRow } from "#shared/buttons.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { Consequences } from "../parts/consequences.tsx";
import { ApprovalNotice, ListColumns, RefusedRows, UnusedInput } from "../parts/lists/list-preview.tsx";
import { ListUpload, uploadList } from "../parts/lists/list-upload.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { quotaSpans } from "../who-may-what/quota-form.tsx";
import { CreditSums } from "./credit-sums.tsx";

const fields = [
  "name",
  "part",
  "enabled",
  "credit",
  "limited",
  "users",
  "groups",
  "comment",
] as const satisfies readonly AccountFieldName[];

type Fields = readonly (AccountFieldName | undefined)[];
type Span = (typeof quotaSpans)[number];

/** The uploaded list of departments or activities, and the options for reading it. */
interface ListChoices {
  readonly list: Blob;
  readonly span?: Span | undefined;
  /** The field chosen for each column. If omitted, the box guesses from the headers. */
  readonly fields?: Fields;
}

interface ImportProps {
  readonly kind: "activity" | "department";
  readonly close: () => void;
}

const toQuery = (kind: ImportProps["kind"], { span, fields: mapping }: ListChoices) => ({
  kind,
  span,
  columns: mapping?.join(","),
});

export function SharedAccountsImport({ kind, close }: ImportProps) {
  const { say, optionsOf } = useWords();
  const [choices, setChoices] = useState<ListChoices>();
  const { mutate, data, error } = useAction(
    async (next: ListChoices) => {
      const preview = await uploadList(
        "POST /api/v1/imports/accounts/preview",
        next.list,
        toQuery(kind, next),
      );
      setChoices(next);
      return preview;
    },
    { refetch: false },
  );
  return (
    <Stack>
      {!choices && <Text>{say("import.accounts.hint")}</Text>}
      <AtMainBox act="approval" />
      {!choices && <ListUpload bring={(list) => mutate({ list })} />}
      <ProblemNotice error={error} />
      {choices && data && (
        <>
          <ListColumns
            columns={data.columns}
            fields={fields}
            labelOf={(field) => say(`import.account.${field}`)}
            choose={(mapping) => mutate({ ...choices, fields: mapping })}
          />
          <SelectField
            label={say("import.accounts.span")}
            value={choices.span ?? "never"}
            data={[
              { value: "never", label: say("budget.refill.never") },
              ...optionsOf("budget.each", quotaSpans),
            ]}
            change={(value) => mutate({ ...choices, span: quotaSpans.find((each) => each === value) })}
          />
          <CreditSums answer={data} texts="import.accounts.credit" />
          <ImportSummary preview={data} asked={choices} kind={kind} close={close} />
        </>
      )}
    </Stack>
  );
}

function ImportSummary({
  preview,
  asked,
  kind,
  close,
}: ImportProps & { readonly preview: AccountsPreview; readonly asked: ListChoices }) {
  const { say } = useWords();
  const bringIn = useImport(asked, kind, close);
  const { added, changed, members, unlimited, refused, consequences } = preview;
  const hasNoChanges = added + changed + members === 0;
  return (
    <>
      <Consequences
        view={consequences}
        stays={unlimited > 0 ? say("import.accounts.unlimited", { n: unlimited }) : undefined}
      />
      <UnusedInput unused={preview.unused} />
      <RefusedRows rows={refused} />
      <ApprovalNotice {...preview} />
      <ActionRow
        action={bringIn}
        variant={consequences.harms.length > 0 ? "default" : "filled"}
        disabled={hasNoChanges}
      >
        {say("import.accounts.go", { n: added + changed + preview.unchanged })}
      </ActionRow>
    </>
  );
}

function useImport(choices: ListChoices, kind: ImportProps["kind"], close: () => void) {
  const { say } = useWords();
  const showToast = useToast();

  return useAction(() => uploadList("POST /api/v1/imports/accounts", choices.list, toQuery(kind, choices)), {
    onSuccess: close,
    toast: ({ id, added, members }) => ({
      sentence: say("import.accounts.done", { added, n: members }),
      undo: async () => {
        const { kept } = await callApi("DELETE /api/v1/imports/{import}", { params: { import: id } });

        if (kept > 0) showToast({ sentence: say("import.accounts.undone", { n: kept }) });
      },
    }),
  });
}
