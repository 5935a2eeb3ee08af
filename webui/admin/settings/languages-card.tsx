// The establishment's card of languages and region.
import { useQuery } from "@tanstack/react-query";
import { useSearchParams } from "wouter";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import { callApi } from "#shared/api.ts";
import { languageNames } from "#shared/languages/language-names.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { placeQuery } from "../diagnosis/queries.ts";
import { EditableFact, FactForm, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import {
  describeRegion,
  LanguageFields,
  type LocaleValues,
  listLanguages,
  RegionFields,
  saveLocale,
  toLocaleValues,
} from "./locale-fields.tsx";

const saveLanguages = (values: LocaleValues): Promise<EstablishmentView> =>
  callApi("PUT /api/v1/establishment", { body: { languages: listLanguages(values) } });

export function LanguagesCard({ saved }: { readonly saved: EstablishmentView }) {
  const words = useWords();
  const { say } = words;
  const { data: place, error } = useQuery(placeQuery);
  const linked = useSearchParams()[0].get("setting");
  if (!place) return <Pending error={error} height={140} />;
  const values = toLocaleValues(place, saved);
  const [firstName, ...otherNames] = listLanguages(values).map((each) => languageNames[each]);
  const others =
    otherNames.length > 0
      ? say("place.languages.where", { languages: otherNames.join(", ") })
      : say("place.languages.none");
  const editLanguages = (close: () => void) => (
    <FactForm initialValues={values} save={saveLanguages} close={close}>
      {(form) => <LanguageFields form={form} />}
    </FactForm>
  );
  const editRegion = (close: () => void) => (
    <FactForm initialValues={values} save={(typed) => saveLocale(place, saved, typed)} close={close}>
      {(form) => <RegionFields form={form} place={place} />}
    </FactForm>
  );
  return (
    <Section title={say("first-run.locale")} id="locale">
      <Facts>
        <EditableFact
          name={say("place.languages.first")}
          value={firstName}
          startsOpen={linked === "language"}
          edit={editLanguages}
        />
        <EditableFact name={say("place.languages.others")} value={others} edit={editLanguages} />
        <EditableFact
          name={say("place.region")}
          value={describeRegion(words, values)}
          edit={editRegion}
          startsOpen={linked === "currency" || linked === "timeZone"}
        />
      </Facts>
    </Section>
  );
}
