// What a card says of a group's print rules.
import { Stack } from "@mantine/core";
import type { ReactNode } from "react";
import { usePermissions } from "#admin/parts/permissions.tsx";
import { toLowerStart, toUpperStart } from "#words/format.ts";
import { describeConditions, describeRuleAction, type Rule } from "../rule-words.ts";
import { useRuleWords } from "../use-rule-words.ts";
import classes from "./cards.module.css";
import type { Part } from "./line.tsx";
import { type Card, useOverview } from "./overview.ts";
import { Opener, useClose } from "./sentence.tsx";

/** Names a group's only rule, or counts its rules and lists them on a click. */
export function useRulePart(card: Card, open: (id: string) => void): Part | undefined {
  const mayChange = usePermissions()("prices.change");
  const words = useRuleWords();
  const rules = useOverview().rules.filter(({ id }) => card.rules.includes(id));
  const describe = (rule: Rule): string => {
    const { groups: _groups, ...when } = rule.when;
    const conditions = describeConditions(words, { when });
    return words.say("may.rule.text", {
      when: toLowerStart(conditions),
      act: toLowerStart(describeRuleAction(words, rule)),
    });
  };
  const toButton = (rule: Rule, label: string): ReactNode => (
    <RuleButton key={rule.id} label={label} open={mayChange ? () => open(rule.id) : undefined} />
  );
  const [only, another] = rules;
  if (!another)
    return only && { label: describe(only), isSentence: true, toWord: (label) => toButton(only, label) };
  return {
    label: words.say("may.rules", { n: rules.length }),
    toWord: (label) => (
      <Opener className={classes.word} label={label} title={label}>
        <Stack gap="xs" align="flex-start">
          {rules.map((rule) => toButton(rule, toUpperStart(describe(rule))))}
        </Stack>
      </Opener>
    ),
  };
}

function RuleButton({ label, open }: { readonly label: string; readonly open: (() => void) | undefined }) {
  const closeList = useClose();
  if (!open) return <b className={classes.fixed}>{label}</b>;
  const press = (): void => {
    closeList();
    open();
  };
  return (
    <button type="button" className={classes.word} aria-haspopup="dialog" onClick={press}>
      {label}
    </button>
  );
}
