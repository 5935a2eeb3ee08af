// Page of all settings, by group, with a search; changes are saved together, or not at all.
import { Button, Group, Paper, SimpleGrid, Skeleton, Stack, Text, TextInput } from "@mantine/core";
import { IconChevronDown, IconChevronRight, IconSearch } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import type { SettingView } from "../../../daemon/features/system/routes/settings.ts";
import { plain } from "../../../daemon/words/index.ts";
import { useAct } from "../../shared/act.ts";
import { ask, Problem } from "../../shared/api.ts";
import { Empty } from "../../shared/empty.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useView } from "../../shared/table-view.ts";
import { useWords } from "../../shared/words.tsx";
import { settingsAsked } from "./queries.ts";
import { Failed } from "../parts/failed.tsx";
import { MailTrial } from "../notifications/mail-trial.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { RestartOffer } from "../parts/restart.tsx";
import { Section } from "../parts/section.tsx";
import { SettingField } from "./setting-field.tsx";
import { isTyped, useDraft } from "./settings-draft.ts";
import classes from "./settings.module.css";

function Search({ value, change }: { readonly value: string; readonly change: (value: string) => void }) {
  const { say } = useWords();
  return (
    <TextInput
      type="search"
      mb="md"
      maw={420}
      leftSection={<IconSearch size={18} aria-hidden />}
      aria-label={say("settings.find")}
      placeholder={say("settings.find")}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
    />
  );
}

export function Settings() {
  const { say, language } = useWords();
  const { filter, setFilter } = useView();
  const { draft, type, keep } = useDraft();
  const { data, error: failed, refetch } = useQuery(settingsAsked(language));
  const { mutate, error, isPending, reset } = useAct(
    () => ask("PATCH /api/v1/settings", { body: draft }),
    () => keep({ since: 0, values: {} }),
  );
  if (failed && !data) return <Failed error={failed} again={() => void refetch()} />;
  const errors = new Map(
    error instanceof Problem ? error.errors.map(({ field, detail }) => [field, detail] as const) : [],
  );
  const save = (): void =>
    mutate(undefined, {
      onError: async (why) => {
        // Another person was faster: the page shows the current values, and the next save is made from those.
        if (!(why instanceof Problem) || why.code !== "settings-changed") return;
        const { data: now } = await refetch();
        if (now) keep({ ...draft, since: now.revision });
      },
    });
  const found = data?.settings.filter(matching(filter));
  const usual = (found ?? [])
    .filter((setting) => setting.usual !== undefined)
    .toSorted((a, b) => (a.usual ?? 0) - (b.usual ?? 0));
  const others = (found ?? []).filter((setting) => setting.usual === undefined);
  const field = (setting: SettingView) => (
    <SettingField
      key={setting.name}
      setting={setting}
      typed={draft.values[setting.name]}
      error={errors.get(setting.name)}
      type={(value) => {
        if (error) reset();
        type(setting.name, value, { revision: data?.revision ?? 0, secret: setting.secret });
      }}
    />
  );
  return (
    <>
      <PageHead title={say("admin.page.settings")} />
      {data?.waits && <RestartOffer />}
      <Search value={filter} change={setFilter} />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        <Stack>
          {found === undefined && <Skeleton h={640} />}
          {found?.length === 0 && <Empty title={say("table.none")}>{say("table.none.hint")}</Empty>}
          {filter === "" && usual.length > 0 && (
            <Section title={say("settings.usual")}>
              <Fields>{usual.map(field)}</Fields>
            </Section>
          )}
          {found && found.length > 0 && (
            <Folded
              isOpen={filter !== "" || others.some(({ name }) => errors.has(name) || name in draft.values)}
            >
              {grouped(filter === "" ? others : found).map(([section, settings]) => (
                <Section key={section} title={section}>
                  <Fields>{settings.map(field)}</Fields>
                  <TrialFor settings={settings} />
                </Section>
              ))}
            </Folded>
          )}
        </Stack>
        {isTyped(draft) && (
          <Paper className={classes.bar} shadow="sm" p="sm" withBorder>
            <ProblemNotice error={error} />
            <Group justify="space-between" mt={error ? "sm" : 0}>
              <Text>{say("settings.typed", { n: Object.keys(draft.values).length })}</Text>
              <Group gap="xs">
                <Button variant="default" onClick={() => keep({ since: 0, values: {} })}>
                  {say("settings.drop")}
                </Button>
                <Button type="submit" loading={isPending}>
                  {say("page.save")}
                </Button>
              </Group>
            </Group>
          </Paper>
        )}
      </form>
    </>
  );
}

const Fields = ({ children }: { readonly children: ReactNode }) => (
  <SimpleGrid cols={{ base: 1, lg: 2 }} spacing="xl" verticalSpacing="sm">
    {children}
  </SimpleGrid>
);

/** Settings that few people change, behind a button; shown where something is searched, typed or refused among them. */
function Folded({ isOpen, children }: { readonly isOpen: boolean; readonly children: ReactNode }) {
  const { say } = useWords();
  const [pressed, setPressed] = useState(false);
  return (
    <>
      {!isOpen && (
        <Group>
          <Button
            variant="default"
            aria-expanded={pressed}
            leftSection={
              pressed ? <IconChevronDown size={18} aria-hidden /> : <IconChevronRight size={18} aria-hidden />
            }
            onClick={() => setPressed(!pressed)}
          >
            {say("settings.advanced")}
          </Button>
        </Group>
      )}
      {(isOpen || pressed) && children}
    </>
  );
}

/** Mail servers by the first setting of each. */
const mailServers = { "mail.server": 1, "mail.second.server": 2, "mail.third.server": 3 } as const;

/** Test button for the mail server that a group is about. */
function TrialFor({ settings }: { readonly settings: readonly SettingView[] }) {
  const found = Object.entries(mailServers).find(([name]) =>
    settings.some((setting) => setting.name === name),
  );
  return found ? <MailTrial server={found[1]} /> : null;
}

const matching =
  (filter: string) =>
  ({ name, label, what, section }: SettingView): boolean => {
    const text = plain(`${name} ${label} ${what} ${section}`);
    return plain(filter)
      .split(" ")
      .every((word) => text.includes(word));
  };

function grouped(settings: readonly SettingView[]): [string, SettingView[]][] {
  const groups = new Map<string, SettingView[]>();
  for (const setting of settings)
    groups.set(setting.section, [...(groups.get(setting.section) ?? []), setting]);
  return [...groups];
}
