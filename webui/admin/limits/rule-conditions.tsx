// Conditions of a print rule: whose document, what kind, where and when. All that are given have to fit.
import { MultiSelect, NumberInput, Select, SimpleGrid, TagsInput, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { defined } from "../../shared/defined.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked } from "../parts/queries.ts";
import { type Rule, ruleFormats } from "./rule-words.ts";

const sizes = ["a3", "a4", "a5", "letter"] as const;

interface ConditionsProps {
  readonly when: Rule["when"];
  readonly change: (when: Rule["when"]) => void;
}

export function Conditions({ when, change }: ConditionsProps) {
  const { say, printerName } = useWords();
  const { data: printers = [] } = useQuery(printersAsked);
  const put = <K extends keyof Rule["when"]>(key: K, value: Rule["when"][K] | undefined): void => {
    const { [key]: _before, ...rest } = when;
    change(value === undefined ? rest : { ...rest, [key]: value });
  };
  const count = (key: "pagesOver" | "colorPagesOver", label: string) => (
    <NumberInput
      label={label}
      value={when[key] ?? ""}
      onChange={(typed) => put(key, typeof typed === "number" ? typed : undefined)}
      min={0}
      max={1_000_000}
      allowDecimal={false}
    />
  );
  const names = (key: "groups" | "departments", label: string) => (
    <TagsInput
      label={label}
      value={[...(when[key] ?? [])]}
      onChange={(list) => put(key, list.length === 0 ? undefined : list)}
    />
  );
  const yesNo = (key: "color" | "twoSided", label: string, yes: string, no: string) => (
    <Select
      label={label}
      value={when[key] === undefined ? null : String(when[key])}
      placeholder={say("rule.any")}
      clearable
      data={[
        { value: "true", label: yes },
        { value: "false", label: no },
      ]}
      onChange={(value) => put(key, value === null ? undefined : value === "true")}
    />
  );
  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }} spacing="sm">
      {names("groups", say("rule.groups"))}
      {names("departments", say("rule.departments"))}
      {count("pagesOver", say("rule.pages-over"))}
      {count("colorPagesOver", say("rule.color-pages-over"))}
      {yesNo("color", say("rule.color"), say("rule.if.color"), say("rule.if.black"))}
      {yesNo("twoSided", say("rule.sides"), say("rule.if.two-sided"), say("rule.if.one-sided"))}
      <TextInput
        label={say("rule.title-like")}
        description={say("rule.title-like.hint")}
        value={when.title ?? ""}
        onChange={(event) =>
          put("title", event.currentTarget.value === "" ? undefined : event.currentTarget.value)
        }
        maxLength={200}
      />
      <MoneyInput
        label={say("rule.cost-over")}
        {...defined({ first: when.costOver })}
        onAmount={(amount) => put("costOver", amount)}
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
          put(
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
        onChange={(value) => put("format", value ?? undefined)}
      />
      <Hours when={when} put={(hours) => put("hours", hours)} />
      <MultiSelect
        label={say("rule.printers")}
        value={[...(when.printers ?? [])]}
        data={printers.map(({ name }) => ({ value: name, label: printerName(name) }))}
        searchable
        onChange={(list) => put("printers", list.length === 0 ? undefined : list)}
      />
    </SimpleGrid>
  );
}

type RuleHours = NonNullable<Rule["when"]["hours"]>;

/** Emptied, the rule holds at any hour. */
function Hours({
  when: { hours },
  put,
}: Pick<ConditionsProps, "when"> & { readonly put: (hours: RuleHours | undefined) => void }) {
  const { say } = useWords();
  const time = (field: "from" | "to", label: string) => (
    <TextInput
      type="time"
      label={label}
      value={hours?.[field] ?? ""}
      onChange={({ currentTarget: { value } }) =>
        put(value === "" ? undefined : { from: "08:00", to: "18:00", ...hours, [field]: value })
      }
    />
  );
  return (
    <>
      {time("from", say("rule.hours.from"))}
      {time("to", say("rule.hours.to"))}
    </>
  );
}
