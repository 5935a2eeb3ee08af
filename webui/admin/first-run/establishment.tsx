// Setup wizard step for the establishment's kind, name, logo, languages and region. It also lets the
// administrator set up the network, join a cluster or restore a backup.
import { Anchor, Button, Stack, Text } from "@mantine/core";
import { IconWorld } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import type { LocaleView } from "#features/settings/routes/place.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { languageNames } from "#shared/languages/language-names.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { presetCalendar } from "#words/calendar.ts";
import { allLanguages } from "#words/index.ts";
import { isWalkIn, type PlaceKind, placePresets } from "#words/place-kinds.ts";
import { placeQuery } from "../diagnosis/queries.ts";
import { NetworkPanel } from "../network/network-panel.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { restoreUrl } from "../parts/urls.ts";
import { findBrowserRegion } from "../settings/browser-region.ts";
import { EstablishmentForm } from "../settings/establishment-form.tsx";
import { KindChoice, KindDifferences } from "../settings/kind-choice.tsx";
import {
  describeRegion,
  LanguageFields,
  type LocaleValues,
  listLanguages,
  presetRegion,
  RegionFields,
  saveLocale,
  toLocaleValues,
} from "../settings/locale-fields.tsx";
import { WordButton } from "../who-may-what/word-choice.tsx";
import { addFirstTill } from "./payment.tsx";
import { type Habits, PlacePresets, PlacePreview, PresetLine } from "./place-presets.tsx";
import classes from "./step.module.css";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

const formId = "establishment";

export function EstablishmentStep(props: StepProps) {
  const { data: place, error } = useQuery(placeQuery);
  const { data: saved } = useQuery(establishmentQuery);
  const { data: unused, error: servicesError } = useApi("GET /api/v1/unused-services");
  if (place && saved && unused)
    return (
      <LoadedStep place={place} saved={saved} hasVisitors={!unused.names.includes("guests")} {...props} />
    );
  return <Pending error={error ?? servicesError} height={320} />;
}

interface LoadedProps extends StepProps {
  readonly place: LocaleView;
  readonly saved: EstablishmentView;
  readonly hasVisitors: boolean;
}

async function saveHabits(
  kind: PlaceKind,
  { vocabulary, yearStarts, hasVisitors }: Habits,
  locale: LocaleValues,
): Promise<void> {
  await callApi("PUT /api/v1/establishment", {
    body: {
      kind,
      presets: false,
      vocabulary,
      ...presetCalendar(kind, yearStarts),
      languages: listLanguages(locale),
    },
  });
  const { names } = await callApi("GET /api/v1/unused-services");
  if (names.includes("guests") === hasVisitors)
    await callApi("PATCH /api/v1/settings", { body: { values: { "visits.open": String(hasVisitors) } } });
}

function LoadedStep({ place, saved, hasVisitors, run, choice, choose, next }: LoadedProps) {
  const { say, language } = useWords();
  const { kind } = choice;
  // At a site that is in use, a kind changes only words and tabs.
  const takesPresets = run.open && !place.currencyFixed;
  const locale = useFields<LocaleValues>({
    ...toLocaleValues(place, saved),
    // On a new box the browser's language, region and time zone are a better guess than the factory defaults.
    ...(takesPresets &&
      run.step === "place" && {
        language: saved.languages?.[0] ?? language,
        zone: Intl.DateTimeFormat().resolvedOptions().timeZone ?? place.zone,
        ...(saved.region === undefined && presetRegion(findBrowserRegion() ?? "", place)),
      }),
  });
  const habits = useFields<Habits>(
    kind === saved.kind
      ? { vocabulary: saved.vocabulary, yearStarts: saved.yearStarts, hasVisitors }
      : presetHabits(kind),
  );
  const changeKind = (chosen: PlaceKind): void => {
    choose({ kind: chosen, payers: placePresets[chosen].payers });
    habits.setValues(presetHabits(chosen));
    // A place without a public needs no language but its own.
    if (!saved.languages)
      locale.setFieldValue("offered", placePresets[chosen].audience === "none" ? [] : allLanguages);
  };
  // The language, currency and time zone are saved even if the step is skipped, because prices, quotas and
  // budgets depend on them.
  const { mutate, error, isPending } = useAction(async (isSkipped: boolean) => {
    if (!isSkipped && takesPresets) await saveHabits(kind, habits.values, locale.values);
    else if (!isSkipped && kind !== saved.kind)
      await callApi("PUT /api/v1/establishment", { body: { kind, presets: false } });
    await saveLocale(place, saved, locale.values);
    if (!isSkipped && takesPresets && kind === "library") await addFirstTill(say("first-run.payment.till"));
  }, next);
  return (
    <WizardStep
      title={say("first-run.place")}
      hint={say("first-run.place.hint")}
      skip={isPending ? undefined : () => mutate(true)}
      links={<SpecialCases />}
      actions={
        <>
          {isPending && <Text role="status">{say("first-run.waits")}</Text>}
          <Button type="submit" form={formId} loading={isPending}>
            {say("first-run.next")}
          </Button>
        </>
      }
    >
      <Stack gap="lg">
        <KindChoice value={kind} change={changeKind} />
        <div className={classes.columns}>
          <Stack>
            <EstablishmentForm id={formId} briefFor={kind} onSaved={() => mutate(false)} />
            <ProblemNotice error={error} />
            {takesPresets ? (
              <PlacePresets choice={choice} choose={choose} habits={habits}>
                <LocaleLine form={locale} place={place} />
              </PlacePresets>
            ) : (
              <KindDifferences saved={saved} kind={kind} />
            )}
          </Stack>
          <PlacePreview kind={kind} vocabulary={habits.values.vocabulary} />
        </div>
      </Stack>
    </WizardStep>
  );
}

const presetHabits = (kind: PlaceKind): Habits => ({
  vocabulary: kind,
  yearStarts: placePresets[kind].calendar.yearStarts,
  hasVisitors: isWalkIn(kind),
});

function LocaleLine({ form, place }: { readonly form: Fields<LocaleValues>; readonly place: LocaleView }) {
  const words = useWords();
  const { say } = words;
  const [isOpen, setOpen] = useState(false);
  const offered = listLanguages(form.values)
    .map((each) => languageNames[each])
    .join(", ");
  return (
    <PresetLine Icon={IconWorld} title={say("place.region")}>
      <WordButton
        onClick={() => setOpen(true)}
      >{`${offered} · ${describeRegion(words, form.values)}`}</WordButton>
      <Aside title={say("first-run.locale")} opened={isOpen} close={() => setOpen(false)}>
        <Stack>
          <LanguageFields form={form} />
          <RegionFields form={form} place={place} />
          <Button w="fit-content" onClick={() => setOpen(false)}>
            {say("place.region.keep")}
          </Button>
        </Stack>
      </Aside>
    </PresetLine>
  );
}

function SpecialCases() {
  const { say } = useWords();
  const [showsNetwork, setShowsNetwork] = useState(false);
  return (
    <>
      <Anchor component="button" type="button" size="sm" ta="left" onClick={() => setShowsNetwork(true)}>
        {say("first-run.network")}
      </Anchor>
      <PageLink href="/admin/boxes?act=join" size="sm">
        {say("first-run.join")}
      </PageLink>
      <PageLink href={restoreUrl} size="sm">
        {say("first-run.restore")}
      </PageLink>
      <Aside
        title={say("first-run.network")}
        opened={showsNetwork}
        close={() => setShowsNetwork(false)}
        size={680}
      >
        <NetworkPanel brief />
      </Aside>
    </>
  );
}
