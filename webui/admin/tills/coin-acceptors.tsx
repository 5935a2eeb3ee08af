// Lists the terminals' coin acceptors. For each, it shows how much money the acceptor contains according to
// the ledger, and any inserted money that nobody claimed. Staff who empty an acceptor enter the counted coins
// in a form here.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { TillView } from "../../../daemon/features/tills/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot } from "../../shared/form.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { Hint } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/drawer.tsx";
import { Section } from "../parts/section.tsx";

export function CoinAcceptors({ tills }: { readonly tills: readonly TillView[] }) {
  const { say, money, moment } = useWords();
  const [selectedName, setSelectedName] = useState<string>();
  const selectedTill = tills.find(({ name }) => name === selectedName);
  if (tills.length === 0) return undefined;
  return (
    <Section title={say("coins.acceptors")}>
      {tills.map((till) => (
        <Stack key={till.name} gap={4}>
          <Group justify="space-between">
            <Text size="sm">
              {[till.title, till.box, say("till.holds", { amount: money(till.held.cash) })].join(" · ")}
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
          {!till.here && (
            <Text size="xs" c="dimmed">
              {say("coins.elsewhere", { box: till.box })}
            </Text>
          )}
          {till.unclaimed.map(({ at, amount, coins }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two may be of one moment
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
      <Aside title={say("coins.count")} close={() => setSelectedName(undefined)}>
        {selectedTill && (
          <CountForm key={selectedTill.name} till={selectedTill} close={() => setSelectedName(undefined)} />
        )}
      </Aside>
    </Section>
  );
}

/** Form for the amount counted in a coin acceptor. It hides the expected sum until the money is counted. */
function CountForm({ till, close }: { readonly till: TillView; readonly close: () => void }) {
  const { say, money } = useWords();
  const form = useFields({ cash: undefined as number | undefined, left: 0 as number | undefined });
  const { cash, left } = form.values;
  const [isConfirming, setConfirming] = useState(false);
  const count = useApiAction(
    "POST /api/v1/tills/{till}/count",
    (body: { cash: number; left: number }) => ({ params: { till: till.name }, body }),
    close,
  );
  const difference = (cash ?? 0) - till.held.cash;
  return (
    <Form
      action={count}
      isReady={cash !== undefined}
      onSubmit={() => {
        if (cash === undefined) return;
        if (difference !== 0 && !isConfirming) setConfirming(true);
        else count.mutate({ cash, left: left ?? 0 });
      }}
    >
      <MoneyInput
        label={say("coins.counted")}
        description={say("till.count.hint")}
        onAmount={(amount) => {
          form.setValues({ cash: amount });
          setConfirming(false);
        }}
        data-autofocus
      />
      <MoneyInput
        label={say("coins.left")}
        description={say("coins.left.hint")}
        first={0}
        onAmount={form.set("left")}
      />
      {isConfirming && (
        <Alert color="yellow" role="alert">
          {say(difference > 0 ? "till.too-much" : "till.missing", { amount: money(Math.abs(difference)) })}
        </Alert>
      )}
      <FormFoot label={say(isConfirming ? "till.count.sure" : "coins.count.act")} />
    </Form>
  );
}
