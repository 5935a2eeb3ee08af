// The tab "Security": who holds a role, what is locked, what needs approval, and how long things are kept.
import { SimpleGrid, Spoiler, Stack } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { ApprovalThresholds } from "../integrations/approvals.tsx";
import { Facts } from "../parts/facts.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { accountUrl } from "../parts/urls.ts";
import { PrivacySections } from "../privacy/privacy.tsx";
import { LocksSection } from "../sign-in/locks.tsx";

export function SecurityPage() {
  return (
    <SimpleGrid cols={{ base: 1, lg: 2 }} spacing={48} verticalSpacing="md">
      <PageHead />
      <Stack>
        <RoleHolders />
        <Allowed to="settings.change">
          <ApprovalThresholds />
        </Allowed>
        <LocksSection />
      </Stack>
      <Allowed to="settings.change">
        <PrivacySections />
      </Allowed>
    </SimpleGrid>
  );
}

function RoleHolders() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/users", {
    query: { withRole: true, sort: "name", limit: 1_000 },
  });
  const { users = [], total = 0 } = data ?? {};
  const held = [...new Set(users.flatMap(({ roles }) => roles))].sort();
  return (
    <Section title={say("security.roles")} id="roles">
      <Facts
        facts={held.map((role) => [
          say(`roles.${role}`),
          <Spoiler key={role} maxHeight={120} showLabel={say("security.more")} hideLabel={say("page.close")}>
            {users
              .filter(({ roles }) => roles.includes(role))
              .map(({ login, name, scope }) => (
                <div key={login}>
                  <PageLink href={accountUrl(login)} display="inline-block" my={0} py={2}>
                    {name || login}
                  </PageLink>
                  {scope && <Hint>{[scope.sites ?? [], scope.departments ?? []].flat().join(", ")}</Hint>}
                </div>
              ))}
          </Spoiler>,
        ])}
      />
      {total > users.length && <Hint>{say("security.roles.cut", { n: total - users.length })}</Hint>}
      <ProblemNotice error={error} />
    </Section>
  );
}
