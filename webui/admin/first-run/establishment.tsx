// Setup wizard step for the establishment's name, logo, language, currency and time zone. It also lets the
// administrator set up the network, join a cluster or restore a backup.
import { Anchor, Button, Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link } from "wouter";
import type { LocaleView } from "../../../daemon/features/settings/routes/place.ts";
import { formatTime } from "../../../daemon/words/format.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { useFields } from "../../shared/fields.ts";
import { languageNames } from "../../shared/language-names.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { languages, useWords } from "../../shared/words.tsx";
import { placeQuery } from "../diagnosis/queries.ts";
import { NetworkPanel } from "../network/network-panel.tsx";
import { Aside } from "../parts/drawer.tsx";
import { EstablishmentForm } from "../settings/establishment-form.tsx";
import classes from "./step.module.css";
import { WizardStep } from "./step.tsx";
import { Section } from "../parts/section.tsx";
import type { StepProps } from "./step-props.ts";
import { waitForRestart } from "./wait-for-restart.ts";

const formId = "establishment";

export function EstablishmentStep(props: StepProps) {
  const { data: place, error } = useQuery(placeQuery);
  if (place) return <LoadedStep place={place} {...props} />;
  return error ? <ProblemNotice error={error} /> : <Skeleton h={320} />;
}

function LoadedStep({ place, run, next }: StepProps & { readonly place: LocaleView }) {
  const { say, language: uiLanguage } = useWords();
  // On a new box the browser's language and time zone are a better guess than the factory defaults.
  const isNew = run.step === "place";
  const form = useFields({
    language: isNew ? uiLanguage : place.language,
    currency: place.currency,
    zone: isNew ? (Intl.DateTimeFormat().resolvedOptions().timeZone ?? place.zone) : place.zone,
  });
  const { zone } = form.values;
  const currencies = useCurrencies(uiLanguage);
  const zones = useMemo(() => [...new Set([zone, ...Intl.supportedValuesOf("timeZone")])], [zone]);
  // The language, currency and time zone are saved even if the step is skipped, because quotas and budgets
  // keep the time zone that they were created in.
  const { mutate, error, isPending } = useAction(async () => {
    const { language, currency } = form.values;
    if (language === place.language && currency === place.currency && zone === place.zone) return;
    const { restarts } = await callApi("PUT /api/v1/place", { body: form.values });
    if (restarts) await waitForRestart();
  }, next);
  return (
    <WizardStep
      title={say("first-run.place")}
      hint={say("first-run.place.hint")}
      skip={isPending ? undefined : () => mutate()}
      actions={
        <>
          {isPending && <Text role="status">{say("first-run.waits")}</Text>}
          <Button type="submit" form={formId} loading={isPending}>
            {say("first-run.next")}
          </Button>
        </>
      }
    >
      <div className={classes.columns}>
        <EstablishmentForm id={formId} onSaved={() => mutate()} />
        <Stack gap="xl">
          <Section isBare title={say("first-run.locale")}>
            <SelectField
              label={say("first-run.language")}
              data={languages.map((value) => ({ value, label: languageNames[value] }))}
              {...form.bind("language")}
            />
            <SelectField
              label={say("first-run.currency")}
              description={
                place.currencyFixed
                  ? say("first-run.currency.fixed", { currency: place.currency })
                  : say("first-run.currency.free")
              }
              data={currencies}
              disabled={place.currencyFixed}
              searchable
              {...form.bind("currency")}
            />
            <SelectField
              label={say("first-run.zone")}
              description={say("first-run.zone.hint", { time: formatTime(uiLanguage, Date.now(), zone) })}
              data={zones}
              searchable
              {...form.bind("zone")}
            />
            <ProblemNotice error={error} />
          </Section>
          <SpecialCases />
        </Stack>
      </div>
    </WizardStep>
  );
}

function SpecialCases() {
  const { say } = useWords();
  const [showsNetwork, setShowsNetwork] = useState(false);
  return (
    <Section isBare title={say("first-run.other")}>
      <Anchor component="button" type="button" size="sm" ta="left" onClick={() => setShowsNetwork(true)}>
        {say("first-run.network")}
      </Anchor>
      <Anchor component={Link} href="/admin/boxes" size="sm">
        {say("first-run.join")}
      </Anchor>
      <Anchor component={Link} href="/admin/backup" size="sm">
        {say("first-run.restore")}
      </Anchor>
      <Aside
        title={say("first-run.network")}
        opened={showsNetwork}
        close={() => setShowsNetwork(false)}
        size={680}
      >
        <NetworkPanel brief />
      </Aside>
    </Section>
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
