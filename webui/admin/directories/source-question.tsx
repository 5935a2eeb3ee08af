// Asks whether a department, group or entry that has vanished from a source is the one that has appeared there, and
// shows what the chosen answer would change.
import { Button, Group, Loader, Radio, Text } from "@mantine/core";
import { IconAddressBook, IconArrowRight, IconHelpCircle } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { DoubtView, SourceView } from "#features/directories/routes/sources.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { derivedKey } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { Consequences } from "../parts/review/consequences.tsx";
import { fetchPreview } from "../parts/review/review.tsx";
import classes from "./source-question.module.css";

const route = "POST /api/v1/sources/{source}/runs";
const answers = ["yes", "no"] as const;
type Answer = (typeof answers)[number];

interface Props {
  readonly source: SourceView;
  readonly doubt: DoubtView;
  readonly postpone: () => void;
}

export function SourceQuestion({ source, doubt, postpone }: Props) {
  const { say } = useWords();
  const { kind, name, people: n, entry } = doubt;
  // A yes about a person cannot be undone, and a no closes an account, so neither is chosen at first.
  const [answer, setAnswer] = useState<Answer | undefined>(kind === "person" ? undefined : "yes");
  const input = {
    params: { source: source.name },
    body: { answer: { kind, name, isSame: answer === "yes" } },
  };
  const send = useApiAction(route, input, { refetch: "awaited" });
  const preview = useQuery({
    queryKey: derivedKey(route, input, source.run?.run),
    queryFn: () => fetchPreview(route, input),
    enabled: answer !== undefined,
    // A preview reads the whole directory, so it is made once for each answer.
    staleTime: "static",
    gcTime: 60_000,
    retry: false,
  });
  const meanwhile = entry
    ? say(`source.doubt.meanwhile.${entry.hasLeft ? "left" : "kept"}`)
    : say("source.doubt.meanwhile", { n });
  return (
    <div className={classes.page}>
      <Group gap={6} className={classes.source}>
        <IconAddressBook size={16} aria-hidden />
        <Text size="sm" fw={550}>
          {source.title ?? source.name}
        </Text>
        {source.run?.endedAt !== undefined && <RelativeTime at={source.run.endedAt} />}
      </Group>
      <Consequences
        view={(answer && preview.data) ?? { harms: [], lines: [], isSimple: false }}
        question={<QuestionStrip doubt={doubt} answer={answer} choose={setAnswer} />}
        stays={meanwhile}
      >
        {answer && preview.isPending && (
          <Group gap="xs" py="sm" role="status">
            <Loader size="xs" aria-hidden />
            <Text size="sm">{say("source.preview.reading")}</Text>
          </Group>
        )}
      </Consequences>
      <ProblemNotice error={send.error ?? preview.error} />
      <Group justify="flex-end" gap="xs" className={classes.foot}>
        <Button variant="subtle" color="gray" onClick={postpone}>
          {say("source.doubt.later")}
        </Button>
        {answer && (
          <ActionButton action={send} variant={preview.data?.harms.length ? "default" : "filled"}>
            {say(`source.doubt.${kind}.${answer}.act`)}
          </ActionButton>
        )}
      </Group>
    </div>
  );
}

interface StripProps {
  readonly doubt: DoubtView;
  readonly answer: Answer | undefined;
  readonly choose: (answer: Answer) => void;
}

function QuestionStrip({ doubt: { kind, title, now, people: n, entry }, answer, choose }: StripProps) {
  const { say } = useWords();
  const words = entry ? "source.doubt.person" : "source.doubt";
  return (
    <div className={classes.strip}>
      <IconHelpCircle size={18} aria-hidden />
      <div>
        <strong>{say("source.doubt")}</strong>
        <p>
          {kind === "person"
            ? say(`source.doubt.${entry?.shares ?? "login"}`)
            : say(`source.doubt.${kind}`, { n })}
        </p>
        <div className={classes.change}>
          <p>
            {say("source.doubt.before")} <b>{title}</b> {entry?.login}
          </p>
          <IconArrowRight size={16} aria-hidden />
          <p>
            {say("source.doubt.now")} <b>{now}</b> {entry?.newLogin}
          </p>
        </div>
      </div>
      <Radio.Group
        className={classes.answers}
        aria-label={say("source.doubt")}
        value={answer ?? null}
        onChange={choose}
      >
        {answers.map((each) => (
          <Radio.Card key={each} value={each} className={classes.answer}>
            <Radio.Indicator size="xs" mt={2} />
            <span>
              <b>{say(`${words}.${each}`)}</b>{" "}
              {entry ? say(`source.doubt.person.${each}.hint`) : say(`source.doubt.${each}.hint`, { n })}
            </span>
          </Radio.Card>
        ))}
      </Radio.Group>
    </div>
  );
}
