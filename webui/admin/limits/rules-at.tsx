// Print rules that can apply at one printer, in their order, each switched on and off.
import { Anchor, Group, Skeleton, Stack, Switch, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { actionIn, conditionsOf, type Rule } from "./rule-words.ts";

export function RulesAt({ printer }: { readonly printer: string }) {
  const words = useWords();
  const { say } = words;
  const { data } = useQuery({ queryKey: ["rules"], queryFn: () => ask("GET /api/v1/rules") });
  const { mutate, error } = useAct((rules: readonly Rule[]) =>
    ask("PUT /api/v1/rules", { body: { rules: rules as never, version: data?.now.version ?? 0 } }),
  );
  if (!data) return <Skeleton h={120} />;
  const { rules } = data.now;
  const here = rules.filter(({ when }) => when.printers === undefined || when.printers.includes(printer));
  const turn = (rule: Rule): void => {
    const { off, ...on } = rule;
    mutate(rules.map((each) => (each.id === rule.id ? (off ? on : { ...rule, off: true }) : each)));
  };
  return (
    <Stack>
      {here.length === 0 && <Text c="dimmed">{say("printer.rules.none")}</Text>}
      {here.map((rule) => {
        const sentence = say("rule.sentence", {
          when: conditionsOf(words, rule),
          act: actionIn(words, rule),
        });
        return (
          <Group key={rule.id} justify="space-between" wrap="nowrap">
            <Anchor
              component={Link}
              href={`/admin/rules?open=${encodeURIComponent(rule.id)}`}
              c="inherit"
              style={{ overflowWrap: "anywhere" }}
            >
              {rule.title ?? sentence}
            </Anchor>
            <Switch
              aria-label={say("rule.on", { name: rule.title ?? sentence })}
              checked={!rule.off}
              onChange={() => turn(rule)}
            />
          </Group>
        );
      })}
      <ProblemNotice error={error} />
      <Anchor component={Link} href="/admin/rules?add=1">
        {say("rule.add")}
      </Anchor>
    </Stack>
  );
}
