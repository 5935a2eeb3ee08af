// "Try with…": what the terminal would answer to a person with a document at a printer, step by step.
import { NumberInput, SimpleGrid, Text } from "@mantine/core";
import { IconBan, IconCheck, IconChevronDown, IconQuestionMark, IconX } from "@tabler/icons-react";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useId } from "react";
import { PersonSelect } from "#admin/parts/inputs/person-select.tsx";
import type { TrialView } from "#features/who-may-what/routes/trial.ts";
import { callApi } from "#shared/api.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { LoadError } from "#shared/layout/states.tsx";
import { derivedKey } from "#shared/queries.ts";
import { toLowerStart, toUpperStart } from "#words/format.ts";
import classes from "./cards.module.css";
import { useOverview } from "./overview.ts";
import { Opener } from "./sentence.tsx";

const sizes = ["a4", "a3", "a5", "letter"] as const;

interface Props {
  /** Shows a group's card. */
  readonly show: (group: string) => void;
}

export function Trial({ show }: Props) {
  const { say, paper } = useWords();
  const heading = useId();
  const { printers } = useOverview();
  const form = useFields({
    login: undefined as string | undefined,
    chosen: undefined as string | undefined,
    typedPages: 4 as number | string,
    size: paper as (typeof sizes)[number],
    isColor: true,
    isTwoSided: false,
  });
  const { login, chosen, typedPages, size, isColor, isTwoSided } = form.values;
  const printer = (printers.find(({ name }) => name === chosen) ?? printers[0])?.name;
  const pages = Math.max(1, Number(typedPages));
  const sides = isTwoSided ? "two-sided-long-edge" : "one-sided";
  const body =
    login && printer && ({ login, printer, pages, colorPages: isColor ? pages : 0, size, sides } as const);
  const { data, error, isPlaceholderData } = useQuery({
    queryKey: derivedKey("POST /api/v1/limits/trial", body),
    queryFn: ({ signal }) => (body ? callApi("POST /api/v1/limits/trial", { body, signal }) : null),
    placeholderData: keepPreviousData,
  });
  return (
    <section className={classes.trial} aria-labelledby={heading}>
      <h2 id={heading}>{say("may.trial")}</h2>
      <PersonSelect isBare label={say("may.trial.person")} chosen={login} choose={form.set("login")} />
      <Opener
        className={classes.field}
        label={<DocumentLabel {...form.values} pages={pages} />}
        title={say("may.trial.document")}
      >
        <SimpleGrid cols={2} spacing="xs">
          <NumberInput
            label={say("may.trial.pages")}
            {...form.getInputProps("typedPages")}
            min={1}
            allowDecimal={false}
            allowNegative={false}
            hideControls
          />
          <NativeSelectField
            label={say("rule.field.size")}
            {...form.bind("size")}
            data={sizes.map((value) => ({ value, label: toUpperStart(value) }))}
          />
          <CheckboxField label={say("may.trial.color")} {...form.bind("isColor")} />
          <CheckboxField label={say("may.trial.two-sided")} {...form.bind("isTwoSided")} />
        </SimpleGrid>
      </Opener>
      <LongSelect
        aria-label={say("right.printer")}
        change={form.set("chosen")}
        value={printer ?? ""}
        data={printers.map(({ name, title }) => ({ value: name, label: title }))}
      />
      {error && <LoadError error={error} />}
      <div aria-live="polite" aria-busy={isPlaceholderData}>
        {!body && <Text size="sm">{say(printer ? "may.trial.hint" : "may.trial.no-printer")}</Text>}
        {body && data && !error && <Answer answer={data} show={show} />}
      </div>
    </section>
  );
}

interface DocumentProps {
  readonly pages: number;
  readonly size: string;
  readonly isColor: boolean;
  readonly isTwoSided: boolean;
}

function DocumentLabel({ pages, size, isColor, isTwoSided }: DocumentProps) {
  const { say } = useWords();
  const traits = [
    say(isColor ? "may.function.print-color" : "may.trial.black"),
    toUpperStart(size),
    ...(isTwoSided ? [toLowerStart(say("may.trial.two-sided"))] : []),
  ];
  return (
    <>
      <b className={classes.fixed}>{say("may.quota.pages", { n: pages })}</b> <span>{traits.join(", ")}</span>
      <IconChevronDown size={14} aria-hidden />
    </>
  );
}

const tones = { allowed: "good", passed: "good", asks: "warning", refused: "danger" } as const;

function Answer({ answer, show }: Props & { readonly answer: TrialView }) {
  const { charges } = useWords();
  const { verdict, title, summary, ways } = answer;
  const Icon = { allowed: IconCheck, asks: IconQuestionMark, refused: IconBan }[verdict];
  const topics = ["groups", ...(charges ? ["payer"] : []), "quota", "right", "rule", "printer"];
  const byTopic = Map.groupBy(answer.steps.filter(changesAnswer), ({ topic }): string => topic);
  // A refused step does not name the group that chose the payer. The same step of a way out may.
  const ofWay = ways.find(({ way }) => way !== "other-payer")?.steps ?? [];
  return (
    <div className={classes.answer}>
      <div className={classes.verdict} data-tone={tones[verdict]}>
        <Icon size={18} aria-hidden />
        <div>
          <h3>{title}</h3>
          {[summary, ...ways.slice(1).map((way) => way.sentence)].map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      </div>
      <ol className={classes.steps}>
        {topics.map((topic) => (
          <Topic
            key={topic}
            steps={byTopic.get(topic) ?? []}
            payerGroup={ofWay.find((step) => step.topic === topic && topic === "payer")?.facts["group"]}
            show={show}
          />
        ))}
      </ol>
    </div>
  );
}

type Step = TrialView["steps"][number];

/** A printer that is open, and the absence of a rule, are not worth a step. */
const changesAnswer = ({ code }: Step): boolean =>
  !["printer-open", "printer-in-hours", "no-rule"].includes(code);

interface TopicProps extends Props {
  readonly steps: readonly Step[];
  readonly payerGroup: string | number | undefined;
}

/** The steps about one topic, under the outcome of the last. */
function Topic({ steps, payerGroup, show }: TopicProps) {
  const { say } = useWords();
  const { groupOf, groups } = useOverview();
  const last = steps.at(-1);
  if (!last) return null;
  const { outcome, title, facts } = last;
  const { group = payerGroup, rule } = facts;
  const Icon = { passed: IconCheck, asks: IconQuestionMark, refused: IconX }[outcome];
  const card = group ? groupOf(String(group)) : groups.find(({ rules }) => rules.includes(String(rule)));
  return (
    <li>
      <span
        className={classes.dot}
        data-tone={tones[outcome]}
        role="img"
        aria-label={say(`may.trial.${outcome}`)}
      >
        <Icon size={13} aria-hidden />
      </span>
      <div>
        <h4>{title}</h4>
        {Array.from(new Set(steps.map(({ sentence }) => sentence)), (sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {card && (outcome !== "passed" || rule !== undefined) && (
          <button type="button" className={classes.link} onClick={() => show(card.name)}>
            {say("may.trial.see")}
          </button>
        )}
      </div>
    </li>
  );
}
