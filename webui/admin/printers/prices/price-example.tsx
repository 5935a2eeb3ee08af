// The live example beside the form of a price profile.
import { Group, Paper, Stack, Text, Title } from "@mantine/core";
import { Facts } from "#admin/parts/facts.tsx";
import { CountInput } from "#admin/parts/inputs/count-input.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { type PlainPrices, quoteSample } from "#words/money/price-samples.ts";
import type { GroupFactor } from "./price-groups.tsx";

const maxPages = 9_999;

interface Props {
  readonly prices: PlainPrices;
  readonly groups: readonly GroupFactor[];
}

/** Prices a sample document with an adjustable number of pages and colour pages. */
export function PriceExample({ prices, groups }: Props) {
  const { say, money } = useWords();
  const form = useFields({ pages: 10, colored: 2 });
  const pages = Math.min(form.values.pages, maxPages);
  const color = Math.min(form.values.colored, pages);
  const sample = { mono: pages - color, color };
  const { lines, total } = quoteSample(prices, sample);
  const priceOfSides = (isColor: boolean): string =>
    money(lines.find((line) => line.impressions > 0 && line.color === isColor)?.amount ?? 0);
  const paper = lines.find(({ sheets }) => sheets)?.amount;
  const bindCount = (field: "pages" | "colored") => ({
    value: form.values[field],
    change: (typed = form.values[field]) => form.set(field)(typed),
  });
  return (
    <Paper withBorder p="md" bg="transparent" component="section" aria-label={say("admin.price.example")}>
      <Stack gap="sm">
        <Title order={3} size="h4">
          {say("admin.price.example")}
        </Title>
        <Group grow preventGrowOverflow={false} align="flex-end">
          <CountInput label={say("admin.price.pages")} {...bindCount("pages")} min={1} max={maxPages} />
          <CountInput label={say("admin.price.colored")} {...bindCount("colored")} max={pages} />
        </Group>
        <Facts
          facts={[
            [say("admin.price.black-of", { n: sample.mono }), priceOfSides(false)],
            [say("admin.price.color-of", { n: color }), priceOfSides(true)],
            ...(paper === undefined
              ? []
              : [[say("admin.price.paper-of", { n: pages }), money(paper)] as const]),
          ]}
        />
        <Text fz={28} fw={650} className="figures" role="status">
          {money(total)}
        </Text>
        <Text c="dimmed" className="figures">
          {say("admin.price.on-both", {
            amount: money(quoteSample(prices, { ...sample, isDuplex: true }).total),
          })}
        </Text>
        <Text c="dimmed" className="figures">
          {say("admin.price.in-a3", {
            amount: money(quoteSample(prices, { ...sample, size: "a3" }).total),
          })}
        </Text>
        {groups.map(({ name, permille = 1000 }) => (
          <Text key={name} c="dimmed" className="figures">
            {say("admin.price.for-group", {
              name,
              amount: money(
                quoteSample({ ...prices, groups: { [name]: permille } }, { ...sample, group: name }).total,
              ),
            })}
          </Text>
        ))}
      </Stack>
    </Paper>
  );
}
