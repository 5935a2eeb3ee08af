// Console page on which a place describes itself. It arranges the cards of each subject.
import { Divider, Group, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconPencil } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import { useApiAction } from "#shared/actions.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Mark } from "#shared/layout/establishment-mark.tsx";
import { Hint, PendingPage, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { type PlaceKind, placeKinds } from "#words/place-kinds.ts";
import { Aside, AsideButton } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { SettingGroup } from "../parts/settings/setting-group.tsx";
import { unitListUrl, unitsQuery, unitTitle, unitUrl } from "../parts/unit-kinds.ts";
import { Sentence } from "../who-may-what/cards/sentence.tsx";
import { WordButton, WordChoice } from "../who-may-what/word-choice.tsx";
import { CalendarCard } from "./calendar-card.tsx";
import { ChargingCard } from "./charging-card.tsx";
import { EstablishmentForm } from "./establishment-form.tsx";
import { HoursCard } from "./hours-card.tsx";
import { KindChoice, KindDifferences } from "./kind-choice.tsx";
import { LanguagesCard } from "./languages-card.tsx";
import { NetworksCard } from "./networks-card.tsx";
import { PublicAddressCard } from "./public-address-card.tsx";

export function EstablishmentPage() {
  const { data: saved, error } = useQuery({ ...establishmentQuery, refetchOnMount: "always" });
  if (!saved) return <PendingPage error={error} />;
  return (
    <>
      <PageHead />
      <Identity saved={saved} />
      <Divider my="md" />
      <SimpleGrid cols={{ base: 1, lg: 2 }} spacing={48} verticalSpacing="md">
        <Stack>
          <HoursCard saved={saved} />
          <CalendarCard saved={saved} />
          <SitesCard />
          <ChargingCard />
        </Stack>
        <Stack>
          <PublicAddressCard />
          <NetworksCard />
          <LanguagesCard saved={saved} />
          <SettingGroup group="general" />
        </Stack>
      </SimpleGrid>
    </>
  );
}

function Identity({ saved }: { readonly saved: EstablishmentView }) {
  const { say } = useWords();
  const [isChoosing, setChoosing] = useState(false);
  const saveWords = useApiAction("PUT /api/v1/establishment", (vocabulary: PlaceKind) => ({
    body: { vocabulary },
  }));
  const kind = <WordButton onClick={() => setChoosing(true)}>{say(`place.kind.${saved.kind}`)}</WordButton>;
  const people = (
    <WordChoice
      value={saved.vocabulary}
      among={placeKinds}
      name={(each) => say(`place.people.${each}`)}
      change={saveWords.mutate}
    />
  );
  return (
    <Group justify="space-between" fz="lg">
      <Mark establishment={saved} size={48} />
      <Group>
        <Text lh="26px">
          <Sentence text="place.summary" words={{ kind, people }} />
        </Text>
        <AsideButton label={say("establishment.edit")} leftSection={<IconPencil aria-hidden />}>
          <Hint mb="sm">{say("establishment.hint")}</Hint>
          <EstablishmentForm />
        </AsideButton>
      </Group>
      <ProblemNotice error={saveWords.error} />
      {isChoosing && (
        <Aside title={say("place.kind")} close={() => setChoosing(false)} size={880}>
          <KindForm saved={saved} close={() => setChoosing(false)} />
        </Aside>
      )}
    </Group>
  );
}

function KindForm({ saved, close }: { readonly saved: EstablishmentView; readonly close: () => void }) {
  const { say } = useWords();
  const [kind, setKind] = useState(saved.kind);
  // The form promises that only words and tabs change.
  const save = useApiAction(
    "PUT /api/v1/establishment",
    { body: { kind, presets: false, version: saved.version } },
    close,
  );
  return (
    <Form action={save} isReady={kind !== saved.kind}>
      <KindChoice value={kind} change={setKind} />
      <KindDifferences saved={saved} kind={kind} />
      <FormFoot label={say("place.change.save")} />
    </Form>
  );
}

/** The page of all sites lists the others. */
const maxListedSites = 12;

function SitesCard() {
  const { say } = useWords();
  const { data, error } = useQuery(unitsQuery("site"));
  const sites = data?.units.filter(({ closed }) => !closed);
  const isAlone = sites?.length === 0;
  return (
    <Section
      title={say("admin.page.sites")}
      aside={
        <PageLink href={unitListUrl("site")}>{say(isAlone ? "units.add.site" : "units.back.site")}</PageLink>
      }
    >
      {isAlone && <Hint>{say("place.sites.none")}</Hint>}
      {sites?.slice(0, maxListedSites).map((site) => (
        <Group key={site.name} justify="space-between">
          <PageLink href={unitUrl("site", site.name)}>{unitTitle(site)}</PageLink>
          <Hint>{site.zone}</Hint>
        </Group>
      ))}
      <ProblemNotice error={error} />
    </Section>
  );
}
