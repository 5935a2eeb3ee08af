// Page of user sources (directories and list files): shows each one's last sync, and its settings in a
// drawer.
import { Group } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { DoubtView, SourceView } from "#features/directories/routes/sources.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { RelativeTime } from "#shared/relative-time.tsx";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { UserImportButton } from "../lists/import-people.tsx";
import { ActivityOffer } from "../parts/activity-offer.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Aside, drawerUrl, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { topicUrls, useHiddenTabs } from "../parts/frame/tab-topics.ts";
import { AtMainBox, SaidActContext } from "../parts/main-box.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { sourcesQuery } from "./queries.ts";
import { SourceForm } from "./source-form.tsx";
import { SourceQuestion } from "./source-question.tsx";
import { describeSourceState, SourceLastRun, toneOfSource } from "./source-run.tsx";

export function SourcesPage() {
  const { say } = useWords();
  const { data: sources, error } = useQuery(sourcesQuery);
  const aside = useAside();
  const hiddenTabs = useHiddenTabs();
  const selected = sources?.find(({ name }) => name === aside.open);
  return (
    <>
      <PageHead hint={say("source.hint")}>
        <LinkButton href="/admin/accounts?show=left">{say("source.leavers")}</LinkButton>
        {!hiddenTabs.includes("new-year") && (
          <Allowed to="local.change">
            <LinkButton href={topicUrls["new-year"]}>{say("admin.page.school-year")}</LinkButton>
          </Allowed>
        )}
        <Allowed to="settings.change">
          <LinkButton href="/admin/move">{say("admin.page.move")}</LinkButton>
        </Allowed>
        <UserImportButton />
        <AddButton onClick={aside.add}>{say("source.add")}</AddButton>
      </PageHead>
      <ActivityOffer />
      <DataTable
        columns={buildColumns}
        rows={sources}
        error={error}
        keyOf={({ name }) => name}
        empty="source.none"
      />
      <Aside title={say("source.add")} opened={aside.adding} close={aside.close} size={640}>
        <SourceForm done={(name) => (name === undefined ? aside.close() : aside.show(name))} />
      </Aside>
      <SourceAside source={selected} close={aside.close} />
    </>
  );
}

const keyOf = ({ kind, name }: DoubtView): string => `${kind} ${name}`;

/** Shows the source's questions one after the other, and then the source. */
function SourceAside({
  source,
  close,
}: {
  readonly source: SourceView | undefined;
  readonly close: () => void;
}) {
  const { say } = useWords();
  const [postponed, setPostponed] = useState<readonly string[]>([]);
  const { endedAt, doubts = [] } = source?.run ?? {};
  const doubt = endedAt === undefined ? undefined : doubts.find((each) => !postponed.includes(keyOf(each)));
  const askAgain = (): void => setPostponed([]);
  const leave = (): void => {
    askAgain();
    close();
  };
  if (source && doubt)
    return (
      <Aside title={say("source.doubt.title")} close={leave}>
        <AtMainBox act="directory-run">
          <SourceQuestion
            key={keyOf(doubt)}
            source={source}
            doubt={doubt}
            postpone={() => setPostponed([...postponed, keyOf(doubt)])}
          />
        </AtMainBox>
      </Aside>
    );
  return (
    <Aside title={source?.title ?? source?.name ?? ""} close={leave} size={640}>
      {source && (
        <>
          <SourceLastRun source={source} ask={askAgain} />
          <SaidActContext value="directory-run">
            <ReloadableForm key={source.name}>
              <SourceForm source={source} done={leave} />
            </ReloadableForm>
          </SaidActContext>
        </>
      )}
    </Aside>
  );
}

function buildColumns(words: Words): Column<SourceView>[] {
  const { say } = words;
  const describeCounts = ({ run, list }: SourceView): string => {
    const things = list?.holds ? "change-line.thing.activity" : "source.people";
    return run?.problem?.sentence ?? (run?.counts ? say(things, { n: run.counts.read }) : "");
  };
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: ({ name, title = name }) => title,
      link: ({ name }) => drawerUrl(name),
    },
    {
      key: "state",
      head: say("source.last"),
      text: (source) => describeSourceState(words, source),
      show: (source) => (
        <Group gap="xs">
          <StatusBadge tone={toneOfSource(source)}>{describeSourceState(words, source)}</StatusBadge>
          {source.run && <RelativeTime at={source.run.endedAt ?? source.run.startedAt} />}
        </Group>
      ),
    },
    {
      key: "counts",
      head: say("admin.page.accounts"),
      text: describeCounts,
    },
    {
      key: "address",
      head: say("source.address"),
      text: ({ directory, cloud, list, scim }) =>
        directory?.address ??
        list?.file ??
        (cloud ? say(`source.cloud.${cloud.preset}`) : scim ? say("source.kind.scim") : ""),
    },
  ];
}
