// Setup wizard step for the language, currency and time zone, prefilled from the box and the browser.
import { Select, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import type { LocaleView } from "../../../../daemon/features/system/routes/place.ts";
import { formatTime } from "../../../../daemon/words/format.ts";
import { useAction } from "../../../shared/actions.ts";
import { callApi } from "../../../shared/api.ts";
import { languageNames } from "../../../shared/language-names.ts";
import { PageSpinner, ProblemNotice } from "../../../shared/states.tsx";
import { languages, useWords } from "../../../shared/words.tsx";
import { placeQuery } from "../queries.ts";
import { StepButtons, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";
import { waitForRestart } from "./wait-for-restart.ts";

export function LocaleStep(props: StepProps) {
  const { say } = useWords();
  const { data: place } = useQuery(placeQuery);
  const { step, back } = props;
  return (
    <WizardStep
      title={say("first-run.place")}
      hint={say("first-run.place.hint")}
      step={step}
      {...(back ? { back } : {})}
    >
      {place ? <LocaleForm place={place} {...props} /> : <PageSpinner />}
    </WizardStep>
  );
}

function LocaleForm({ place, run, next }: StepProps & { readonly place: LocaleView }) {
  const { say, language: uiLanguage } = useWords();
  // On the first visit to this wizard step, suggest the browser's language and time zone. They are a better
  // guess than the box's factory defaults.
  const isFirst = run.step === "place";
  const [language, setLanguage] = useState(isFirst ? uiLanguage : place.language);
  const [currency, setCurrency] = useState(place.currency);
  const [zone, setZone] = useState(
    isFirst ? (Intl.DateTimeFormat().resolvedOptions().timeZone ?? place.zone) : place.zone,
  );
  const currencies = useCurrencies(uiLanguage);
  const zones = useMemo(() => [...new Set([zone, ...Intl.supportedValuesOf("timeZone")])], [zone]);
  const { mutate, error, isPending } = useAction(
    async () => {
      const { restarts } = await callApi("PUT /api/v1/place", { body: { language, currency, zone } });
      if (restarts) await waitForRestart();
    },
    () => next(),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <Select
          label={say("first-run.language")}
          value={language}
          onChange={(value) => setLanguage(languages.find((each) => each === value) ?? language)}
          data={languages.map((value) => ({ value, label: languageNames[value] }))}
          allowDeselect={false}
        />
        <Select
          label={say("first-run.currency")}
          description={
            place.currencyFixed
              ? say("first-run.currency.fixed", { currency: place.currency })
              : say("first-run.currency.free")
          }
          value={currency}
          onChange={(value) => setCurrency(value ?? currency)}
          data={currencies}
          disabled={place.currencyFixed}
          searchable
          allowDeselect={false}
        />
        <Select
          label={say("first-run.zone")}
          description={say("first-run.zone.hint", { time: formatTime(uiLanguage, Date.now(), zone) })}
          value={zone}
          onChange={(value) => setZone(value ?? zone)}
          data={zones}
          searchable
          allowDeselect={false}
        />
        <ProblemNotice error={error} />
        {isPending && <Text role="status">{say("first-run.waits")}</Text>}
        <StepButtons
          act={say("first-run.next")}
          loading={isPending}
          skip={{ word: say("first-run.skip"), go: () => next() }}
        />
      </Stack>
    </form>
  );
}

/** Lists the ISO 4217 currencies with their names, the euro first. */
function useCurrencies(language: string): { value: string; label: string }[] {
  return useMemo(() => {
    const names = new Intl.DisplayNames([language], { type: "currency" });
    const others = Intl.supportedValuesOf("currency").filter((code) => code !== "EUR");
    return ["EUR", ...others].map((value) => ({ value, label: `${value} · ${names.of(value) ?? value}` }));
  }, [language]);
}
