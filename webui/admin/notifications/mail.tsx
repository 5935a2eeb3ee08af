// Mail page: whether mail leaves and the mailbox for documents is read, and the connection to Microsoft or Google.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Redirect } from "wouter";
import type { MailStateView } from "#features/notifications/routes/mail.ts";
import type { OAuthSetupView } from "#features/notifications/routes/mail-oauth.ts";
import { useApiAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import { ActionRow } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, PendingPage, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { SettingGroup } from "../parts/settings/setting-group.tsx";
import { SettingGroupLink, SettingLink } from "../parts/settings/setting-link.tsx";
import { OAuthForm } from "./mail-oauth-form.tsx";
import { MailTrial } from "./mail-trial.tsx";
import { mailQuery } from "./queries.ts";

const providers = ["microsoft", "google"] as const;
const providerNames = { microsoft: "source.cloud.entra", google: "source.cloud.google" } as const;

export function MailPage() {
  const aside = useAside();
  const { data: mail, error } = useQuery(mailQuery);
  const asksForOAuth = useAddressParams().params.get("settings") === "mail-oauth";
  if (asksForOAuth && mail?.oauth) return <Redirect to={`/admin/mail?open=${mail.oauth.provider}`} replace />;
  return (
    <>
      <PageHead />
      {mail ? (
        <Stack>
          {mail.oauth ? (
            <Connection oauth={mail.oauth} change={aside.show} />
          ) : (
            <MailOffer connect={aside.show} />
          )}
          {/* Where only a fallback server uses OAuth, there is no connection whose form could open. */}
          {asksForOAuth && <SettingGroup group="mail-oauth" />}
          <Sending servers={mail.servers} mails={mail.mails} queue={mail.queue} />
          <Reading mailbox={mail.mailbox} oauth={mail.oauth} />
          <SettingGroup group="messages" />
        </Stack>
      ) : (
        <PendingPage error={error} />
      )}
      <MailDrawers mail={mail} />
    </>
  );
}

/** Drawers with the forms for Microsoft and Google. The URL says which one is open. */
export function MailDrawers({ mail }: { readonly mail: MailStateView | undefined }) {
  const { say } = useWords();
  const aside = useAside();
  const open = providers.find((provider) => provider === aside.open);
  return (
    <Aside
      title={open ? say(providerNames[open]) : ""}
      opened={open !== undefined}
      close={aside.close}
      size={680}
    >
      {open && mail && <OAuthForm provider={open} saved={mail.oauth} done={aside.close} />}
    </Aside>
  );
}

export function MailOffer({ connect }: { readonly connect: (provider: string) => void }) {
  const { say } = useWords();
  const { put } = useAddressParams();
  return (
    <Section title={say("mail.oauth.title")}>
      <Text c="dimmed">{say("mail.oauth.hint")}</Text>
      <Group gap="xs">
        {providers.map((provider) => (
          <Button key={provider} variant="default" onClick={() => connect(provider)}>
            {say(`mail.oauth.connect.${provider}`)}
          </Button>
        ))}
        <Button variant="default" onClick={() => put({ settings: "mail" })}>
          {say("mail.other-server")}
        </Button>
      </Group>
    </Section>
  );
}

function Connection({
  oauth: { provider, sender, mailbox, secretEndsOn },
  change,
}: {
  readonly oauth: OAuthSetupView;
  readonly change: (provider: string) => void;
}) {
  const { say, calendarDay } = useWords();
  const [isAsking, setAsking] = useState(false);
  const end = useApiAction("DELETE /api/v1/mail/oauth", {});
  return (
    <Section title={say(providerNames[provider])}>
      <Text className="wraps">{[...new Set([sender, mailbox])].filter(Boolean).join(", ")}</Text>
      {secretEndsOn && <Text c="dimmed">{say("mail.oauth.ends", { day: calendarDay(secretEndsOn) })}</Text>}
      {isAsking && <Text role="alert">{say("mail.oauth.end.ask")}</Text>}
      <Group gap="xs">
        <Button variant="default" onClick={() => (isAsking ? setAsking(false) : change(provider))}>
          {say(isAsking ? "mail.oauth.keep" : "mail.oauth.change")}
        </Button>
        <Button
          variant="default"
          c="var(--quoin-danger)"
          loading={end.isPending}
          onClick={() => (isAsking ? end.mutate() : setAsking(true))}
        >
          {say("mail.oauth.end")}
        </Button>
      </Group>
      <ProblemNotice error={end.error} />
    </Section>
  );
}

function State({ account }: { readonly account: { readonly works?: boolean } | undefined }) {
  const { say } = useWords();
  if (account?.works === undefined)
    return <StatusBadge tone="unknown">{say(account ? "mail.state.untried" : "mail.state.off")}</StatusBadge>;
  return account.works ? (
    <StatusBadge tone="ready">{say("mail.state.works")}</StatusBadge>
  ) : (
    <StatusBadge tone="needs">{say("mail.server.failing")}</StatusBadge>
  );
}

const serverGroups = { 1: "mail", 2: "mail-second", 3: "mail-third" } as const;

function Sending({ servers, mails, queue }: Pick<MailStateView, "queue" | "servers" | "mails">) {
  const { say } = useWords();
  // Mail leaves as long as one server takes it.
  const best =
    servers.find(({ works }) => works) ?? servers.find(({ works }) => works !== false) ?? servers[0];
  // A pause whose end can be foreseen is a limit, and nothing to repair.
  const isLimited = queue.pausedUntil !== undefined && queue.doneAt !== undefined;
  const free = ([1, 2, 3] as const).find((each) => !servers.some(({ number }) => number === each));
  // A server that cannot look up the recipients' domains answers well, and puts off each mail.
  const isStuck = best?.works && mails.some(({ nextAt, sentence }) => nextAt !== undefined && sentence);
  const state =
    isLimited || isStuck ? (
      <StatusBadge tone="unknown">{say(isLimited ? "mail.server.paused" : "mail.state.stuck")}</StatusBadge>
    ) : (
      <State account={best} />
    );
  return (
    <Section title={say("mail.sending")} aside={state}>
      {/* The first server's test also lists the undelivered mail. */}
      {mails.length > 0 && servers[0]?.number !== 1 && <MailTrial server={1} />}
      {servers.map(({ number, server }) => (
        <Stack key={number} gap="xs">
          <Group>
            <Text className="wraps">{server}</Text>
            <SettingGroupLink group={serverGroups[number]} label={say("service.change")} />
          </Group>
          <MailTrial server={number} />
        </Stack>
      ))}
      {free && <SettingGroupLink group={serverGroups[free]} label={say("settings.add-mail-server")} />}
    </Section>
  );
}

function Reading({
  mailbox,
  oauth,
}: {
  readonly mailbox: MailStateView["mailbox"];
  readonly oauth: OAuthSetupView | undefined;
}) {
  const { say } = useWords();
  const trial = useApiAction("POST /api/v1/mail/mailbox/trial", {});
  const sentence = mailbox?.sentence ?? (trial.data?.works ? trial.data.sentence : undefined);
  return (
    <Section title={say("mail.reading")} aside={<State account={mailbox} />}>
      {mailbox && (
        <>
          <Text className="wraps">
            {mailbox.user} · {mailbox.server}
          </Text>
          <AtMainBox act="mailbox-test">
            <ActionRow action={trial}>{say("mail.mailbox.try")}</ActionRow>
          </AtMainBox>
          {sentence !== undefined && (
            <Text role="status" className="wraps">
              {sentence}
            </Text>
          )}
        </>
      )}
      {oauth?.mailbox && !oauth.trustsSenders && (
        <Hint>
          {say("mail.oauth.untrusted", { name: say(providerNames[oauth.provider]) })}
          <SettingLink after="mail.oauth.untrusted" />
        </Hint>
      )}
      <SettingGroupLink group="mail-to-print" />
    </Section>
  );
}
