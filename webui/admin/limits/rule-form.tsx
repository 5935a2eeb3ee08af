// Form for one print rule: whom and what it is about, and what happens then.
import { Button, Group, NumberInput, Select, Stack, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { newKey } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked } from "../parts/queries.ts";
import { Conditions } from "./rule-conditions.tsx";
import { RuleTrial } from "./rule-trial.tsx";
import { actionIn, conditionsOf, type Rule } from "./rule-words.ts";

const actions = [
  "black",
  "two-sided",
  "refuse",
  "ask",
  "suggest",
  "redirect",
  "activity",
  "confidential",
  "price",
  "mail",
] as const;
type Act = (typeof actions)[number];

interface Props {
  readonly rule?: Rule;
  readonly isSaving: boolean;
  readonly error: Error | null;
  readonly save: (rule: Rule) => void;
}

export function RuleForm({ rule, isSaving, error, save }: Props) {
  const words = useWords();
  const { say } = words;
  const [title, setTitle] = useState(rule?.title ?? "");
  const [when, setWhen] = useState<Rule["when"]>(rule?.when ?? {});
  const [act, setAct] = useState<Act>(rule?.action.do ?? "two-sided");
  const [value, setValue] = useState(textOf(rule?.action));
  const action = actionWith(act, value.trim());
  const made: Rule | undefined = action && {
    id: rule?.id ?? newKey(),
    when,
    action,
    ...(title.trim() === "" ? {} : { title: title.trim() }),
    ...(rule?.off ? { off: true } : {}),
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (made) save(made);
      }}
    >
      <Stack>
        <TextInput
          label={say("rule.title")}
          value={title}
          onChange={(event) => setTitle(event.currentTarget.value)}
          maxLength={200}
        />
        <Conditions when={when} change={setWhen} />
        <Select
          label={say("rule.then")}
          value={act}
          allowDeselect={false}
          data={actions.map((each) => ({ value: each, label: say(`rule.do.${each}`) }))}
          onChange={(chosen) => {
            setAct(actions.find((each) => each === chosen) ?? act);
            setValue("");
          }}
        />
        <ActionValue act={act} value={value} change={setValue} />
        {made && (
          <Text role="status">
            {say("rule.sentence", { when: conditionsOf(words, made), act: actionIn(words, made) })}
          </Text>
        )}
        {made && <RuleTrial rule={made} />}
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isSaving} disabled={!made}>
            {say(rule ? "page.save" : "rule.add")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

const textOf = (action: Rule["action"] | undefined): string => {
  if (action === undefined) return "";
  if ("printer" in action) return action.printer;
  if ("activity" in action) return action.activity;
  if ("to" in action) return action.to;
  if ("permille" in action) return String(action.permille / 10);
  return "message" in action ? (action.message ?? "") : "";
};

/** undefined: something is missing. */
function actionWith(act: Act, value: string): Rule["action"] | undefined {
  switch (act) {
    case "suggest":
    case "redirect":
      return value === "" ? undefined : { do: act, printer: value };
    case "activity":
      return value === "" ? undefined : { do: act, activity: value };
    case "mail":
      return value.includes("@") ? { do: act, to: value } : undefined;
    case "price":
      return /^\d{1,3}$/.test(value) ? { do: act, permille: 10 * Number(value) } : undefined;
    case "refuse":
    case "ask":
      return { do: act, ...(value === "" ? {} : { message: value }) };
    default:
      return { do: act };
  }
}

function ActionValue({
  act,
  value,
  change,
}: {
  readonly act: Act;
  readonly value: string;
  readonly change: (value: string) => void;
}) {
  const { say } = useWords();
  const { data: printers = [] } = useQuery(printersAsked);
  if (act === "suggest" || act === "redirect")
    return (
      <Select
        label={say("rule.printer")}
        value={value === "" ? null : value}
        data={printers.map(({ name, title }) => ({ value: name, label: title ?? name }))}
        onChange={(chosen) => change(chosen ?? "")}
      />
    );
  if (act === "price")
    return (
      <NumberInput
        label={say("rule.percent")}
        value={value}
        onChange={(typed) => change(String(typed))}
        min={0}
        max={999}
        allowDecimal={false}
        suffix=" %"
      />
    );
  if (act === "mail")
    return (
      <TextInput
        type="email"
        label={say("rule.mail.to")}
        value={value}
        onChange={(event) => change(event.currentTarget.value)}
        maxLength={254}
      />
    );
  if (act !== "activity" && act !== "refuse" && act !== "ask") return null;
  return (
    <TextInput
      label={say(act === "activity" ? "rule.activity" : "rule.message")}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
      maxLength={200}
    />
  );
}
