// Fields for a print rule's conditions: who prints, what, where and when. A job must match all that are
// filled in.
import { MultiSelect, Select, SimpleGrid, TagsInput } from "@mantine/core";
import { type Bound, TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { useWords } from "../../shared/words.tsx";
import { usePrinters } from "../parts/queries.ts";
import { UnitsInput } from "../parts/unit-input.tsx";
import { type Rule, ruleFormats, ruleSources } from "./rule-words.ts";
import { bindParts } from "../../shared/fields.ts";
import { CountInput } from "../parts/count-input.tsx";

const sizes = ["a3", "a4", "a5", "letter"] as const;

const labels = ["confidential", "none"] as const;

type Conditions = Rule["when"];

export function RuleConditions({ value: when, change }: Bound<Conditions>) {
  const { say, printerName, labelled, optionsOf } = useWords();
  const printers = usePrinters();
  const bind = bindParts(when, (changed) => change(omitUndefined(changed)));
  const bindList = (name: "groups" | "departments" | "printers" | "sources") => ({
    value: [...(when[name] ?? [])],
    onChange: (list: string[]) => bind(name).change(list.length === 0 ? undefined : list),
  });
  const bindAmount = (name: "costOver" | "amountLeftUnder") => ({
    ...omitUndefined({ first: when[name] }),
    onAmount: bind(name).change,
  });
  const sources = optionsOf("report.source", ruleSources);
  const named = printers.map(({ name }) => ({ value: name, label: printerName(name) }));
  const groups = bindList("groups");
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="sm">
      <UnitsInput
        kind="group"
        label={say("rule.groups")}
        description=""
        words={groups.value}
        change={groups.onChange}
      />
      <TagsInput label={say("rule.departments")} {...bindList("departments")} />
      <CountInput label={say("rule.pages-over")} {...bind("pagesOver")} />
      <CountInput label={say("rule.color-pages-over")} {...bind("colorPagesOver")} />
      <OneOrAny
        label={say("rule.color")}
        values={[true, false]}
        labelOf={(isSet) => say(isSet ? "rule.if.color" : "rule.if.black")}
        {...bind("color")}
      />
      <OneOrAny
        label={say("rule.sides")}
        values={[true, false]}
        labelOf={(isSet) => say(isSet ? "rule.if.two-sided" : "rule.if.one-sided")}
        {...bind("twoSided")}
      />
      <TextField
        {...labelled("rule.title-like")}
        value={when.title ?? ""}
        change={(text) => bind("title").change(text || undefined)}
        maxLength={maxLengthOf("PUT /api/v1/rules", "rules.when.title") - "**".length}
      />
      <MoneyInput label={say("rule.cost-over")} {...bindAmount("costOver")} />
      <OneOrAny label={say("rule.size")} values={sizes} labelOf={nameSize} {...bind("size")} />
      <OneOrAny
        label={say("rule.format")}
        values={ruleFormats}
        labelOf={(format) => say(`report.format.${format}`)}
        {...bind("format")}
      />
      <HoursFields {...bind("hours")} />
      <MultiSelect label={say("rule.sources")} data={sources} {...bindList("sources")} />
      <OneOrAny
        label={say("rule.label")}
        values={labels}
        labelOf={(label) => say(`rule.if.label.${label}`)}
        {...bind("label")}
      />
      <CountInput label={say("rule.pages-left")} min={1} {...bind("pagesLeftUnder")} />
      <CountInput label={say("rule.color-pages-left")} min={1} {...bind("colorPagesLeftUnder")} />
      <MoneyInput label={say("rule.amount-left")} {...bindAmount("amountLeftUnder")} />
      <MultiSelect
        label={say("rule.printers")}
        data={named}
        searchable
        limit={50}
        {...bindList("printers")}
      />
    </SimpleGrid>
  );
}

const nameSize = (size: string): string => (size === "letter" ? "Letter" : size.toUpperCase());

interface OneOrAnyProps<Value> {
  readonly label: string;
  readonly values: readonly Value[];
  readonly labelOf: (value: Value) => string;
  readonly value: string | boolean | undefined;
  readonly change: (value: NoInfer<Value> | undefined) => void;
}

/** A drop-down for a condition that holds for every job while nothing is chosen. */
function OneOrAny<Value>({ label, values, labelOf, value, change }: OneOrAnyProps<Value>) {
  const { say } = useWords();
  return (
    <Select
      label={label}
      placeholder={say("rule.any")}
      value={value?.toString() ?? null}
      clearable
      data={values.map((each) => ({ value: String(each), label: labelOf(each) }))}
      onChange={(chosen) => change(values.find((each) => String(each) === chosen))}
    />
  );
}

/** From and to fields for a rule's hours. Clearing either makes the rule apply at any time. */
function HoursFields({ value: hours, change: put }: Bound<Conditions["hours"]>) {
  const { say } = useWords();
  const renderTime = (field: "from" | "to", label: string) => (
    <TextField
      type="time"
      label={label}
      value={hours?.[field] ?? ""}
      change={(value) =>
        put(value === "" ? undefined : { from: "08:00", to: "18:00", ...hours, [field]: value })
      }
    />
  );
  return (
    <>
      {renderTime("from", say("rule.hours.from"))}
      {renderTime("to", say("rule.hours.to"))}
    </>
  );
}
