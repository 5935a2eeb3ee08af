// Three usual rules to start from. A model only fills the sentence.
import { IconChevronRight, IconCoins, IconCopy, IconPlus, IconPrinter } from "@tabler/icons-react";
import { newIdempotencyKey } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Glyph } from "../parts/marks.tsx";
import classes from "./rule.module.css";
import type { Rule } from "./rule-words.ts";

const models = [
  { name: "paper", Icon: IconCopy, when: { pagesOver: 4 }, action: { do: "two-sided" } },
  { name: "copier", Icon: IconPrinter, when: { pagesOver: 10 }, action: { do: "suggest", printer: "" } },
  { name: "cost", Icon: IconCoins, when: { costOver: 50_000 }, action: { do: "ask" } },
] as const;

/** A rule of one's own has no title yet. */
export function RuleModels({ choose }: { readonly choose: (rule: Rule) => void }) {
  const { say, money, charges } = useWords();
  return (
    <div className={classes.models}>
      {models
        .filter(({ name }) => charges || name !== "cost")
        .map(({ name, Icon, ...rule }) => (
          <button
            key={name}
            type="button"
            className={classes.model}
            onClick={() => choose({ id: newIdempotencyKey(), title: say(`rule.model.${name}`), ...rule })}
          >
            <Glyph Icon={Icon} />
            <span>
              <b>{say(`rule.model.${name}`)}</b>
              {say(`rule.model.${name}.hint`, {
                limit: "costOver" in rule.when ? money(rule.when.costOver) : rule.when.pagesOver,
              })}
            </span>
            <IconChevronRight size={16} aria-hidden />
          </button>
        ))}
      <button
        type="button"
        className={classes.add}
        onClick={() => choose({ id: newIdempotencyKey(), when: {}, action: { do: "two-sided" } })}
      >
        <IconPlus size={16} aria-hidden />
        {say("rule.own")}
      </button>
    </div>
  );
}
