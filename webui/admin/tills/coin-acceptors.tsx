// Lists the terminals' coin acceptors. For each, it shows how much money the acceptor contains according to
// the ledger, and any inserted money that nobody claimed. Staff who empty an acceptor enter the counted coins
// in a form here.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { TillView } from "#features/tills/routes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { CountForm } from "./count.tsx";
import { MoveTill } from "./tills.tsx";

export function CoinAcceptors({ tills }: { readonly tills: readonly TillView[] }) {
  const { say, money, moment } = useWords();
  const [selectedName, setSelectedName] = useState<string>();
  const selectedTill = tills.find(({ name }) => name === selectedName);
  if (tills.length === 0) return undefined;
  return (
    <Section title={say("coins.acceptors")}>
      <SteadyRows>
        {tills.map((till) => (
          <Stack key={till.name} gap={4}>
            <Group justify="space-between">
              <Text size="sm">
                {[till.title, say("till.holds", { amount: money(till.held.cash) })].join(" · ")}
              </Text>
              <Button
                size="xs"
                variant="default"
                disabled={!till.here}
                onClick={() => setSelectedName(till.name)}
              >
                {say("coins.count")}
              </Button>
            </Group>
            {till.boxRemoved && <MoveTill till={till} />}
            {!till.here && !till.boxRemoved && (
              <Text size="xs" c="dimmed">
                {say("coins.elsewhere", { box: till.box })}
              </Text>
            )}
            {till.unclaimed.map(({ at, amount, coins }, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two entries may have the same time
              <Hint key={i}>
                {[
                  moment(at),
                  coins === undefined
                    ? say(amount === undefined ? "coins.unclaimed.some" : "coins.unclaimed.cashless")
                    : say("coins.unclaimed", { n: coins }),
                  ...(amount === undefined ? [] : [money(amount)]),
                ].join(" · ")}
              </Hint>
            ))}
          </Stack>
        ))}
      </SteadyRows>
      <Aside title={say("coins.count")} close={() => setSelectedName(undefined)}>
        {selectedTill && (
          <CountForm key={selectedTill.name} till={selectedTill} close={() => setSelectedName(undefined)} />
        )}
      </Aside>
    </Section>
  );
}
