// Page of one user: credit and its history, profile, credentials.
import { Anchor, Grid, Group, Skeleton, Stack, Text } from "@mantine/core";
import { IconArrowLeft } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Link, useParams } from "wouter";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { ask } from "../../shared/api.ts";
import { State } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { CloseAccount } from "./account-close.tsx";
import { AccountCredit } from "../credit/account-credit.tsx";
import { AccountPrivacy } from "../privacy/account-privacy.tsx";
import { AccountDelegations } from "./account-delegations.tsx";
import { AccountProfile } from "./account-profile.tsx";
import { AccountRoles } from "./account-roles.tsx";
import { AccountSecrets } from "./account-secrets.tsx";
import { Quotas } from "../limits/quotas.tsx";
import { RightsOf } from "../limits/rights-of.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";
import { Statement } from "../credit/statement.tsx";
import { Timeline } from "./timeline.tsx";
import { useUnitNames } from "../parts/unit-input.tsx";

export function Account() {
  const { say } = useWords();
  const login = decodeURIComponent(useParams<{ login: string }>().login);
  const { titleOf } = useUnitNames("department");
  const {
    data: user,
    error,
    refetch,
  } = useQuery({
    queryKey: ["user", login],
    queryFn: () => ask("GET /api/v1/users/{login}", { params: { login } }),
  });
  if (error && !user)
    return (
      <>
        <Back />
        <PageHead title={login} />
        <Failed error={error} again={() => void refetch()} />
      </>
    );
  return (
    <>
      <Back />
      <PageHead
        title={user?.name ?? login}
        hint={[user?.login, titleOf(user?.department ?? "")].filter(Boolean).join(" · ")}
      >
        {user?.closed && <State tone="unknown">{say("admin.account.closed")}</State>}
        {user?.roles.map((role) => (
          <State key={role} tone="ready">
            {say(`roles.${role}`)}
          </State>
        ))}
      </PageHead>
      {!user && <Skeleton h={320} />}
      {user && (user.closed ? <ClosedAccount user={user} /> : <OpenAccount user={user} />)}
    </>
  );
}

interface Props {
  readonly user: UserView;
}

/** Account of a user who left: credit to pay back, and what is still known. */
function ClosedAccount({ user }: Props) {
  const { say } = useWords();
  return (
    <Columns
      left={
        <>
          <AccountCredit key={user.id} user={user} />
          <Entries of={user.id} />
        </>
      }
      right={
        <>
          <Section title={say("admin.account.closed.title")}>
            <Text>{say("admin.account.closed.hint")}</Text>
          </Section>
          <Allowed to="people.change">
            <AccountPrivacy user={user} />
          </Allowed>
        </>
      }
    />
  );
}

/** First what a desk is asked daily, beside it what is set for the person; then what is seldom needed. */
function OpenAccount({ user }: Props) {
  return (
    <Stack>
      <Columns
        left={
          <>
            <Timeline user={user} />
            <AccountCredit key={user.id} user={user} />
            <Allowed to="cards.change">
              <AccountSecrets user={user} />
            </Allowed>
            <Allowed to="roles.give">
              <AccountRoles key={`${user.id} roles`} user={user} />
            </Allowed>
          </>
        }
        right={
          <>
            <Allowed to="people.change">
              <AccountProfile key={user.id} user={user} />
            </Allowed>
            <Quotas kind="user" name={user.login} />
            <RightsOf login={user.login} />
            <Allowed to="people.change">
              <AccountDelegations user={user} />
              <AccountPrivacy user={user} />
              <CloseAccount user={user} />
            </Allowed>
          </>
        }
      />
      <Entries of={user.login} />
    </Stack>
  );
}

const Columns = ({ left, right }: { readonly left: ReactNode; readonly right: ReactNode }) => (
  <Grid gap="md">
    <Grid.Col span={{ base: 12, lg: 7 }}>
      <Stack>{left}</Stack>
    </Grid.Col>
    <Grid.Col span={{ base: 12, lg: 5 }}>
      <Stack>{right}</Stack>
    </Grid.Col>
  </Grid>
);

/** Entries of the ledger about a user, by login, or by id once they left. */
function Entries({ of }: { readonly of: string }) {
  const { say } = useWords();
  return (
    <Allowed to="money.see">
      <Section title={say("admin.statement")}>
        <Statement of={of} />
      </Section>
    </Allowed>
  );
}

function Back() {
  const { say } = useWords();
  return (
    <Anchor component={Link} href="/admin/accounts" size="sm">
      <Group gap={4} component="span" display="inline-flex">
        <IconArrowLeft size={16} aria-hidden />
        {say("admin.account.back")}
      </Group>
    </Anchor>
  );
}
