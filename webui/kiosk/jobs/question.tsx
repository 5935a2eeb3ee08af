// Screen that asks the user something before a document prints. The user either confirms a question from a
// print rule, or picks the activity that the job is for. A long list of activities has a search.
import { IconArrowLeft, IconDots, IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { maxLengthOf } from "#shared/limits.ts";
import { activityLabel } from "#words/money/purses.ts";
import { ButtonBar, Heading, KeyButton, ScreenBody } from "../controls.tsx";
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
  const { say, title, language } = useWording();
  const { total = 0, search, doubt } = screen;
  const form = useFields({ search: "" });
  const [isTyping, setTyping] = useState(false);
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/kiosk/activity",
    (typed: string) => ({ body: { search: typed } }),
    { onSuccess: () => setTyping(false), refetch: false },
  );
  // If `screen.text` is not empty, the question asks for the value of a custom job field, and `screen.text`
  // is that field's title. Such a field accepts any typed value.
  const isField = screen.text !== "";
  const question = isField
    ? screen.text
    : screen.copies
      ? say("screen.copy-activity")
      : say("screen.activity", { title: title(screen.title) });
  const searchLabel = isField ? say("kiosk.field.type") : say("kiosk.activity.search");
  if (isTyping)
    return (
      <TextEntry
        title={question}
        fields={[{ name: "search", label: searchLabel, hidden: false, most: maxSearchLength }]}
        form={form}
        sure={searchLabel}
        busy={isPending}
        error={error}
        send={() => mutate(form.values.search)}
        back={() => setTyping(false)}
      />
    );
  const isLong = total > choices.length || search !== undefined;
  return (
    <div className={tiles.body}>
      <div className={tiles.heading}>
        <Heading quiet>
          {doubt ? say(`refused.activity-needed.${doubt.why}`, { account: doubt.account }) : question}
        </Heading>
      </div>
      <Tiles key={choices[0]} columns="wide">
        {isLong && (
          <Tile
            lead={<IconSearch aria-hidden />}
            label={searchLabel}
            note={search !== undefined && choices.length === 0 && say("kiosk.activity.none", { search })}
            act={() => {
              form.setValues({ search: "" });
              setTyping(true);
            }}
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
