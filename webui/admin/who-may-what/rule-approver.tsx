// Fields for whom a print rule asks for approval.
import { SelectField } from "../../shared/select-field.tsx";
import { useWords } from "../../shared/words.tsx";
import { PersonSelect } from "../parts/person-select.tsx";
import { GroupInput } from "../parts/unit-input.tsx";
import type { Rule } from "./rule-words.ts";
import type { Bound } from "../../shared/form.tsx";

export type Approver = Extract<Rule["action"], { do: "approve" }>["approver"];

const kinds = ["class-head", "department-head", "person", "group"] as const;

export function ApproverFields({ value: approver, change }: Bound<Approver>) {
  const { say, labelled, optionsOf } = useWords();
  return (
    <>
      <SelectField
        {...labelled("rule.approver")}
        value={approver.kind}
        data={optionsOf("rule.approver", kinds)}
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
