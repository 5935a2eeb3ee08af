// Setup wizard step for the price of a black page and a colour page.
import { SimpleGrid, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PriceView } from "../../../../daemon/features/printers/routes/prices.ts";
import { useAction } from "../../../shared/actions.ts";
import { callApi } from "../../../shared/api.ts";
import { MoneyInput } from "../../../shared/money-input.tsx";
import { PageSpinner, ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { pricesQuery } from "../../printers/queries.ts";
import { StepButtons, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

/** Name of the price profile used by every printer that has no other. */
const defaultProfile = "default";
/** Typical school prices, in ten-thousandths of the currency unit. */
const defaultMonoPrice = 500;
const defaultColorPrice = 2000;

export function PricesStep(props: StepProps) {
  const { say } = useWords();
  const { data: prices } = useQuery(pricesQuery);
  const { step, back } = props;
  return (
    <WizardStep
      title={say("first-run.prices")}
      hint={say("first-run.prices.hint")}
      step={step}
      {...(back ? { back } : {})}
    >
      {prices ? (
        <PricesForm price={prices.find(({ name }) => name === defaultProfile)} {...props} />
      ) : (
        <PageSpinner />
      )}
    </WizardStep>
  );
}

function PricesForm({ price, next }: StepProps & { readonly price: PriceView | undefined }) {
  const { say } = useWords();
  const [mono, setMono] = useState<number | undefined>(price?.mono ?? defaultMonoPrice);
  const [color, setColor] = useState<number | undefined>(price?.color ?? defaultColorPrice);
  const isReady = mono !== undefined && color !== undefined && mono >= 0 && color >= 0;
  const { mutate, error, isPending } = useAction(
    () =>
      callApi("PUT /api/v1/prices/{price}", {
        params: { price: defaultProfile },
        body: isReady ? { mono, color } : {},
      }),
    () => next(),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady) mutate();
      }}
    >
      <Stack>
        <SimpleGrid cols={{ base: 1, xs: 2 }}>
          <MoneyInput
            label={say("admin.price.mono")}
            first={price?.mono ?? defaultMonoPrice}
            onAmount={setMono}
            size="md"
          />
          <MoneyInput
            label={say("admin.price.color")}
            first={price?.color ?? defaultColorPrice}
            onAmount={setColor}
            size="md"
          />
        </SimpleGrid>
        <Text size="sm" c="dimmed">
          {say("first-run.prices.free")}
        </Text>
        <ProblemNotice error={error} />
        <StepButtons
          act={say("first-run.next")}
          loading={isPending}
          disabled={!isReady}
          skip={{ word: say("first-run.skip"), go: () => next() }}
        />
      </Stack>
    </form>
  );
}
