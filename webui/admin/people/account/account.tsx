// Page of one user: who they are, their rights, credit and quotas, and their timeline beside their profile.

import { Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";
import { useParams } from "wouter";
import { type CreditAct, CreditDrawer } from "#admin/credit/account-credit.tsx";
import { AccountStatement } from "#admin/credit/statement.tsx";
import { Section } from "#admin/parts/frame/section.tsx";
import { RecordTabs } from "#admin/parts/frame/tabs.tsx";
import { EndingKeys } from "#admin/parts/inputs/ending-keys.tsx";
import { Initials } from "#admin/parts/marks.tsx";
import { Allowed, usePermissions, Withheld } from "#admin/parts/permissions.tsx";
import { RecordColumns, RecordHead } from "#admin/parts/record.tsx";
import { unitUrl } from "#admin/parts/unit-kinds.ts";
import { useUnitNames } from "#admin/parts/unit-names.ts";
import { AccountPrivacy } from "#admin/privacy/account-privacy.tsx";
import { QuotaSection } from "#admin/who-may-what/quotas.tsx";
import { RightsSentence, UserObstacles, UserRights, UserRules } from "#admin/who-may-what/user-rights.tsx";
import type { UserView } from "#features/people/routes/users.ts";
import { useAddressParams } from "#shared/address.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PendingPage } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { NoGroupNotice } from "../no-group-notice.tsx";
import { RightsOnHold } from "../rights-on-hold.tsx";
import { StandingBadge } from "../standing.tsx";
import { SuspensionNotice } from "../suspension.tsx";
import { PersonTimeline, useWaitingCount } from "../timeline.tsx";
import { AccountActs } from "./account-acts.tsx";
import { AccountFigures } from "./account-figures.tsx";
import { JobActAside } from "./account-jobs.tsx";
import { AccountProfile, AccountSettings } from "./account-profile.tsx";
import { RoleLockout } from "./account-roles.tsx";
import { AccountSecrets } from "./account-secrets.tsx";

export function AccountPage() {
  const { say } = useWords();
  const login = decodeURIComponent(useParams<{ login: string }>().login);
  const { data: user, error } = useApi("GET /api/v1/users/{login}", { params: { login } });
  if (user)
    return (
      <Withheld
        value={user.hasMoreRights ? ["people.change", "cards.change", "roles.give", "local.change"] : []}
      >
        <Account key={`${user.id} ${user.closed}`} user={user} />
      </Withheld>
    );
  return (
    <>
      <RecordHead crumbs={[{ label: say("menu.people"), at: "/admin/accounts" }]} title={login} />
      <PendingPage error={error} />
    </>
  );
}

interface Props {
  readonly user: UserView;
}

function Account({ user }: Props) {
  const { say, money } = useWords();
  const { params, put } = useAddressParams();
  const kind = (["top-up", "grant", "adjustment"] as const).find((each) => each === params.get("edit"));
  const creditAct = kind && { kind, amount: Number(params.get("amount")) || undefined };
  const setCreditAct = (act?: CreditAct): void => put({ edit: act?.kind, amount: act?.amount?.toString() });
  const { titleOf } = useUnitNames("department");
  const { department, login, roles } = user;
  return (
    <>
      <RecordHead
        crumbs={[
          { label: say("menu.people"), at: "/admin/accounts" },
          ...(department ? [{ label: titleOf(department), at: unitUrl("department", department) }] : []),
        ]}
        title={user.name}
        picture={<Initials name={user.name} isLarge />}
        lead={
          user.closed
            ? user.own > 0 && say("admin.account.closed.hint", { amount: money(user.own) })
            : !user.suspension && <RightsSentence user={user} />
        }
        state={<StandingBadge user={user} isPill />}
        subtitle={[...roles.map((role) => say(`roles.${role}`)), department && titleOf(department), login]
          .filter(Boolean)
          .join(" · ")}
      >
        <AccountActs user={user} changeCredit={setCreditAct} />
      </RecordHead>
      <Stack>
        {roles.includes("administrator") && <EndingKeys logins={[login]} />}
        <SuspensionNotice user={user} />
        <RightsOnHold user={user} />
        <RoleLockout user={user} />
        <NoGroupNotice user={user} />
        <AccountFigures user={user} />
        {user.closed ? (
          <ClosedAccount user={user} />
        ) : (
          <AccountTabs user={user} changeCredit={setCreditAct} />
        )}
      </Stack>
      <Allowed to="jobs.see">
        <JobActAside user={user} />
      </Allowed>
      <CreditDrawer user={user} act={creditAct} close={() => setCreditAct(undefined)} />
    </>
  );
}

/** A closed account is addressed by its id, because its login may have been reused. */
function ClosedAccount({ user }: Props) {
  const { say } = useWords();
  const may = usePermissions();
  return (
    <>
      {user.login !== "" && may("people.change") && may("money.correct") && (
        <Text size="sm">{say("admin.account.closed.return")}</Text>
      )}
      <Allowed to="money.see">
        <Section title={say("admin.statement")}>
          <AccountStatement of={user.id} />
        </Section>
      </Allowed>
      <Allowed to="people.change">
        <AccountPrivacy user={user} />
      </Allowed>
    </>
  );
}

function AccountTabs({ user, changeCredit }: Props & { readonly changeCredit: (act: CreditAct) => void }) {
  const { say } = useWords();
  const may = usePermissions();
  const waitingCount = useWaitingCount(user.login);
  const facts = (
    <>
      <AccountProfile user={user} />
      {may("cards.change") && <AccountSecrets user={user} />}
    </>
  );
  const besideFacts = (panel: ReactNode) => <RecordColumns side={facts}>{panel}</RecordColumns>;
  const timeline = (isWaitingOnly: boolean) =>
    besideFacts(<PersonTimeline user={user} isWaitingOnly={isWaitingOnly} changeCredit={changeCredit} />);
  const limits = (
    <>
      <UserObstacles login={user.login} />
      {may("people.change") && (
        <Text size="sm">
          {say("person.groups.give")}{" "}
          <PageLink href="?tab=limits&edit=groups" size="sm" underline="always">
            {say("person.groups.change")}
          </PageLink>
        </Text>
      )}
      <QuotaSection kind="user" name={user.login} />
      <UserRules login={user.login} />
      <UserRights login={user.login} />
    </>
  );
  return (
    <div>
      <RecordTabs
        name={user.name}
        tabs={[
          { key: "history", label: say("record.history"), panel: timeline(false) },
          { key: "waiting", label: say("person.waiting"), count: waitingCount, panel: timeline(true) },
          may("money.see") && {
            key: "statement",
            label: say("admin.statement"),
            panel: besideFacts(<AccountStatement of={user.login} />),
          },
          { key: "limits", label: say("person.limits"), panel: besideFacts(limits) },
          {
            key: "settings",
            label: say("person.settings"),
            panel: besideFacts(<AccountSettings user={user} />),
          },
          may("people.change") && {
            key: "data",
            label: say("privacy.person"),
            panel: besideFacts(<AccountPrivacy user={user} />),
          },
        ]}
      />
    </div>
  );
}
