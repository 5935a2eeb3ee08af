// The establishment's card that says whether it charges, and what a page costs it if it does not.

import { callApi } from "#shared/api.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { EditableFact, FactForm, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { RadioField } from "../parts/inputs/radio-field.tsx";
import { usePrices } from "../printers/queries.ts";

const answers = ["nothing", "yes"] as const;

export const saveChargesNothing = (chargesNothing: boolean) =>
  callApi("PUT /api/v1/establishment", { body: { chargesNothing } });

export function ChargingCard() {
  const { say, charges } = useWords();
  const holdsMoney = useApi("GET /api/v1/unused-services").data?.holdsMoney;
  const answer = charges ? "yes" : "nothing";
  const edit = (close: () => void) => (
    <FactForm<{ answer: (typeof answers)[number] }>
      initialValues={{ answer }}
      save={(chosen) => saveChargesNothing(chosen.answer === "nothing")}
      close={close}
    >
      {(form) => (
        <>
          <RadioField
            label={say("first-run.prices")}
            values={answers}
            labelOf={(each) => say(`place.charges.${each}`)}
            hintOf={(each) => say(`place.charges.${each}.hint`)}
            {...form.bind("answer")}
          />
          {holdsMoney && charges && form.values.answer === "nothing" && (
            <Hint>{say("place.charges.kept")}</Hint>
          )}
        </>
      )}
    </FactForm>
  );
  return (
    <Section title={say("place.charges")} id="charging">
      <Facts>
        <EditableFact name={say("first-run.prices")} value={say(`place.charges.${answer}`)} edit={edit} />
        {!charges && <PageCost />}
      </Facts>
      {holdsMoney && !charges && <Hint>{say("place.charges.kept")}</Hint>}
    </Section>
  );
}

function PageCost() {
  const { say } = useWords();
  const price = usePrices().find(({ name }) => name === defaultPriceName);
  const edit = (close: () => void) => (
    <FactForm
      initialValues={{ mono: price?.mono ?? 0, color: price?.color ?? 0 }}
      save={(body) => callApi("PUT /api/v1/prices/{price}", { params: { price: defaultPriceName }, body })}
      close={close}
    >
      {(form) => (
        <>
          {(["mono", "color"] as const).map((ink) => (
            <MoneyInput
              key={ink}
              required
              label={say(`admin.price.${ink}`)}
              first={price?.[ink]}
              isPrice
              onAmount={(amount = 0) => form.setFieldValue(ink, amount)}
            />
          ))}
          {price && <PageLink href="/admin/prices">{say("place.cost.more")}</PageLink>}
        </>
      )}
    </FactForm>
  );
  return (
    <EditableFact
      name={say("place.cost")}
      value={say(price ? "place.cost.set" : "place.cost.none")}
      edit={edit}
    />
  );
}
