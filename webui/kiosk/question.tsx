// Screen that asks the user something before a document prints. The user either confirms a question from a
// print rule, or picks the activity that the job is for. A long list of activities has a search.
import { IconArrowLeft, IconDots, IconPrinter, IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import { useApiAction } from "../shared/actions.ts";
import { useFields } from "../shared/fields.ts";
import { maxLengthOf } from "../shared/limits.ts";
import { ButtonBar, Heading, KeyBadge, KeyButton, ScreenBody, TouchButton } from "./controls.tsx";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import { rowsPerColumn, rowsPerLargeColumn } from "./list.tsx";
import tiles from "./rows.module.css";
import type { ScreenOf } from "./screens.ts";
import { TextEntry } from "./text-entry.tsx";
import { useWording } from "./wording.ts";

type QuestionState = ScreenOf<"question">;

export function QuestionScreen({ screen }: { readonly screen: QuestionState }) {
  const { say } = useWording();
  if (screen.choices) return <ActivityPicker screen={screen} choices={screen.choices} />;
  return (
    <>
      <ScreenBody center>
        <Heading>{screen.text || say("refused.rule-asks")}</Heading>
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.price.keep")} />
        <KeyButton keys="#" kind="main" icon={IconPrinter} label={say("job.agree")} />
      </ButtonBar>
    </>
  );
}

function ChoiceRow({ keys, label }: { readonly keys: string; readonly label: string }) {
  const press = usePress();
  return (
    <TouchButton className={tiles.row} onClick={() => press(keys)}>
      <KeyBadge of={keys} />
      <span className={tiles.name} dir="auto">
        {label}
      </span>
      {/* This empty grid cell makes the grid give the label the row's full height. */}
      <span />
    </TouchButton>
  );
}

const maxSearchLength = maxLengthOf("POST /api/v1/kiosk/activity", "search");

interface ActivityPickerProps {
  readonly screen: QuestionState;
  readonly choices: readonly string[];
}

function ActivityPicker({ screen, choices }: ActivityPickerProps) {
  const { say, title } = useWording();
  const { total = 0, search } = screen;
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
    <>
      <ScreenBody>
        <Heading quiet>{question}</Heading>
        {search !== undefined && choices.length === 0 && (
          <p className={css.text}>{say("kiosk.activity.none", { search })}</p>
        )}
        <div
          className={tiles.rows}
          data-many={choices.length > rowsPerColumn}
          data-full={choices.length > rowsPerLargeColumn}
        >
          {choices.map((choice, i) => (
            <ChoiceRow key={choice} keys={String(i + 1)} label={choice} />
          ))}
        </div>
      </ScreenBody>
      <ButtonBar>
        <KeyButton
          keys="*"
          icon={IconArrowLeft}
          label={say(screen.copies ? "kiosk.copies.none" : "kiosk.price.keep")}
        />
        {total > choices.length && choices.length > 0 && (
          <KeyButton keys="0" icon={IconDots} label={say("kiosk.activity.more")} />
        )}
        {isLong && (
          <KeyButton
            kind="main"
            icon={IconSearch}
            label={searchLabel}
            act={() => {
              form.setValues({ search: "" });
              setTyping(true);
            }}
          />
        )}
      </ButtonBar>
    </>
  );
}
