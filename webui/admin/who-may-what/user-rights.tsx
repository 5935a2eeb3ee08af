// Lists the printer functions that a user is allowed or forbidden to use, each with the user group from which
// that setting comes, and the print rules that can apply to them.
import { Group, Skeleton, Text } from "@mantine/core";
import type { UserView } from "#features/people/routes/users.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { ObstacleList } from "../jobs/obstacle-list.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { markOf, RightMark } from "./right-mark.tsx";
import { describeRule } from "./rule-words.ts";
import { useRuleWords } from "./use-rule-words.ts";

export const useRights = (login: string) =>
  useApi("GET /api/v1/users/{login}/rights", { params: { login } }).data;

/** Says in one sentence where a user's rights let them print, and whether in colour, and if they cannot print now. */
export function RightsSentence({ user: { login, name } }: { readonly user: UserView }) {
  const { say } = useWords();
  const { printers, caveats = [], obstacles } = useRights(login) ?? {};
  if (!printers) return "…";
  const { all, print, color } = printers;
  const where = print === all ? say("person.may.all", { n: all }) : say("person.may.some", { n: print, all });
  const what =
    all === 0
      ? "no-printer"
      : print === 0
        ? "nothing"
        : color === 0
          ? "black"
          : color === print
            ? "color"
            : "some-color";
  const stopped = print > 0 && obstacles && (obstacles[0]?.remedy === "credit" ? "after-paying" : "not-now");
  return (
    <>
      {say(`person.may.${what}`, { name, where, color })} {stopped && <b>{say(`person.may.${stopped}`)} </b>}
      {print > 0 && caveats.map((each) => `${say(`caveat.${each}`)} `)}
      <PageLink href="?tab=limits" size="sm">
        {say("person.may.why")}
      </PageLink>
    </>
  );
}

export function UserObstacles({ login }: { readonly login: string }) {
  const { say } = useWords();
  const obstacles = useRights(login)?.obstacles;
  return (
    obstacles && (
      <Section title={say("person.may.obstacles")}>
        <ObstacleList obstacles={obstacles} login={login} />
      </Section>
    )
  );
}

export function UserRights({ login }: { readonly login: string }) {
  const { say } = useWords();
  const data = useRights(login);
  return (
    <Section title={say("right.of")}>
      {data?.rights.every(({ group }) => group === undefined) && (
        <Text size="sm">{say("person.may.default")}</Text>
      )}
      {!data && <Skeleton h={80} />}
      {data?.rights
        .filter(({ group }) => group !== undefined)
        .map(({ function: name, allowed, never, group = "" }) => (
          <Group key={name} gap="xs" wrap="nowrap">
            <RightMark
              tick={never ? "never" : allowed}
              label={say(`right.${markOf(never ? "never" : allowed)}`)}
            />
            <Text size="sm">
              {say("right.by", {
                right: say(`right.${name}`),
                group: group === "*" ? say("right.everybody") : group,
              })}
            </Text>
          </Group>
        ))}
      <Allowed to="prices.change">
        <PageLink href="/admin/rights" size="sm">
          {say("admin.page.rights")}
        </PageLink>
      </Allowed>
    </Section>
  );
}

/** Whoever may change a rule also reads its conditions, and can open it. */
export function UserRules({ login }: { readonly login: string }) {
  const words = useRuleWords();
  const rules = useRights(login)?.rules ?? [];
  const own = useApi("GET /api/v1/rules", { enabled: usePermissions()("local.change") }).data?.now.rules;
  if (rules.length === 0) return undefined;
  return (
    <Section title={words.say("admin.page.rules")}>
      {rules.map(({ id, sentence }) => {
        const rule = own?.find((each) => each.id === id);
        return rule ? (
          <div key={id} className="wraps">
            <PageLink href={`/admin/rules?open=${encodeURIComponent(id)}`} size="sm">
              {rule.title ?? describeRule(words, rule)}
            </PageLink>
            {rule.title !== undefined && <Hint>{describeRule(words, rule)}</Hint>}
          </div>
        ) : (
          <Text key={id} size="sm" className="wraps">
            {sentence}
          </Text>
        );
      })}
    </Section>
  );
}
