// Screen that asks the user something before a document prints. The user either confirms a question from a
// print rule, or picks the activity that the job is for. A long list of activities has a search.
import { IconArrowLeft, IconDots, IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { maxLengthOf } from "#shared/limits.ts";
import { activityLabel, sameChoiceText } from "#words/money/purses.ts";
import { ButtonBar, Heading, KeyButton, ScreenBody } from "../controls.tsx";
import { usePress, useTypedDigit } from "../input/keys.ts";
import { TextEntry } from "../input/text-entry.tsx";
import type { ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Tile, Tiles } from "../tiles.tsx";
import { useWording } from "../wording.ts";

type QuestionState = ScreenOf<"question">;

export function QuestionScreen({ screen }: { readonly screen: QuestionState }) {
  const { say } = useWording();
  if (screen.choices) return <ActivityPicker screen={screen} choices={screen.choices} />;
  return (
    <>
      <ScreenBody>
        <Heading quiet>{screen.text || say("refused.rule-asks")}</Heading>
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.price.keep")} />
      </ButtonBar>
    </>
  );
}

const maxSearchLength = maxLengthOf("POST /api/v1/kiosk/activity", "search");

interface ActivityPickerProps {
  readonly screen: QuestionState;
  readonly choices: readonly string[];
}

function ActivityPicker({ screen, choices }: ActivityPickerProps) {
  const { say, title } = useWording();
  const form = useFields({ search: "" });
  const press = usePress();
  const [typing, setTyping] = useState<"search" | "number">();
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/kiosk/activity",
    (typed: string) => ({ body: { search: typed } }),
    { onSuccess: () => setTyping(undefined), refetch: false },
  );
  const type = (typed: string): void => {
    form.setValues({ search: typed });
    setTyping(typed === "" ? "search" : "number");
  };
  // Where the choices are numbers, whoever types 2412 does not mean the second one. So typing waits for Enter.
  const takesNumber = choices.length === 0 || choices.some((choice) => /^\d/.test(choice));
  useTypedDigit(takesNumber && !typing ? type : undefined);
  const send = (): void => {
    const typed = form.values.search;
    if (typing === "search" || choices.length === 0 || !/^\d$/.test(typed)) return mutate(typed);
    press(typed);
    setTyping(undefined);
  };
  // If `screen.text` is not empty, the question asks for the value of a custom job field, and `screen.text`
  // is that field's title. Such a field accepts any typed value.
  const isField = screen.text !== "";
  const question = isField
    ? screen.text
    : screen.copies
      ? say("screen.copy-activity")
      : say("screen.activity", { title: title(screen.title) });
  const searchLabel = isField ? say("kiosk.field.type") : say("kiosk.activity.search");
  if (typing)
    return (
      <TextEntry
        title={question}
        fields={[{ name: "search", label: searchLabel, hidden: false, most: maxSearchLength }]}
        form={form}
        sure={searchLabel}
        busy={isPending}
        error={error}
        send={send}
        back={() => setTyping(undefined)}
      />
    );
  return (
    <ActivityTiles
      screen={screen}
      choices={choices}
      question={question}
      searchLabel={searchLabel}
      openSearch={() => type("")}
    />
  );
}

interface ActivityTilesProps extends ActivityPickerProps {
  readonly question: string;
  readonly searchLabel: string;
  readonly openSearch: () => void;
}

function ActivityTiles({ screen, choices, question, searchLabel, openSearch }: ActivityTilesProps) {
  const { say, language } = useWording();
  const { total = 0, search, doubt, same } = screen;
  const isLong = total > choices.length || search !== undefined;
  return (
    <div className={tiles.body}>
      <div className={tiles.question}>
        <div className={tiles.heading}>
          <Heading quiet>
            {doubt ? say(`refused.activity-needed.${doubt.why}`, { account: doubt.account }) : question}
          </Heading>
        </div>
        {same !== undefined && <Tile act="#" label={sameChoiceText(language, same)} />}
      </div>
      <Tiles key={choices[0]} columns="wide">
        {isLong && (
          <Tile
            lead={<IconSearch aria-hidden />}
            label={searchLabel}
            note={search !== undefined && choices.length === 0 && say("kiosk.activity.none", { search })}
            act={openSearch}
          />
        )}
        {choices.map((choice, index) => (
          <Tile key={choice} act={String(index + 1)} label={activityLabel(language, choice)} />
        ))}
        {total > choices.length && choices.length > 0 && (
          <Tile act="0" lead={<IconDots aria-hidden />} label={say("kiosk.activity.more")} />
        )}
        <Tile
          act="*"
          lead={<IconArrowLeft aria-hidden />}
          label={say(screen.copies ? "kiosk.copies.none" : "kiosk.price.keep")}
        />
      </Tiles>
    </div>
  );
}
