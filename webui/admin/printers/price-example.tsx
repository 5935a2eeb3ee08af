// The live example beside the form of a price profile.
import { Group, Paper, Stack, Text, Title } from "@mantine/core";
import { useFields } from "../../shared/fields.ts";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { applyFactor } from "./price-factors.ts";
import type { GroupFactor } from "./price-groups.tsx";
import { CountInput } from "../parts/count-input.tsx";

interface Props extends Record<"mono" | "color" | "a3" | "duplex" | "sheet", number | undefined> {
  readonly groups: readonly GroupFactor[];
}

/** Prices a sample document with an adjustable number of pages and colour pages. */
export function PriceExample({ mono = 0, color = 0, a3 = 1000, duplex = 1000, sheet = 0, groups }: Props) {
  const { say, money } = useWords();
  const form = useFields({ pages: 10, colored: 2 });
  const { pages, colored } = form.values;
  const inColor = Math.min(colored, pages);
  const black = (pages - inColor) * mono;
  const colors = inColor * color;
  const paper = pages * sheet;
  // A single page is never two-sided, so the duplex factor does not apply.
  const duplexFactor = pages > 1 ? duplex : 1000;
  const bothSides =
    applyFactor(black, duplexFactor) + applyFactor(colors, duplexFactor) + Math.ceil(pages / 2) * sheet;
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
          <CountInput label={say("admin.price.pages")} {...bindCount("pages")} min={1} max={9999} />
          <CountInput label={say("admin.price.colored")} {...bindCount("colored")} max={pages} />
        </Group>
        <Facts
          facts={[
            [say("admin.price.black-of", { n: pages - inColor }), money(black)],
            [say("admin.price.color-of", { n: inColor }), money(colors)],
            ...(paper === 0 ? [] : [[say("admin.price.paper-of", { n: pages }), money(paper)] as const]),
          ]}
        />
        <Text fz={28} fw={650} className="figures" role="status">
          {money(black + colors + paper)}
        </Text>
        <Text c="dimmed" className="figures">
          {say("admin.price.on-both", { amount: money(bothSides) })}
        </Text>
        <Text c="dimmed" className="figures">
          {say("admin.price.in-a3", {
            amount: money(applyFactor(black, a3) + applyFactor(colors, a3) + paper),
          })}
        </Text>
        {groups.map(({ name, permille = 1000 }) => (
          <Text key={name} c="dimmed" className="figures">
            {say("admin.price.for-group", {
              name,
              amount: money(applyFactor(black + colors + paper, permille)),
            })}
          </Text>
        ))}
      </Stack>
    </Paper>
  );
}
