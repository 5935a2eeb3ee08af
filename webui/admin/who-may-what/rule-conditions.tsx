// The lines of a print rule's conditions, and the palette that adds one. A job must match all of them.

import { ActionIcon, Checkbox, SimpleGrid } from "@mantine/core";
import { IconPlus, IconX } from "@tabler/icons-react";
import { useContext, useState } from "react";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { buildConditionClause, type ConditionName, formatNames } from "#words/printing/rule-conditions.ts";
import { CountInput } from "../parts/inputs/count-input.tsx";
import { MultiSelectField, TagsField } from "../parts/inputs/list-fields.tsx";
import { RadioField } from "../parts/inputs/radio-field.tsx";
import { UnitsInput } from "../parts/inputs/unit-input.tsx";
import { WeekdaysField } from "../parts/inputs/weekdays-field.tsx";
import { usePrinters } from "../parts/queries.ts";
import classes from "./rule.module.css";
import { Chip, ChipClause, Editor, OpenChipContext, Palette } from "./rule-line.tsx";
import { type Rule, toTitlePattern } from "./rule-words.ts";
import { useRuleWords } from "./use-rule-words.ts";

type Conditions = Rule["when"];
type Props<Name = ConditionName> = Bound<Conditions> & { readonly name: Name };

/** The columns of the palette, with what each condition says when it is added. */
const topics = {
  document: {
    pagesOver: 10,
    colorPagesOver: 10,
    color: true,
    twoSided: false,
    costOver: 50_000,
    size: "a3",
    format: "application/pdf",
    title: "",
    label: "confidential",
  },
  person: { groups: [], departments: [] },
  place: { printers: [], hours: { from: "08:00", to: "18:00" }, sources: [] },
} satisfies Record<string, Conditions>;

const firstValues: Required<Conditions> = {
  ...topics.document,
  ...topics.person,
  ...topics.place,
  logins: [],
  queues: [],
  pagesLeftUnder: 20,
  colorPagesLeftUnder: 5,
  amountLeftUnder: 20_000,
};

const quotaNames: readonly ConditionName[] = ["pagesLeftUnder", "colorPagesLeftUnder", "amountLeftUnder"];

const listTopic = (topic: keyof typeof topics) =>
  [...Object.keys(topics[topic]), ...(topic === "person" ? ["quota"] : [])] as (ConditionName | "quota")[];

/** The conditions that have one of a few values. */
const choices = {
  color: [true, false],
  twoSided: [false, true],
  size: ["a3", "a4", "a5", "letter"],
  format: Object.keys(formatNames),
  label: ["confidential", "none"],
};

const isChoice = (name: ConditionName): name is keyof typeof choices => name in choices;

/** A number that was erased is NaN, so that its line stays. */
export const isBlank = (value: unknown): boolean =>
  value === "" || Number.isNaN(value) || (Array.isArray(value) && value.length === 0);

export function RuleConditions({ value: when, change }: Bound<Conditions>) {
  const { say, charges } = useWords();
  const open = useContext(OpenChipContext).change;
  const names = Object.keys(when) as ConditionName[];
  const freeQuota = quotaNames.find((name) => !(name in when));
  const isOffered = (name: ConditionName | "quota"): boolean =>
    name === "quota" ? freeQuota !== undefined : !(name in when) && (charges || name !== "costOver");
  const add = (chosen: ConditionName | "quota"): void => {
    const name = chosen === "quota" ? (freeQuota as ConditionName) : chosen;
    change({ ...when, [name]: firstValues[name] });
    open(name);
  };
  return (
    <>
      {names.length === 0 && (
        <li>
          <p className={classes.always}>{say("rule.always")}</p>
        </li>
      )}
      {names.map((name, n) => (
        <ConditionLine
          key={name}
          name={name}
          place={n === 0 ? "first" : "next"}
          value={when}
          change={change}
        />
      ))}
      <li>
        <span />
        <p>
          <Chip name="add" className={classes.add} label={say("rule.condition.add")}>
            <IconPlus size={16} aria-hidden />
            {say("rule.condition")}
          </Chip>
        </p>
        <Palette
          chip="add"
          columns={(["document", "person", "place"] as const).map((topic) => ({
            title: say(`rule.topic.${topic}`),
            values: listTopic(topic).filter(isOffered),
          }))}
          labelOf={(name) => say(`rule.field.${name}`)}
          choose={add}
        />
      </li>
    </>
  );
}

