// Imports prices from a list, such as another product's export, with a preview of the columns and an undo.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { ListColumns, RefusedRows, UnusedInput } from "#admin/parts/lists/list-preview.tsx";
import { ListUpload, uploadList, useGivenList } from "#admin/parts/lists/list-upload.tsx";
import { Consequences } from "#admin/parts/review/consequences.tsx";
import { undoOf } from "#admin/parts/undo.ts";
import type { PriceFieldName, PriceListPreview } from "#features/lists/routes/imports.ts";
import type { ChangeLineView } from "#http/schemas/consequences.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { summarizeLine } from "#words/consequences.ts";
import { defined } from "#words/defined.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { formatSizePrices } from "#words/money/size-prices.ts";

const fields = [
  "name",
  "mono",
  "color",
  "a3",
  "a3Color",
  "monoDuplex",
  "colorDuplex",
  "a3Duplex",
  "a3ColorDuplex",
  "a2",
  "a2Color",
  "a1",
  "a1Color",
  "a0",
  "a0Color",
  "area",
  "areaColor",
  "length",
  "lengthColor",
  "sheet",
  "vat",
] as const satisfies readonly PriceFieldName[];

type Fields = readonly (PriceFieldName | undefined)[];

export function PriceImport({ close, given }: { readonly close: () => void; readonly given?: Blob }) {
  const { say } = useWords();
  const [list, setList] = useState<Blob>();
  const { mutate, data, error } = useAction(
    async ({ file, chosen }: { readonly file: Blob; readonly chosen?: Fields }) => {
      const columns = chosen?.map((each) => each ?? "").join(",");
      const preview = await uploadList("POST /api/v1/prices/preview", file, { columns });
      setList(file);
      return preview;
    },
    { refetch: false },
  );
  useGivenList(given, (file) => mutate({ file }));
  return (
    <Stack>
      {!data && !given && <ListUpload bring={(file) => mutate({ file })} />}
      <ProblemNotice error={error} />
      {data && list && (
        <>
          <ListColumns
            columns={data.columns}
            fields={fields}
            labelOf={(field) => say(`import.price.${field}`)}
            choose={(chosen) => mutate({ file: list, chosen })}
          />
          <UnusedInput unused={data.unused} />
          <ImportSummary preview={data} close={close} />
        </>
      )}
    </Stack>
  );
}

function ImportSummary({
  preview: { prices, refused, consequences },
  close,
}: {
  readonly preview: PriceListPreview;
  readonly close: () => void;
}) {
  const { say, money, language } = useWords();
  const { error, isPending, mutate } = useSetPrices(close);
  const describe = (title: string): { name: string; after?: string } => {
    const price = prices.find(({ name }) => priceTitle(language, name) === title);
    if (!price) return { name: title };
    const { name: _name, mono, color, ...others } = price;
    const amounts = [money(mono), money(color), formatSizePrices({ language, money }, others)];
    return { name: title, after: amounts.filter(Boolean).join(", ") };
  };
  // The line of added records only names them, which would hide a column that was read wrongly.
  const withNewPrices = (line: ChangeLineView): ChangeLineView => {
    if (line.way !== "added") return line;
    const named = line.named.map(({ name }) => describe(name));
    return { ...line, named, summary: summarizeLine(language, named, line.count) };
  };
  return (
    <>
      {prices.length === 0 && <Text role="status">{say("import.prices.none")}</Text>}
      {prices.length > 0 && (
        <Consequences view={{ ...consequences, lines: consequences.lines.map(withNewPrices) }} />
      )}
      <RefusedRows rows={refused} />
      <ProblemNotice error={error} />
      <Group>
        <Button
          variant={consequences.harms.length > 0 ? "default" : "filled"}
          disabled={prices.length === 0}
          loading={isPending}
          onClick={() => mutate(prices)}
        >
          {say("import.prices.go", { n: prices.length })}
        </Button>
      </Group>
    </>
  );
}

type ListedPrice = PriceListPreview["prices"][number];

const setPrice = ({ name, a3, ...prices }: ListedPrice) =>
  callApi("PUT /api/v1/prices/{price}", {
    params: { price: name },
    body: { ...prices, sizes: { ...prices.sizes, ...defined({ a3 }) } },
  });

function useSetPrices(close: () => void) {
  const { say } = useWords();
  return useAction(
    async (prices: readonly ListedPrice[]) => {
      const answers: object[] = [];
      for (const price of prices) answers.push(await setPrice(price));
      return answers;
    },
    {
      onSuccess: close,
      toast: (answers) => ({
        sentence: say("import.prices.done", { n: answers.length }),
        undo: undoOf(...answers),
      }),
    },
  );
}
