// The review and the import of a list of people, for the console's drawer and for the setup wizard.
import { Group, Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";
import type { ImportPreview } from "../../../daemon/features/lists/routes/imports.ts";
import type { Answer } from "../../shared/api.ts";
import { useFields } from "../../shared/fields.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { uploadList } from "../parts/list-upload.tsx";
import { useListPreview } from "./chosen-list.tsx";
import { ListReading, ModelListLink, type ReadingQuery } from "./list-reading.tsx";
import { type CreditChoice, ListedCreditInput, toCreditQuery } from "./listed-credit.tsx";
import { ListedPeople } from "./listed-people.tsx";

const products = ["gespage", "papercut", "list"] as const;
type Product = (typeof products)[number];

export type ImportResult = Answer<"POST /api/v1/imports">;

/**
 * Previews a list with the operator's choices. The returned `run` imports the list as it was last previewed,
 * and puts its people into `group` unless that is empty.
 */
export function useListImport(list: Blob, group: string) {
  const form = useFields<{ reading: ReadingQuery; from: Product; credit: CreditChoice }>({
    reading: {},
    from: "list",
    credit: {},
  });
  const { reading, from, credit } = form.values;
  const choices = { ...reading, from, creditAs: credit.creditAs, group: group.trim() || undefined };
  const { previewed, isCurrent, error } = useListPreview(list, choices);
  const preview = previewed?.preview;
  return {
    form,
    preview,
    error,
    isReady: isCurrent && (preview?.credit === undefined || credit.creditAs !== undefined),
    run: () =>
      uploadList("POST /api/v1/imports", list, {
        ...previewed?.query,
        ...toCreditQuery(credit),
      }),
  };
}

export type ListImporting = ReturnType<typeof useListImport>;

/** Shows the columns, the credit and the people of a list. `children` are rendered below the columns. */
export function ListReview({
  importing,
  children,
}: {
  readonly importing: ListImporting;
  readonly children?: ReactNode;
}) {
  const { form, preview, error } = importing;
  const { reading, from, credit } = form.values;
  const shown = preview && {
    preview,
    query: reading,
    change: (query: ReadingQuery) => form.setValues({ reading: query }),
  };
  return (
    <>
      <ProblemNotice error={error} />
      {shown && <ListReading {...shown} />}
      {(error !== null || preview?.needsColumns) && <ModelListLink />}
      {shown && !preview.needsColumns && (
        <>
          {children}
          {(preview.credit ?? credit.creditAs) && (
            <ListedCreditInput choice={credit} change={form.set("credit")} />
          )}
          {preview.credit && <CreditTotals credit={preview.credit} from={from} choose={form.set("from")} />}
          <ListedPeople {...shown} />
        </>
      )}
    </>
  );
}

/**
 * Asks which product the imported list of users comes from. For comparison, it also shows the total credit in
 * the imported list, and the total credit of all users before and after the import.
 */
function CreditTotals(props: {
  readonly credit: NonNullable<ImportPreview["credit"]>;
  readonly from: Product;
  readonly choose: (from: Product) => void;
}) {
  const { credit, from, choose } = props;
  const { say, money } = useWords();
  return (
    <>
      <SelectField
        label={say("import.from")}
        description={say("import.from.hint")}
        value={from}
        data={products.map((value) => ({ value, label: say(`import.from.${value}`) }))}
        change={choose}
      />
      <Stack gap={4}>
        {(["listed", "before", "after"] as const).map((sum) => (
          <Group key={sum} justify="space-between">
            <Text>{say(`import.credit.${sum}`)}</Text>
            <Text className="figures">{money(credit[sum])}</Text>
          </Group>
        ))}
      </Stack>
    </>
  );
}
