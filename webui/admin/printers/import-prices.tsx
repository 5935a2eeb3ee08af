// Imports prices from a list, such as another product's: checked column by column, set with one press, and undone with another.
import { Button, Group, Stack, Table, Text } from "@mantine/core";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type {
  PriceFieldName,
  PriceListPreview,
} from "../../../daemon/features/directories/routes/imports.ts";
import type { PriceView } from "../../../daemon/features/printers/routes/prices.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { pricesAsked } from "./queries.ts";
import { BringList, sendList } from "../parts/bring-list.tsx";
import { ListColumns, RefusedRows } from "../parts/list-preview.tsx";
import { showTimes } from "./times.ts";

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

export function ImportPrices({ close }: { readonly close: () => void }) {
  const { say } = useWords();
  const [list, setList] = useState<Blob>();
  const { mutate, data, error } = useMutation({
    mutationFn: async ({ file, chosen }: { readonly file: Blob; readonly chosen?: Fields }) => {
      const columns = chosen?.map((each) => each ?? "").join(",");
      const preview = await sendList(
        "/api/v1/prices/preview",
        file,
        columns === undefined ? {} : { columns },
      );
      setList(file);
      return preview as PriceListPreview;
    },
  });
  return (
    <Stack>
      {!data && <BringList bring={(file) => mutate({ file })} />}
      <ProblemNotice error={error} />
      {data && list && (
        <>
          <ListColumns
            columns={data.columns}
            fields={fields}
            labelOf={(field) => say(`import.price.${field}`)}
            choose={(chosen) => mutate({ file: list, chosen })}
          />
          <Outlook preview={data} close={close} />
        </>
      )}
    </Stack>
  );
}

function Outlook({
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
                  {a3 === undefined ? "" : `A3 × ${showTimes(language, a3)}`}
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
  ask("PUT /api/v1/prices/{price}", {
    params: { price: name },
    body: { ...prices, sizes: a3 === undefined ? {} : { a3 } },
  });

/** Prices as they were, or none where there was none. */
const priceBack = (name: string, before: PriceView | undefined): Promise<unknown> =>
  before
    ? setPrice({
        name,
        mono: before.mono,
        color: before.color,
        a3: before.sizes.a3 ?? 1000,
        sheet: before.sheet,
        vat: before.vat,
      })
    : ask("DELETE /api/v1/prices/{price}", { params: { price: name } });

function useSetPrices(close: () => void) {
  const { say } = useWords();
  const undo = useUndo();
  const { data: known = [] } = useQuery(pricesAsked);
  return useAct(
    async (prices: readonly ListedPrice[]) => {
      for (const price of prices) await setPrice(price);
      return prices;
    },
    (prices) => {
      undo({
        sentence: say("import.prices.done", { n: prices.length }),
        undo: () =>
          Promise.all(
            prices.map(({ name }) =>
              priceBack(
                name,
                known.find((price) => price.name === name),
              ),
            ),
          ),
      });
      close();
    },
  );
}
