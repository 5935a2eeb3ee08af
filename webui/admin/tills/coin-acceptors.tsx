// Coin acceptors at terminals: what each holds by the ledger, money without an owner, and the count when one is emptied.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { TillView } from "../../../daemon/features/tills/routes.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import { Section } from "../parts/section.tsx";

export function CoinAcceptors({ tills }: { readonly tills: readonly TillView[] }) {
  const { say, money, moment } = useWords();
  const [chosen, choose] = useState<string>();
  const counted = tills.find(({ name }) => name === chosen);
  if (tills.length === 0) return undefined;
  return (
    <Section title={say("coins.acceptors")}>
      {tills.map((till) => (
        <Stack key={till.name} gap={4}>
          <Group justify="space-between">
            <Text size="sm">
              {[till.title, till.box, say("till.holds", { amount: money(till.held.cash) })].join(" · ")}
            </Text>
            <Button size="xs" variant="default" disabled={!till.here} onClick={() => choose(till.name)}>
              {say("coins.count")}
            </Button>
          </Group>
          {!till.here && (
            <Text size="xs" c="dimmed">
              {say("coins.elsewhere", { box: till.box })}
            </Text>
          )}
          {till.unclaimed.map(({ at, amount, coins }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two may be of one moment
            <Text key={i} size="sm" c="dimmed">
              {[
                moment(at),
                coins === undefined
                  ? say(amount === undefined ? "coins.unclaimed.some" : "coins.unclaimed.cashless")
                  : say("coins.unclaimed", { n: coins }),
                ...(amount === undefined ? [] : [money(amount)]),
              ].join(" · ")}
            </Text>
          ))}
        </Stack>
      ))}
      <Aside title={say("coins.count")} opened={counted !== undefined} close={() => choose(undefined)}>
        {counted && <CountForm key={counted.name} till={counted} close={() => choose(undefined)} />}
      </Aside>
    </Section>
  );
}

/** Hides the expected sum until the money is counted. */
function CountForm({ till, close }: { readonly till: TillView; readonly close: () => void }) {
  const { say, money } = useWords();
  const [cash, setCash] = useState<number>();
  const [left, setLeft] = useState<number | undefined>(0);
  const [sure, setSure] = useState(false);
  const { mutate, error, isPending } = useMoneyAct(
    (body: { cash: number; left: number }, key) =>
      ask("POST /api/v1/tills/{till}/count", { params: { till: till.name }, body, key }),
    close,
  );
  const difference = (cash ?? 0) - till.held.cash;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (cash === undefined) return;
        if (difference !== 0 && !sure) setSure(true);
        else mutate({ cash, left: left ?? 0 });
      }}
    >
      <Stack>
        <MoneyInput
          label={say("coins.counted")}
          description={say("till.count.hint")}
          onAmount={(amount) => {
            setCash(amount);
            setSure(false);
          }}
          data-autofocus
        />
        <MoneyInput
          label={say("coins.left")}
          description={say("coins.left.hint")}
          first={0}
          onAmount={setLeft}
        />
        {sure && (
          <Alert color="yellow" role="alert">
            {say(difference > 0 ? "till.too-much" : "till.missing", { amount: money(Math.abs(difference)) })}
          </Alert>
        )}
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending} disabled={cash === undefined}>
            {say(sure ? "till.count.sure" : "coins.count.act")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
