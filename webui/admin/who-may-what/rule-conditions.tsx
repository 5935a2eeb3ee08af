// Fields for a print rule's conditions: who prints, what, where and when. A job must match all that are
// filled in.
import { MultiSelect, NumberInput, Select, SimpleGrid, TagsInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { useWords } from "../../shared/words.tsx";
import { printersQuery } from "../parts/queries.ts";
import { UnitsInput } from "../parts/unit-input.tsx";
import { type Rule, ruleFormats, ruleSources } from "./rule-words.ts";

const sizes = ["a3", "a4", "a5", "letter"] as const;

interface ConditionsProps {
  readonly when: Rule["when"];
  readonly change: (when: Rule["when"]) => void;
}

export function RuleConditions({ when, change }: ConditionsProps) {
  const { say, printerName } = useWords();
  const { data: printers = [] } = useQuery(printersQuery);
  const setCondition = <K extends keyof Rule["when"]>(key: K, value: Rule["when"][K] | undefined): void => {
    const { [key]: _before, ...rest } = when;
    change(value === undefined ? rest : { ...rest, [key]: value });
  };
  const renderCount = (key: "pagesOver" | "colorPagesOver", label: string) => (
    <NumberInput
      label={label}
      value={when[key] ?? ""}
      onChange={(typed) => setCondition(key, typeof typed === "number" ? typed : undefined)}
      min={0}
      max={1_000_000}
      allowDecimal={false}
    />
  );
  const renderYesNo = (key: "color" | "twoSided", label: string, yes: string, no: string) => (
    <Select
      label={label}
      value={when[key] === undefined ? null : String(when[key])}
      placeholder={say("rule.any")}
      clearable
      data={[
        { value: "true", label: yes },
        { value: "false", label: no },
      ]}
      onChange={(value) => setCondition(key, value === null ? undefined : value === "true")}
    />
  );
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="sm">
      <UnitsInput
        kind="group"
        label={say("rule.groups")}
        description=""
        words={when.groups ?? []}
        change={(list) => setCondition("groups", list.length === 0 ? undefined : list)}
      />
      <TagsInput
        label={say("rule.departments")}
        value={[...(when.departments ?? [])]}
        onChange={(list) => setCondition("departments", list.length === 0 ? undefined : list)}
      />
      {renderCount("pagesOver", say("rule.pages-over"))}
      {renderCount("colorPagesOver", say("rule.color-pages-over"))}
      {renderYesNo("color", say("rule.color"), say("rule.if.color"), say("rule.if.black"))}
      {renderYesNo("twoSided", say("rule.sides"), say("rule.if.two-sided"), say("rule.if.one-sided"))}
      <TextField
        label={say("rule.title-like")}
        description={say("rule.title-like.hint")}
        value={when.title ?? ""}
        change={(text) => setCondition("title", text === "" ? undefined : text)}
        maxLength={maxLengthOf("PUT /api/v1/rules", "rules.when.title") - "**".length}
      />
      <MoneyInput
        label={say("rule.cost-over")}
        {...omitUndefined({ first: when.costOver })}
        onAmount={(amount) => setCondition("costOver", amount)}
      />
      <Select
        label={say("rule.size")}
        placeholder={say("rule.any")}
        value={when.size ?? null}
        clearable
        data={sizes.map((size) => ({
          value: size,
          label: size === "letter" ? "Letter" : size.toUpperCase(),
        }))}
        onChange={(value) =>
          setCondition(
            "size",
            sizes.find((size) => size === value),
          )
        }
      />
      <Select
        label={say("rule.format")}
        placeholder={say("rule.any")}
        value={when.format ?? null}
        clearable
        data={ruleFormats.map((format) => ({ value: format, label: say(`report.format.${format}`) }))}
        onChange={(value) => setCondition("format", value ?? undefined)}
      />
      <HoursFields when={when} put={(hours) => setCondition("hours", hours)} />
      <SourceAndQuotaFields when={when} set={setCondition} />
      <MultiSelect
        label={say("rule.printers")}
        value={[...(when.printers ?? [])]}
        data={printers.map(({ name }) => ({ value: name, label: printerName(name) }))}
        searchable
        limit={50}
        onChange={(list) => setCondition("printers", list.length === 0 ? undefined : list)}
      />
    </SimpleGrid>
  );
}

interface FieldsProps extends Pick<ConditionsProps, "when"> {
  readonly set: <K extends keyof Rule["when"]>(key: K, value: Rule["when"][K] | undefined) => void;
}

const labels = ["confidential", "none"] as const;

/** Fields for how the job arrived, how it is labelled, and what its owner's quotas have left. */
function SourceAndQuotaFields({ when, set }: FieldsProps) {
  const { say } = useWords();
  const renderLeft = (key: "pagesLeftUnder" | "colorPagesLeftUnder", label: string) => (
    <NumberInput
      label={label}
      value={when[key] ?? ""}
      onChange={(typed) => set(key, typeof typed === "number" ? typed : undefined)}
      min={1}
      max={1_000_000}
      allowDecimal={false}
    />
  );
  return (
    <>
      <MultiSelect
        label={say("rule.sources")}
        value={[...(when.sources ?? [])]}
        data={ruleSources.map((source) => ({ value: source, label: say(`report.source.${source}`) }))}
        onChange={(list) =>
          set(
            "sources",
            list.length === 0 ? undefined : ruleSources.filter((source) => list.includes(source)),
          )
        }
      />
      <Select
        label={say("rule.label")}
        placeholder={say("rule.any")}
        value={when.label ?? null}
        clearable
        data={labels.map((label) => ({ value: label, label: say(`rule.if.label.${label}`) }))}
        onChange={(value) =>
          set(
            "label",
            labels.find((label) => label === value),
          )
        }
      />
      {renderLeft("pagesLeftUnder", say("rule.pages-left"))}
      {renderLeft("colorPagesLeftUnder", say("rule.color-pages-left"))}
      <MoneyInput
        label={say("rule.amount-left")}
        {...omitUndefined({ first: when.amountLeftUnder })}
        onAmount={(amount) => set("amountLeftUnder", amount)}
      />
    </>
  );
}

type RuleHours = NonNullable<Rule["when"]["hours"]>;

/** From and to fields for a rule's hours. Clearing either makes the rule apply at any time. */
function HoursFields({
  when: { hours },
  put,
}: Pick<ConditionsProps, "when"> & { readonly put: (hours: RuleHours | undefined) => void }) {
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
