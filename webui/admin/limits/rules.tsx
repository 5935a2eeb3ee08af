// Page of print rules: plain sentences in their order, switched on and off, moved, and brought back as they were.
import { ActionIcon, Anchor, Button, Card, Group, Skeleton, Stack, Switch, Text } from "@mantine/core";
import { IconArrowDown, IconArrowUp, IconPlus, IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import type { RulesView } from "../../../daemon/features/limits/routes/rules.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside, useBeside } from "../parts/aside.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { RuleForm } from "./rule-form.tsx";
import { actionIn, conditionsOf, type Rule } from "./rule-words.ts";

export function Rules() {
  const { say } = useWords();
  const { data, error, refetch } = useQuery({ queryKey: ["rules"], queryFn: () => ask("GET /api/v1/rules") });
  const beside = useBeside();
  const act = useAct((rules: readonly Rule[]) =>
    ask("PUT /api/v1/rules", { body: { rules: rules as never, version: data?.now.version ?? 0 } }),
  );
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  const rules = data?.now.rules ?? [];
  const open = rules.find(({ id }) => id === beside.open);
  const save = (rule: Rule): void =>
    act.mutate(
      rules.some(({ id }) => id === rule.id)
        ? rules.map((each) => (each.id === rule.id ? rule : each))
        : [...rules, rule],
      {
        onSuccess: beside.close,
      },
    );
  return (
    <>
      <PageHead title={say("admin.page.rules")} hint={say("rule.hint")}>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
          {say("rule.add")}
        </Button>
      </PageHead>
      {!data && <Skeleton h={160} />}
      {data && rules.length === 0 && <Text c="dimmed">{say("rule.none")}</Text>}
      <Stack gap="sm" component="ol" p={0} m={0} style={{ listStyle: "none" }}>
        {rules.map((rule, at) => (
          <li key={rule.id}>
            <RuleCard
              rule={rule}
              href={beside.addressOf(rule.id)}
              change={(changed) =>
                act.mutate(rules.flatMap((each) => (each.id === rule.id ? (changed ?? []) : [each])))
              }
              {...(at > 0 ? { up: () => act.mutate(swapped(rules, at - 1)) } : {})}
              {...(at < rules.length - 1 ? { down: () => act.mutate(swapped(rules, at)) } : {})}
            />
          </li>
        ))}
      </Stack>
      <ProblemNotice error={act.error} />
      {data && <Before versions={data.before} restore={(version) => act.mutate(version.rules)} />}
      <Aside title={say("rule.add")} opened={beside.adding} close={beside.close}>
        <RuleForm isSaving={act.isPending} error={act.error} save={save} />
      </Aside>
      <Aside title={open?.title ?? say("rule.change")} opened={open !== undefined} close={beside.close}>
        {open && (
          <RuleForm key={open.id} rule={open} isSaving={act.isPending} error={act.error} save={save} />
        )}
      </Aside>
    </>
  );
}

/** The rule at this place and the one behind it change places. */
const swapped = (rules: readonly Rule[], at: number): readonly Rule[] => [
  ...rules.slice(0, at),
  ...rules.slice(at, at + 2).toReversed(),
  ...rules.slice(at + 2),
];

interface CardProps {
  readonly rule: Rule;
  readonly href: string;
  /** undefined: it goes. */
  readonly change: (rule: Rule | undefined) => void;
  readonly up?: () => void;
  readonly down?: () => void;
}

function RuleCard({ rule, href, change, up, down }: CardProps) {
  const words = useWords();
  const { say } = words;
  const { off, ...on } = rule;
  const name = rule.title ?? actionIn(words, rule);
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="sm">
      <Group justify="space-between" wrap="nowrap" align="flex-start">
        <div style={{ minWidth: 0, opacity: off ? 0.6 : 1 }}>
          <Anchor component={Link} href={href} c="inherit" fw={550}>
            {name}
          </Anchor>
          <Text size="sm" c="dimmed" style={{ overflowWrap: "anywhere" }}>
            {say("rule.sentence", { when: conditionsOf(words, rule), act: actionIn(words, rule) })}
          </Text>
        </div>
        <Group gap={4} wrap="nowrap">
          <Switch
            aria-label={say("rule.on", { name })}
            checked={!off}
            onChange={(event) => change(event.currentTarget.checked ? on : { ...rule, off: true })}
          />
          <ActionIcon
            variant="subtle"
            size="lg"
            aria-label={say("rule.up", { name })}
            disabled={!up}
            onClick={up}
          >
            <IconArrowUp size={18} aria-hidden />
          </ActionIcon>
          <ActionIcon
            variant="subtle"
            size="lg"
            aria-label={say("rule.down", { name })}
            disabled={!down}
            onClick={down}
          >
            <IconArrowDown size={18} aria-hidden />
          </ActionIcon>
          <ActionIcon
            variant="subtle"
            size="lg"
            color="red"
            aria-label={say("rule.remove", { name })}
            onClick={() => change(undefined)}
          >
            <IconTrash size={18} aria-hidden />
          </ActionIcon>
        </Group>
      </Group>
    </Card>
  );
}

/** Earlier versions, each brought back with one click. */
function Before({
  versions,
  restore,
}: {
  readonly versions: readonly RulesView[];
  readonly restore: (version: RulesView) => void;
}) {
  const { say, when } = useWords();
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
              by: version.by ?? "",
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
