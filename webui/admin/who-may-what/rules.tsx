// Print rules page: lists the rules as sentences, which can be enabled, disabled and reordered, and restores
// earlier versions.
import { ActionIcon, Button, Card, Group, Skeleton, Stack, Text } from "@mantine/core";
import { IconArrowDown, IconArrowUp, IconTrash } from "@tabler/icons-react";
import { useState } from "react";
import type { RulesView } from "#features/who-may-what/routes/rules.ts";
import { useApiAction } from "#shared/actions.ts";
import { AddButton } from "#shared/buttons.tsx";
import { SwitchField } from "#shared/forms/choices.tsx";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, LoadError, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { nameActor } from "#words/actors.ts";
import { containsAllWords, foldForSearch } from "#words/index.ts";
import { useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { JobFieldsSection } from "./job-fields.tsx";
import { RuleDrawer } from "./rule-drawer.tsx";
import { RuleModels } from "./rule-models.tsx";
import { describeRule, describeRuleAction, type Rule } from "./rule-words.ts";
import classes from "./rules.module.css";
import { useRuleWords } from "./use-rule-words.ts";

/** A search field appears above this number of rules. */
const searchThreshold = 20;

export function RulesPage() {
  const words = useRuleWords();
  const { say } = words;
  const [filter, setFilter] = useState("");
  const [model, setModel] = useState<Rule>();
  const { data, error } = useApi("GET /api/v1/rules");
  const seesAll = usePermissions()("prices.change");
  const aside = useAside();
  const saveRules = useApiAction("PUT /api/v1/rules", (rules: readonly Rule[]) => ({
    body: { rules: [...rules], version: data?.now.version ?? 0 },
  }));
  const restore = useApiAction("PUT /api/v1/rules", ({ rules, version }: RulesView) => ({
    body: { rules, version: data?.now.version ?? 0, restores: version },
  }));
  if (error && !data) return <LoadError error={error} />;
  const rules = data?.now.rules ?? [];
  const wanted = foldForSearch(filter).split(" ");
  const found = rules.filter((rule) => {
    const text = `${rule.title ?? ""} ${describeRule(words, rule)}`;
    return containsAllWords(foldForSearch(text), wanted);
  });
  // In a filtered list, a rule would change places with one that the reader cannot see.
  const canReorder = found.length === rules.length;
  const add = (chosen?: Rule): void => {
    setModel(chosen);
    aside.add();
  };
  return (
    <>
      <PageHead hint={say(seesAll ? "rule.hint" : "rule.hint.own")}>
        <AddButton onClick={() => add()}>{say("rule.add")}</AddButton>
      </PageHead>
      {!data && <Skeleton h={160} />}
      {data && rules.length === 0 && <RuleModels choose={add} />}
      {(rules.length > searchThreshold || filter !== "") && (
        <SearchField mb="md" maw={420} value={filter} change={setFilter} />
      )}
      {rules.length > 0 && found.length === 0 && <Text size="sm">{say("table.none")}</Text>}
      <SteadyRows as="ol" className={classes.rules}>
        {found.map((rule, index) => (
          <li key={rule.id}>
            <RuleCard
              words={words}
              rule={rule}
              warning={data?.now.ineffective?.find((each) => each.rule === rule.id)?.sentence}
              href={aside.addressOf(rule.id)}
              change={(changed) =>
                saveRules.mutate(rules.flatMap((each) => (each.id === rule.id ? (changed ?? []) : [each])))
              }
              {...(canReorder && index > 0
                ? { up: () => saveRules.mutate(swapWithNext(rules, index - 1)) }
                : {})}
              {...(canReorder && index < rules.length - 1
                ? { down: () => saveRules.mutate(swapWithNext(rules, index)) }
                : {})}
            />
          </li>
        ))}
      </SteadyRows>
      <ProblemNotice error={saveRules.error ?? restore.error} />
      <Allowed to="settings.change">
        <JobFieldsSection />
      </Allowed>
      {data && <RuleHistory versions={data.before} restore={(version) => restore.mutate(version)} />}
      <RuleDrawer
        open={aside.adding ? { model } : aside.open ? { id: aside.open } : undefined}
        close={aside.close}
      />
    </>
  );
}

/** Swaps the rule at `index` with the next one. */
const swapWithNext = (rules: readonly Rule[], index: number): readonly Rule[] => [
  ...rules.slice(0, index),
  ...rules.slice(index, index + 2).toReversed(),
  ...rules.slice(index + 2),
];

interface CardProps {
  /** Passed down from the page. A card that called `useRuleWords` itself would send a request of its own. */
  readonly words: ReturnType<typeof useRuleWords>;
  readonly rule: Rule;
  /** Why the rule cannot have its effect. */
  readonly warning: string | undefined;
  readonly href: string;
  /** Called with the changed rule, or with undefined to delete it. */
  readonly change: (rule: Rule | undefined) => void;
  readonly up?: () => void;
  readonly down?: () => void;
}

function RuleCard({ words, rule, warning, href, change, up, down }: CardProps) {
  const { say } = words;
  const { off, ...enabledRule } = rule;
  const name = rule.title ?? describeRuleAction(words, rule);
  const buttons = [
    { act: "up", Icon: IconArrowUp, onClick: up },
    { act: "down", Icon: IconArrowDown, onClick: down },
    { act: "remove", Icon: IconTrash, onClick: () => change(undefined), color: "red" },
  ] as const;
  return (
    <Card p="sm">
      <Group justify="space-between" gap="xs" align="flex-start">
        <div style={{ minWidth: 0, flex: "1 1 240px", color: off ? "var(--quoin-dimmed)" : undefined }}>
          <PageLink href={href} c="inherit" fw={550}>
            {name}
          </PageLink>
          <Hint className="wraps">{describeRule(words, rule)}</Hint>
          {warning && <StatusBadge tone="needs">{warning}</StatusBadge>}
        </div>
        <Group gap={4} wrap="nowrap">
          <SwitchField
            aria-label={say("rule.on", { name })}
            value={!off}
            change={(isOn) => change(isOn ? enabledRule : { ...rule, off: true })}
          />
          {buttons.map(({ act, Icon, ...button }) => (
            <ActionIcon
              key={act}
              variant="subtle"
              size="lg"
              aria-label={say(`rule.${act}`, { name })}
              disabled={!button.onClick}
              {...button}
            >
              <Icon size={18} aria-hidden />
            </ActionIcon>
          ))}
        </Group>
      </Group>
    </Card>
  );
}

/** Lists earlier versions of the rules, each with a restore button. */
function RuleHistory({
  versions,
  restore,
}: {
  readonly versions: readonly RulesView[];
  readonly restore: (version: RulesView) => void;
}) {
  const { say, when, language } = useWords();
  if (versions.length === 0) return null;
  return (
    <Stack gap={4} mt="lg">
      <Text fw={550}>{say("rule.before")}</Text>
      {versions.slice(0, 5).map((version) => (
        <Group key={version.version} gap="sm">
          <Text size="sm" className="figures">
            {say("rule.version", {
              n: version.rules.length,
              at: version.at === undefined ? "" : when(version.at),
              by: nameActor(language, version, "within"),
            })}
          </Text>
          <Button size="compact-sm" variant="default" onClick={() => restore(version)}>
            {say("rule.restore")}
          </Button>
        </Group>
      ))}
    </Stack>
  );
}