function ConditionLine({ place, ...props }: Props & { readonly place: "first" | "next" }) {
  const words = useRuleWords();
  const { say } = words;
  const { name, value: when, change } = props;
  const { [name]: value, ...others } = when;
  const label = say(`rule.field.${name}`);
  const clauseOf = (each: unknown) => buildConditionClause(words, { [name]: each }, name);
  // Any value gives the words around a chip that has none yet.
  const sample = Array.isArray(value) ? ["mail"] : firstValues[name];
  return (
    <li>
      <span>{say(`rule.lead.${place}`)}</span>
      <p>
        {say(`rule.subject.${place}`)}{" "}
        <ChipClause
          clause={clauseOf(isBlank(value) ? sample : value)}
          chips={[name]}
          isMissing={isBlank(value)}
        />
      </p>
      <ActionIcon
        variant="subtle"
        color="gray"
        aria-label={say("rule.condition.remove", { name: label })}
        onClick={() => change(others)}
      >
        <IconX size={16} aria-hidden />
      </ActionIcon>
      {isChoice(name) ? (
        <Palette<unknown>
          chip={name}
          columns={[{ values: choices[name] }]}
          labelOf={(each) => clauseOf(each)[1] ?? ""}
          chosen={value}
          choose={(each) => change({ ...when, [name]: each })}
        />
      ) : (
        <Editor chip={name} label={say("rule.condition")}>
          <ConditionField {...props} name={name} />
          {quotaNames.includes(name) && <QuotaUnitField {...props} />}
        </Editor>
      )}
    </li>
  );
}

function ConditionField({ name, value: when, change }: Props<Exclude<ConditionName, keyof typeof choices>>) {
  const { say, printerName, optionsOf } = useWords();
  const printers = usePrinters();
  const label = say(`rule.field.${name}`);
  const put = (value: unknown = Number.NaN): void => change({ ...when, [name]: value });
  const value = when[name];
  const number = typeof value === "number" && !isBlank(value) ? value : undefined;
  const list = { label, value: Array.isArray(value) ? value : [], onChange: put };
  switch (name) {
    case "costOver":
    case "amountLeftUnder":
      return <MoneyInput label={label} first={number} isPrice aria-required onAmount={put} />;
    case "title":
      return <TitleField value={when.title ?? ""} change={put} />;
    case "hours":
      return <HoursFields value={when.hours ?? firstValues.hours} change={put} />;
    case "groups":
    case "departments":
      return (
        <UnitsInput
          kind={name === "groups" ? "group" : "department"}
          label={label}
          description=""
          words={list.value}
          change={put}
        />
      );
    case "logins":
    case "queues":
      return <TagsField {...list} />;
    case "printers": {
      const data = printers.map((each) => ({ value: each.name, label: printerName(each.name) }));
      return <MultiSelectField {...list} data={data} searchable limit={50} />;
    }
    case "sources":
      return (
        <Checkbox.Group {...list}>
          {optionsOf("rule.source", ["ipp", "portal", "mail", "lpd", "socket"]).map((option) => (
            <Checkbox key={option.value} mt="xs" {...option} />
          ))}
        </Checkbox.Group>
      );
    default:
      firstValues[name] satisfies number;
      return <CountInput label={label} min={quotaNames.includes(name) ? 1 : 0} value={number} change={put} />;
  }
}

/** Turns a condition on a quota into one on another of its units. */
function QuotaUnitField({ name, value: when, change }: Props) {
  const { say } = useWords();
  const open = useContext(OpenChipContext).change;
  const replace = (chosen: ConditionName): void => {
    const entries = Object.entries(when).map((entry) =>
      entry[0] === name ? [chosen, firstValues[chosen]] : entry,
    );
    change(Object.fromEntries(entries));
    open(chosen);
  };
  return (
    <RadioField
      label={say("rule.field.quota")}
      values={quotaNames.filter((each) => each === name || !(each in when))}
      labelOf={(each) => say(`rule.field.${each}`)}
      value={name}
      change={replace}
    />
  );
}

function TitleField({ value: pattern, change }: Bound<string>) {
  const [typed, setTyped] = useState(pattern.replace(/^\*([^*]+)\*$/, "$1"));
  return (
    <TextField
      {...useWords().labelled("rule.field.title")}
      value={typed}
      change={(text) => {
        setTyped(text);
        change(toTitlePattern(text));
      }}
      maxLength={maxLengthOf("PUT /api/v1/rules", "rules.when.title") - "**".length}
    />
  );
}

function HoursFields({ value: hours, change }: Bound<Required<Conditions>["hours"]>) {
  const { say } = useWords();
  const { from, to } = hours;
  return (
    <>
      <SimpleGrid cols={2}>
        {(["from", "to"] as const).map((end) => (
          <TextField
            key={end}
            type="time"
            label={say(`rule.hours.${end}`)}
            value={hours[end]}
            change={(time) => time && change({ ...hours, [end]: time })}
          />
        ))}
      </SimpleGrid>
      <WeekdaysField
        value={hours.days}
        change={(days) => change(days.length === 7 ? { from, to } : { from, to, days })}
      />
    </>
  );
}
