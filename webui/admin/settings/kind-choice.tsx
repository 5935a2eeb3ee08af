// The five kinds of place as cards to choose from, and what another kind would change.
import { Radio } from "@mantine/core";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { describeKindChange, type PlaceKind, placeKinds } from "#words/place-kinds.ts";
import { Section } from "../parts/frame/section.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";
import classes from "./kind-choice.module.css";

export function KindChoice({ value, change }: Bound<PlaceKind>) {
  const { say } = useWords();
  return (
    <Radio.Group aria-label={say("place.kind")} value={value} onChange={change}>
      <div className={classes.kinds}>
        {placeKinds.map((kind) => (
          <Radio.Card key={kind} value={kind} className={classes.kind}>
            <Radio.Indicator size="xs" pos="absolute" top={12} left={12} />
            <span className={classes.drawing} data-kind={kind} />
            <b>{say(`place.kind.${kind}`)}</b>
            {say(`place.kind.${kind}.hint`)}
          </Radio.Card>
        ))}
      </div>
    </Radio.Group>
  );
}

export function KindDifferences({
  saved,
  kind,
}: {
  readonly saved: EstablishmentView;
  readonly kind: PlaceKind;
}) {
  const { say, language } = useWords();
  if (kind === saved.kind) return null;
  return (
    <Section isBare title={say("place.change")}>
      <SentenceList spacing="xs" items={describeKindChange(language, saved, kind)} />
    </Section>
  );
}
