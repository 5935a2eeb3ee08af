// Shows what a kind of place presets, as sentences whose words can be changed, and a preview of the result.
import {
  IconCalendar,
  IconCoins,
  IconDialpad,
  IconId,
  IconIdBadge2,
  IconMessage,
  IconQrcode,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Fields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { formatCalendarDay } from "#words/calendar.ts";
import { sayAt } from "#words/index.ts";
import { isWalkIn, type PlaceKind, placeKinds, placePresets } from "#words/place-kinds.ts";
import { filterMenu } from "../pages.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Sentence } from "../who-may-what/cards/sentence.tsx";
import { WordChoice } from "../who-may-what/word-choice.tsx";
import classes from "./place-presets.module.css";
import type { StepProps } from "./step-props.ts";

export interface Habits {
  readonly vocabulary: PlaceKind;
  readonly yearStarts: string;
  readonly hasVisitors: boolean;
}

const firstsOfMonths = Array.from({ length: 12 }, (_, month) => `${String(month + 1).padStart(2, "0")}-01`);

interface Props extends Pick<StepProps, "choice" | "choose"> {
  readonly habits: Fields<Habits>;
  /** Further lines. */
  readonly children: ReactNode;
}

export function PlacePresets({ choice: { kind, payers }, choose, habits, children }: Props) {
  const { say, language } = useWords();
  const people = (
    <WordChoice
      among={placeKinds}
      name={(each) => say(`place.people.${each}`)}
      {...habits.bind("vocabulary")}
    />
  );
  const day = (
    <WordChoice
      among={firstsOfMonths}
      name={(each) => formatCalendarDay(language, each)}
      {...habits.bind("yearStarts")}
    />
  );
  const audiencePays = (
    <WordChoice
      value={payers.audience}
      among={["mixed", "prepaid"] as const}
      name={(way) => say(`place.pays.${way}`)}
      change={(audience) => choose({ kind, payers: { ...payers, audience } })}
    />
  );
  const staffPays = (
    <WordChoice
      value={payers.staff}
      among={["department", "establishment"] as const}
      name={(way) => say(`place.pays.${way}`)}
      change={(staff) => choose({ kind, payers: { ...payers, staff } })}
    />
  );
  const may = (
    <WordChoice
      among={[true, false]}
      name={(isOpen) => say(isOpen ? "place.visitors.yes" : "place.visitors.no")}
      {...habits.bind("hasVisitors")}
    />
  );
  return (
    <Section isBare title={say(`place.kind.${kind}.preset`)} beside={say("place.preset.hint")}>
      <ul className={classes.presets}>
        <PresetLine Icon={IconMessage} title={say("place.preset.words")}>
          <Sentence text="place.words" words={{ people }} />
        </PresetLine>
        <PresetLine Icon={IconCalendar} title={say("place.preset.calendar")}>
          <Sentence text="place.year" words={{ day }} />
        </PresetLine>
        {isWalkIn(kind) && (
          <PresetLine Icon={IconCoins} title={say("first-run.step.prices")}>
            <Sentence text="place.audience" words={{ pays: audiencePays }} />
            <Sentence text="place.staff" words={{ pays: staffPays }} />
          </PresetLine>
        )}
        <PresetLine Icon={IconIdBadge2} title={say("place.preset.visitors")}>
          <Sentence text="place.visitors" words={{ may }} />
          {kind === "library" && say("first-run.payment.preset")}
        </PresetLine>
        {children}
      </ul>
    </Section>
  );
}

export function PresetLine({
  Icon,
  title,
  children,
}: {
  readonly Icon: typeof IconId;
  readonly title: string;
  readonly children: ReactNode;
}) {
  return (
    <li>
      <Icon size={32} aria-hidden />
      <b>{title}</b>
      <p>{children}</p>
    </li>
  );
}

const screenIcons = { card: IconId, code: IconDialpad, phone: IconQrcode };

interface PreviewProps {
  readonly kind: PlaceKind;
  readonly vocabulary: PlaceKind;
}

export function MenuPreview({ kind, vocabulary, charges }: PreviewProps & { readonly charges: boolean }) {
  const { say, language } = useWords();
  const heads = filterMenu((permission) => charges || permission !== "money.shown").filter(
    ({ key }) => key !== "menu.who-may-what" || placePresets[kind].tabs.includes("who-may-what"),
  );
  return (
    <>
      <Hint>{say("place.preview.menu")}</Hint>
      <ul className={classes.menu}>
        {heads.map(({ key, Icon }) => (
          <li key={key}>
            <Icon size={16} aria-hidden />
            {sayAt(vocabulary, language, key)}
          </li>
        ))}
      </ul>
    </>
  );
}

export function PlacePreview({ kind, vocabulary }: PreviewProps) {
  const { say } = useWords();
  const ways = isWalkIn(vocabulary)
    ? (["code", "card", "phone"] as const)
    : (["card", "code", "phone"] as const);
  return (
    <div className={classes.preview}>
      <Section isBare title={say("establishment.preview")}>
        <div className={classes.halves}>
          <MenuPreview kind={kind} vocabulary={vocabulary} charges={placePresets[kind].audience !== "none"} />
          <Hint>{say("place.preview.screen")}</Hint>
          <ul className={classes.screen}>
            {ways.map((way) => {
              const Icon = screenIcons[way];
              return (
                <li key={way}>
                  <Icon size={36} stroke={1.2} aria-hidden />
                  {say(`place.preview.${way}`)}
                </li>
              );
            })}
          </ul>
        </div>
        <Hint>{say("place.preview.hint")}</Hint>
      </Section>
    </div>
  );
}
