// Lists the print rules that can apply at one printer, in order, each with an on/off switch.
import { Group, Skeleton, Stack, Switch, Text } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { describeRule, type Rule } from "./rule-words.ts";
import { useRuleWords } from "./use-rule-words.ts";

export function PrinterRules({ printer }: { readonly printer: string }) {
  const words = useRuleWords();
  const { say } = words;
  const { data } = useApi("GET /api/v1/rules");
  const { mutate, error } = useApiAction("PUT /api/v1/rules", (rules: readonly Rule[]) => ({
    body: { rules: [...rules], version: data?.now.version ?? 0 },
  }));
  const seesAll = usePermissions()("prices.change");
  if (!data) return <Skeleton h={120} />;
  const { rules } = data.now;
  const applicable = rules.filter(
    ({ when }) => when.printers === undefined || when.printers.includes(printer),
  );
  const toggleRule = (rule: Rule): void => {
    const { off, ...enabledRule } = rule;
    mutate(rules.map((each) => (each.id === rule.id ? (off ? enabledRule : { ...rule, off: true }) : each)));
  };
  return (
    <Stack>
      {!seesAll && <Text c="dimmed">{say("rule.hint.own")}</Text>}
      {seesAll && applicable.length === 0 && <Text c="dimmed">{say("printer.rules.none")}</Text>}
      <SteadyRows>
        {applicable.map((rule) => {
          const sentence = describeRule(words, rule);
          return (
            <Group key={rule.id} justify="space-between" wrap="nowrap">
              <PageLink
                href={`/admin/rules?open=${encodeURIComponent(rule.id)}`}
                c="inherit"
                className="wraps"
              >
                {rule.title ?? sentence}
              </PageLink>
              <Switch
                aria-label={say("rule.on", { name: rule.title ?? sentence })}
                checked={!rule.off}
                onChange={() => toggleRule(rule)}
              />
            </Group>
          );
        })}
      </SteadyRows>
      <ProblemNotice error={error} />
      <PageLink href="/admin/rules?add=1">{say("rule.add")}</PageLink>
    </Stack>
  );
}
