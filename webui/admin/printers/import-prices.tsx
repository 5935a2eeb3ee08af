// Imports prices from a list, such as another product's export, with a preview of the columns and an undo.
import { Button, Group, Stack, Table, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PriceFieldName, PriceListPreview } from "../../../daemon/features/lists/routes/imports.ts";
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { ListColumns, RefusedRows, UnusedInput } from "../parts/list-preview.tsx";
import { ListUpload, uploadList } from "../parts/list-upload.tsx";
import { formatFactor } from "./price-factors.ts";
import { pricesQuery } from "./queries.ts";

const fields = [
  "name",
  "mono",
  "color",
  "a3",
  "a3Color",
  "sheet",
  "vat",
] as const satisfies readonly PriceFieldName[];

type Fields = readonly (PriceFieldName | undefined)[];

export function PriceImport({ close }: { readonly close: () => void }) {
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
  return (
    <Stack>
      {!data && <ListUpload bring={(file) => mutate({ file })} />}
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
  preview: { prices, refused },
  close,
}: {
  readonly preview: PriceListPreview;
  readonly close: () => void;
}) {
  const { say, money, language } = useWords();
  const { error, isPending, mutate } = useSetPrices(close);
  return (
    <>
      {prices.length === 0 && <Text role="status">{say("import.prices.none")}</Text>}
      {prices.length > 0 && (
        <Table>
          <Table.Tbody>
            {prices.map(({ name, mono, color, a3 }) => (
              <Table.Tr key={name}>
                <Table.Td fw={550}>{name}</Table.Td>
                <Table.Td className="figures">{money(mono)}</Table.Td>
                <Table.Td className="figures">{money(color)}</Table.Td>
                <Table.Td className="figures">
                  {a3 === undefined ? "" : `A3 × ${formatFactor(language, a3)}`}
                </Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      )}
      <RefusedRows rows={refused} />
      <ProblemNotice error={error} />
      <Group>
        <Button disabled={prices.length === 0} loading={isPending} onClick={() => mutate(prices)}>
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
    body: { ...prices, sizes: a3 === undefined ? {} : { a3 } },
  });

/** Undoes the import of one price profile: restores its previous prices, or deletes it if it was new. */
const restorePrice = (name: string, previous: PriceView | undefined): Promise<unknown> =>
  previous
    ? setPrice({
        name,
        mono: previous.mono,
        color: previous.color,
        a3: previous.sizes.a3 ?? 1000,
        sheet: previous.sheet,
        vat: previous.vat,
      })
    : callApi("DELETE /api/v1/prices/{price}", { params: { price: name } });

function useSetPrices(close: () => void) {
  const { say } = useWords();
  const { data: existingPrices = [] } = useQuery(pricesQuery);
  return useAction(
    async (prices: readonly ListedPrice[]) => {
      for (const price of prices) await setPrice(price);
      return prices;
    },
    {
      onSuccess: close,
      toast: (prices) => ({
        sentence: say("import.prices.done", { n: prices.length }),
        undo: () =>
          Promise.all(
            prices.map(({ name }) =>
              restorePrice(
                name,
                existingPrices.find((price) => price.name === name),
              ),
            ),
          ),
      }),
    },
  );
}
