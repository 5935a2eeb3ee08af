// Question about a document before it prints: a yes to what a rule asks, or its activity, which a search finds among thousands.
import { UnstyledButton } from "@mantine/core";
import { IconArrowLeft, IconDots, IconPrinter, IconSearch } from "@tabler/icons-react";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { ask } from "../shared/api.ts";
import { Act, Body, Heading, Key, Rail, still } from "./act.tsx";
import { usePress } from "./keys.ts";
import css from "./kiosk.module.css";
import { few, fewAtLarge } from "./list.tsx";
import tiles from "./rows.module.css";
import type { ScreenOf } from "./screens.ts";
import { Typing } from "./typing.tsx";
import { useWording } from "./wording.ts";

type QuestionScreen = ScreenOf<"question">;

export function Question({ screen }: { readonly screen: QuestionScreen }) {
  const { say } = useWording();
  if (screen.choices) return <Activities screen={screen} choices={screen.choices} />;
  return (
    <>
      <Body center>
        <Heading>{screen.text || say("refused.rule-asks")}</Heading>
      </Body>
      <Rail>
        <Act keys="*" icon={IconArrowLeft} label={say("kiosk.price.keep")} />
        <Act keys="#" kind="main" icon={IconPrinter} label={say("job.agree")} />
      </Rail>
    </>
  );
}

function Choice({ keys, label }: { readonly keys: string; readonly label: string }) {
  const press = usePress();
  return (
    <UnstyledButton {...still} className={tiles.row} onClick={() => press(keys)}>
      <Key of={keys} />
      <span className={tiles.name} dir="auto">
        {label}
      </span>
      {/* The grid gives a name beside one more cell the whole height. */}
      <span />
    </UnstyledButton>
  );
}

function Activities({
  screen,
  choices,
}: {
  readonly screen: QuestionScreen;
  readonly choices: readonly string[];
}) {
  const { say, title } = useWording();
  const { total = 0, search } = screen;
  const [texts, setTexts] = useState<{ readonly search: string }>();
  const { mutate, error, isPending } = useMutation({
    mutationFn: (typed: string) => ask("POST /api/v1/kiosk/activity", { body: { search: typed } }),
    onSuccess: () => setTexts(undefined),
  });
  // An extra field is asked for by its title, and may be typed.
  const isField = screen.text !== "";
  const question = isField
    ? screen.text
    : screen.copies
      ? say("screen.copy-activity")
      : say("screen.activity", { title: title(screen.title) });
  const find = isField ? say("kiosk.field.type") : say("kiosk.activity.search");
  if (texts)
    return (
      <Typing
        title={question}
        fields={[{ name: "search", label: find, hidden: false, most: 100 }]}
        texts={texts}
        set={setTexts}
        sure={find}
        busy={isPending}
        error={error}
        send={() => mutate(texts.search)}
        back={() => setTexts(undefined)}
      />
    );
  const isLong = total > choices.length || search !== undefined;
  return (
    <>
      <Body>
        <Heading quiet>{question}</Heading>
        {search !== undefined && choices.length === 0 && (
          <p className={css.text}>{say("kiosk.activity.none", { search })}</p>
        )}
        <div className={tiles.rows} data-many={choices.length > few} data-full={choices.length > fewAtLarge}>
          {choices.map((choice, i) => (
            <Choice key={choice} keys={String(i + 1)} label={choice} />
          ))}
        </div>
      </Body>
      <Rail>
        <Act
          keys="*"
          icon={IconArrowLeft}
          label={say(screen.copies ? "kiosk.copies.none" : "kiosk.price.keep")}
        />
        {total > choices.length && choices.length > 0 && (
          <Act keys="0" icon={IconDots} label={say("kiosk.activity.more")} />
        )}
        {isLong && (
          <Act keys="" kind="main" icon={IconSearch} label={find} act={() => setTexts({ search: "" })} />
        )}
      </Rail>
    </>
  );
}
