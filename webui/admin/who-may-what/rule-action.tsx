// The line of a print rule's action: which one it is, its terms, and where it works only in part.
import { Select } from "@mantine/core";
import { useContext } from "react";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { defined } from "#words/defined.ts";
import { fill, isKey } from "#words/index.ts";
import { noteKeyOf } from "#words/printing/rule-note.ts";
import { CountInput } from "../parts/inputs/count-input.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { RadioField } from "../parts/inputs/radio-field.tsx";
import { GroupInput, UnitInput } from "../parts/inputs/unit-input.tsx";
import { usePrinters } from "../parts/queries.ts";
import classes from "./rule.module.css";
import { ChipClause, Editor, OpenChipContext, Palette } from "./rule-line.tsx";
import { buildActionClause, type Rule } from "./rule-words.ts";
import { useRuleWords } from "./use-rule-words.ts";

type Action = Rule["action"];
type ActionOf<Kind extends Action["do"]> = Extract<Action, { do: Kind }>;

/** The columns of the palette, with the terms that each action has when it is chosen. */
const topics = {
  change: { black: {}, "two-sided": {}, redirect: { printer: "" }, watermark: {}, confidential: {} },
  stop: { suggest: { printer: "" }, ask: {}, approve: { approver: { kind: "class-head" } }, refuse: {} },
  other: { price: { permille: 500 }, activity: { activity: "" }, mail: { to: "" } },
} as const;

const firstTerms: { [Kind in Action["do"]]: Omit<ActionOf<Kind>, "do"> } = {
  ...topics.change,
  ...topics.stop,
  ...topics.other,
};

export function lacksTerms(action: Action): boolean {
  if ("printer" in action) return action.printer === "";
  if ("activity" in action) return action.activity.trim() === "";
  if ("to" in action) return !/^\S+@\S+\.\S{2,}$/.test(action.to);
  if ("permille" in action) return Number.isNaN(action.permille);
  return "approver" in action && "name" in action.approver && action.approver.name.trim() === "";
}

export function RuleAction({ value: action, change, when }: Bound<Action> & Pick<Rule, "when">) {
  const words = useRuleWords();
  const { say } = words;
  const open = useContext(OpenChipContext).change;
  const choose = (kind: Action["do"]): void => {
    if (kind === action.do) return;
    const chosen = { do: kind, ...firstTerms[kind] } as Action;
    change(chosen);
    if (lacksTerms(chosen)) open("terms");
  };
  const partly = noteKeyOf(when, action.do);
  return (
    <li className={classes.action}>
      <span>{say("rule.lead.then")}</span>
      <p>
        <ChipClause
          clause={buildActionClause(words, action)}
          chips={["action", "terms"]}
          isMissing={lacksTerms(action)}
        />
        .
      </p>
      <Palette
        chip="action"
        columns={(["change", "stop", "other"] as const).map((topic) => ({
          title: say(`rule.topic.${topic}`),
          values: (Object.keys(topics[topic]) as Action["do"][]).filter(
            (kind) => words.charges || kind !== "price",
          ),
        }))}
        labelOf={(kind) => say(`rule.do.${kind}`)}
        chosen={action.do}
        choose={choose}
      />
      <Editor chip="terms" label={say(`rule.do.${action.do}`)}>
        <TermsFields value={action} change={change} />
      </Editor>
      {isKey(partly) && <Hint className={classes.partly}>{fill(words.language, partly, {})}</Hint>}
    </li>
  );
}

function TermsFields({ value: action, change }: Bound<Action>) {
  const { say } = useWords();
  switch (action.do) {
    case "suggest":
    case "redirect":
      return <PrinterField value={action.printer} change={(printer) => change({ ...action, printer })} />;
    case "activity":
      return (
        <UnitInput
          kind="activity"
          value={action.activity}
          change={(activity) => change({ ...action, activity })}
        />
      );
    case "mail":
      return (
        <TextField
          inputMode="email"
          label={say("rule.mail.to")}
          value={action.to}
          change={(to) => change({ ...action, to: to.trim() })}
          maxLength={maxLengthOf("PUT /api/v1/rules", "rules.action.to")}
        />
      );
    case "price":
      return (
        <CountInput
          label={say("rule.percent")}
          max={1000}
          suffix=" %"
          value={lacksTerms(action) ? undefined : action.permille / 10}
          change={(percent = Number.NaN) => change({ ...action, permille: Math.round(10 * percent) })}
        />
      );
    case "approve":
      return (
        <ApproverFields value={action.approver} change={(approver) => change({ ...action, approver })} />
      );
    case "watermark":
    case "refuse":
    case "ask":
      return <MessageFields value={action} change={change} />;
    default:
      firstTerms[action.do] satisfies Record<string, never>;
      return null;
  }
}

function PrinterField({ value, change }: Bound<string>) {
  const { say, printerName } = useWords();
  const open = useContext(OpenChipContext).change;
  return (
    <Select
      label={say("rule.field.printers")}
      value={value || null}
      data={usePrinters().map(({ name }) => ({ value: name, label: printerName(name) }))}
      searchable
      limit={50}
      onChange={(chosen) => {
        change(chosen ?? value);
        open(undefined);
      }}
    />
  );
}

function MessageFields({ value: action, change }: Bound<ActionOf<"watermark" | "refuse" | "ask">>) {
  const { say } = useWords();
  const isWatermark = action.do === "watermark";
  const put = (terms: object): void => change(defined({ ...action, ...terms }));
  return (
    <>
      <TextField
        label={say(isWatermark ? "rule.watermark.message" : "rule.message")}
        value={action.message ?? ""}
        change={(text) => put({ message: text.trimStart() || undefined })}
        maxLength={
          isWatermark
            ? maxLengthOf("PUT /api/v1/rules", "rules.action(watermark).message")
            : maxLengthOf("PUT /api/v1/rules", "rules.action.message")
        }
      />
      {isWatermark && (
        <CheckboxField
          label={say("rule.watermark.diagonal")}
          value={action.diagonal === true}
          change={(isSet) => put({ diagonal: isSet || undefined })}
        />
      )}
    </>
  );
}

function ApproverFields({ value: approver, change }: Bound<ActionOf<"approve">["approver"]>) {
  const { say } = useWords();
  return (
    <>
      <RadioField
        label={say("rule.approver")}
        values={["class-head", "department-head", "person", "group"] as const}
        labelOf={(kind) => say(`rule.approver.${kind}`)}
        value={approver.kind}
        change={(kind) => change(kind === "person" || kind === "group" ? { kind, name: "" } : { kind })}
      />
      {approver.kind === "person" && (
        <PersonSelect
          label={say("rule.approver.name.person")}
          chosen={approver.name || undefined}
          choose={(name = "") => change({ kind: "person", name })}
        />
      )}
      {approver.kind === "group" && (
        <GroupInput
          label={say("rule.approver.name.group")}
          value={approver.name}
          change={(name) => change({ kind: "group", name })}
        />
      )}
    </>
  );
}
