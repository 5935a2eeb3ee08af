// The sentences about a group's print rules, and the drawer in which a rule is changed.
import { Button, Skeleton } from "@mantine/core";
import { useState } from "react";
import type { RulesView } from "../../../../daemon/features/who-may-what/routes/rules.ts";
import { toLowerStart } from "../../../../daemon/words/print-terms.ts";
import { useApiAction } from "../../../shared/actions.ts";
import { newIdempotencyKey } from "../../../shared/api.ts";
import { useApi } from "../../../shared/queries.ts";
import { LoadError } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { Aside } from "../../parts/drawer.tsx";
import { usePermissions } from "../../parts/permissions.tsx";
import { RuleForm } from "../rule-form.tsx";
import { describeConditions, describeRuleAction, type Rule } from "../rule-words.ts";
import classes from "./cards.module.css";
import { type CardProps, everybody, useOverview } from "./overview.ts";
import { Sentence, useAsOpened } from "./sentence.tsx";
import { useRuleWords } from "../use-rule-words.ts";

export function RuleSentences({ card, open }: CardProps & { readonly open: (id: string) => void }) {
  const mayChange = usePermissions()("prices.change");
  const words = useRuleWords();
  const rules = useOverview().rules.filter(({ id }) => card.rules.includes(id));
  return rules.map((rule) => {
    const { groups: _groups, ...when } = rule.when;
    const conditions = describeConditions(words, { when });
    const label = words.say("may.rule.text", {
      // Conditions that begin with a department's name keep its capital.
      when: when.departments ? conditions : toLowerStart(conditions),
      act: toLowerStart(describeRuleAction(words, rule)),
    });
    const word = mayChange ? (
      <button type="button" className={classes.word} aria-haspopup="dialog" onClick={() => open(rule.id)}>
        {label}
      </button>
    ) : (
      <b className={classes.fixed}>{label}</b>
    );
    return (
      <p key={rule.id}>
        <Sentence text="may.rule" words={{ rule: word }} />
      </p>
    );
  });
}

/** The rule to change. Without `id`, a rule is added after all others. */
export interface OpenRule {
  readonly id?: string;
}

interface FormProps extends CardProps {
  readonly rule: OpenRule | undefined;
  readonly close: () => void;
}

/** A rule has too many fields for the small form beside a word. */
export function RuleDrawer(props: FormProps) {
  const { say } = useWords();
  const { rule, close } = props;
  return (
    <Aside title={say(rule?.id ? "rule.change" : "rule.add")} close={close}>
      {rule && <RuleLoader {...props} />}
    </Aside>
  );
}

function RuleLoader(props: FormProps) {
  const { data, error, isFetchedAfterMount } = useApi("GET /api/v1/rules", { refetchOnMount: "always" });
  if (error && !data) return <LoadError error={error} />;
  return data && isFetchedAfterMount ? <LoadedRuleForm {...props} book={data.now} /> : <Skeleton h={240} />;
}

function LoadedRuleForm({ card, rule: open, close, book }: FormProps & { readonly book: RulesView }) {
  const { say } = useWords();
  const { rules, version } = useAsOpened(book);
  const stored = rules.find((each) => each.id === open?.id);
  const [blank] = useState<Rule>(() => ({
    id: newIdempotencyKey(),
    when: card.name === everybody ? {} : { groups: [card.name] },
    action: { do: "two-sided" },
  }));
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/rules",
    (all: readonly Rule[]) => ({ body: { rules: [...all], version } }),
    close,
  );
  const replace = (rule: Rule): readonly Rule[] => rules.map((each) => (each === stored ? rule : each));
  return (
    <>
      <RuleForm
        rule={stored ?? blank}
        isSaving={isPending}
        error={error}
        save={(rule) => mutate(stored ? replace(rule) : [...rules, rule])}
      />
      {stored && (
        <Button
          mt="xs"
          variant="default"
          disabled={isPending}
          onClick={() => mutate(replace({ ...stored, off: true }))}
        >
          {say("may.rule.off")}
        </Button>
      )}
    </>
  );
}
