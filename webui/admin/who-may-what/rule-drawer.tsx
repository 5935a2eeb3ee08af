// The drawer in which a print rule is written or changed: models, then its sentence and what it would have done.

import { ActionIcon, Stack } from "@mantine/core";
import { IconPencil } from "@tabler/icons-react";
import { useState } from "react";
import type { RulesView } from "#features/who-may-what/routes/rules.ts";
import { useApiAction, useToast } from "#shared/actions.ts";
import { useKeptChoice } from "#shared/forms/draft-fields.ts";
import { type Bound, Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, PendingPage } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import classes from "./rule.module.css";
import { lacksTerms, RuleAction } from "./rule-action.tsx";
import { isBlank, RuleConditions } from "./rule-conditions.tsx";
import { Editor, OpenChipContext } from "./rule-line.tsx";
import { RuleModels } from "./rule-models.tsx";
import { RuleTrial } from "./rule-trial.tsx";
import type { Rule } from "./rule-words.ts";

/** The rule to change. Without `id`, a rule is added after all others. */
export interface OpenRule {
  readonly id?: string | undefined;
  /** The model of a new rule, if one was chosen already. */
  readonly model?: Rule | undefined;
  /** Conditions that a new rule begins with. */
  readonly when?: Rule["when"];
}

interface Draft {
  readonly rule: Rule;
  /** The rules as they were when the draft was begun. */
  readonly from: RulesView;
  /** Set once the name was typed. A proposed name is replaced when the rule's action changes. */
  readonly isNamed: boolean;
}

const isComplete = ({ when, action }: Rule): boolean =>
  !Object.values(when).some(isBlank) && !lacksTerms(action);

export function RuleDrawer({
  open,
  close,
}: {
  readonly open: OpenRule | undefined;
  readonly close: () => void;
}) {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/rules", { enabled: open !== undefined });
  const [draft, setDraft] = useState<Draft>();
  const [chip, setChip] = useState<string>();
  if (!open && (draft || chip)) {
    setDraft(undefined);
    setChip(undefined);
  }
  const book = data?.now;
  const stored = book?.rules.find(({ id }) => id === open?.id);
  const rule = draft?.rule ?? stored ?? open?.model;
  const nameOf = ({ action }: Rule): string => say(`rule.do.${action.do}`);
  const change = (changed: Rule, isNamed = draft?.isNamed ?? stored !== undefined): void => {
    const isRenamed = !isNamed && rule !== undefined && changed.action.do !== rule.action.do;
    if (book)
      setDraft({
        from: book,
        ...draft,
        rule: isRenamed ? { ...changed, title: nameOf(changed) } : changed,
        isNamed,
      });
  };
  return (
    <Aside
      title={rule ? rule.title?.trim() || nameOf(rule) : say("rule.new")}
      opened={open !== undefined && (open.id === undefined || rule !== undefined || !book)}
      close={close}
      onEscape={chip === undefined ? undefined : () => setChip(undefined)}
      beside={
        rule && (
          <ActionIcon
            variant="subtle"
            color="gray"
            aria-label={say("rule.rename")}
            onClick={() => setChip("name")}
          >
            <IconPencil size={16} aria-hidden />
          </ActionIcon>
        )
      }
    >
      {open && !book && <PendingPage error={error} height={240} />}
      {open && book && !rule && (
        <Stack>
          <Hint>{say("rule.models")}</Hint>
          <RuleModels choose={(model) => change({ ...model, when: { ...open.when, ...model.when } })} />
        </Stack>
      )}
      {book && rule && (
        <OpenChipContext value={{ value: chip, change: setChip }}>
          <Editor chip="name" label={say("rule.rename")}>
            <TextField
              label={say("rule.title")}
              value={rule.title ?? nameOf(rule)}
              change={(title) => change({ ...rule, title }, true)}
              maxLength={maxLengthOf("PUT /api/v1/rules", "rules.title")}
            />
          </Editor>
          <RuleForm value={rule} change={change} book={book} from={draft?.from ?? book} close={close} />
        </OpenChipContext>
      )}
    </Aside>
  );
}

interface FormProps extends Bound<Rule>, Pick<Draft, "from"> {
  readonly book: RulesView;
  readonly close: () => void;
}

function RuleForm({ value: rule, change, book, from, close }: FormProps) {
  // The draft keeps the rule as a whole. JSON turns a blank number into null.
  const keptRule = useKeptChoice(JSON.stringify(rule), (kept) =>
    change(JSON.parse(kept, (_, value) => value ?? Number.NaN) as Rule),
  );
  const { say } = useWords();
  const toast = useToast();
  const [was, is] = [from, book].map(({ rules }) => rules.find(({ id }) => id === rule.id));
  const { title, ...untitled } = rule;
  const named = title?.trim() || (was ? undefined : say(`rule.do.${rule.action.do}`));
  const saved = named === undefined ? untitled : { ...untitled, title: named };
  const save = useApiAction(
    "PUT /api/v1/rules",
    {
      body: {
        rules: is ? book.rules.map((each) => (each === is ? saved : each)) : [...book.rules, saved],
        // The box refuses the earlier version, so that somebody else's change of this very rule isn't lost.
        version: JSON.stringify(was) === JSON.stringify(is) ? book.version : from.version,
      },
    },
    ({ ineffective }) => {
      close();
      const own = ineffective?.find((each) => each.rule === rule.id);
      if (own) toast({ sentence: own.sentence });
    },
  );
  return (
    <Form action={save} isReady={isComplete(rule)} className={classes.form}>
      <input hidden readOnly {...keptRule} />
      <ol className={classes.sentence}>
        <RuleConditions value={rule.when} change={(when) => change({ ...rule, when })} />
        <RuleAction when={rule.when} value={rule.action} change={(action) => change({ ...rule, action })} />
      </ol>
      {isComplete(rule) && <RuleTrial rule={untitled} />}
      <FormFoot
        label={say(was ? "page.save" : "rule.add.this")}
        cancel={close}
        row={{ className: classes.foot }}
      />
    </Form>
  );
}
