// Form for one print rule: its conditions and its action.
import { NumberInput, Select, Text } from "@mantine/core";
import { CheckboxField } from "../../shared/choices.tsx";
import { useFields } from "../../shared/fields.ts";
import { type Bound, Form, FormFoot, TextField } from "../../shared/form.tsx";
import { newIdempotencyKey } from "../../shared/api.ts";
import { maxLengthOf } from "../../shared/limits.ts";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { Hint } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { usePrinters } from "../parts/queries.ts";
import { type Approver, ApproverFields } from "./rule-approver.tsx";
import { RuleConditions } from "./rule-conditions.tsx";
import { RuleTrial } from "./rule-trial.tsx";
import { describeRule, type Rule, toTitlePattern } from "./rule-words.ts";
import { useRuleWords } from "./use-rule-words.ts";

const actions = [
  "black",
  "two-sided",
  "refuse",
  "ask",
  "approve",
  "suggest",
  "redirect",
  "activity",
  "confidential",
  "watermark",
  "price",
  "mail",
] as const;
type ActionKind = (typeof actions)[number];

interface Props {
  readonly rule?: Rule;
  readonly isSaving: boolean;
  readonly error: Error | null;
  readonly save: (rule: Rule) => void;
}

export function RuleForm({ rule, isSaving, error, save }: Props) {
  const words = useRuleWords();
  const { say, optionsOf } = words;
  const form = useFields({
    title: rule?.title ?? "",
    when: (rule?.when ?? {}) as Rule["when"],
    kind: (rule?.action.do ?? "two-sided") as ActionKind,
    value: actionValueOf(rule?.action),
    approver: (rule?.action.do === "approve" ? rule.action.approver : { kind: "class-head" }) as Approver,
    isDiagonal: rule?.action.do === "watermark" && rule.action.diagonal === true,
  });
  const { title, when, kind, value, approver, isDiagonal } = form.values;
  const action = buildAction(kind, value.trim(), approver, isDiagonal);
  const { title: typedName = "", ...conditions } = when;
  const draft: Rule | undefined = action && {
    id: rule?.id ?? newIdempotencyKey(),
    when: { ...conditions, ...omitUndefined({ title: toTitlePattern(typedName, rule?.when.title) }) },
    action,
    ...(title.trim() === "" ? {} : { title: title.trim() }),
    ...(rule?.off ? { off: true } : {}),
  };
  return (
    <Form
      action={{ isPending: isSaving, error }}
      isReady={draft !== undefined}
      onSubmit={() => draft && save(draft)}
    >
      <TextField
        label={say("rule.title")}
        {...form.bind("title")}
        maxLength={maxLengthOf("PUT /api/v1/rules", "rules.title")}
      />
      <RuleConditions {...form.bind("when")} />
      <SelectField
        label={say("rule.then")}
        value={kind}
        data={optionsOf("rule.do", actions)}
        change={(kind) => form.setValues({ kind, value: "" })}
      />
      <ActionValueInput act={kind} {...form.bind("value")} />
      {kind === "watermark" && (
        <CheckboxField label={say("rule.watermark.diagonal")} {...form.bind("isDiagonal")} />
      )}
      {kind === "approve" && <ApproverFields {...form.bind("approver")} />}
      {draft && <Text role="status">{describeRule(words, draft)}</Text>}
      {draft && <RuleTrial rule={draft} />}
      <FormFoot label={say(rule ? "page.save" : "rule.add")} />
    </Form>
  );
}

const actionValueOf = (action: Rule["action"] | undefined): string => {
  if (action === undefined) return "";
  if ("printer" in action) return action.printer;
  if ("activity" in action) return action.activity;
  if ("to" in action) return action.to;
  if ("permille" in action) return String(action.permille / 10);
  return "message" in action ? (action.message ?? "") : "";
};

/** Builds a rule's action. Returns undefined if the value that it needs is missing or invalid. */
function buildAction(
  kind: ActionKind,
  value: string,
  approver: Approver,
  isDiagonal: boolean,
): Rule["action"] | undefined {
  switch (kind) {
    case "approve":
      return "name" in approver && approver.name.trim() === "" ? undefined : { do: kind, approver };
    case "suggest":
    case "redirect":
      return value === "" ? undefined : { do: kind, printer: value };
    case "activity":
      return value === "" ? undefined : { do: kind, activity: value };
    case "mail":
      return value.includes("@") ? { do: kind, to: value } : undefined;
    case "price":
      return /^\d{1,3}$/.test(value) ? { do: kind, permille: 10 * Number(value) } : undefined;
    case "watermark":
      return {
        do: kind,
        ...omitUndefined({ message: value || undefined, diagonal: isDiagonal || undefined }),
      };
    case "refuse":
    case "ask":
      return { do: kind, ...(value === "" ? {} : { message: value }) };
    default:
      return { do: kind };
  }
}

function ActionValueInput({ act, value, change }: Bound<string> & { readonly act: ActionKind }) {
  const { say } = useWords();
  const printers = usePrinters();
  if (act === "suggest" || act === "redirect")
    return (
      <Select
        label={say("rule.printer")}
        value={value === "" ? null : value}
        data={printers.map(({ name, title }) => ({ value: name, label: title ?? name }))}
        searchable={printers.length > 20}
        limit={50}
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
      <TextField
        type="email"
        label={say("rule.mail.to")}
        value={value}
        change={change}
        maxLength={maxLengthOf("PUT /api/v1/rules", "rules.action.to")}
      />
    );
  if (act === "watermark")
    return (
      <>
        <Hint>{say("rule.watermark.hint")}</Hint>
        <TextField
          label={say("rule.watermark.message")}
          value={value}
          change={change}
          maxLength={maxLengthOf("PUT /api/v1/rules", "rules.action(watermark).message")}
        />
      </>
    );
  if (act !== "activity" && act !== "refuse" && act !== "ask") return null;
  return (
    <TextField
      label={say(act === "activity" ? "rule.activity" : "rule.message")}
      value={value}
      change={change}
      maxLength={maxLengthOf("PUT /api/v1/rules", "rules.action.message")}
    />
  );
}
