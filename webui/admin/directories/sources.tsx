// Page of directories and lists that people come from: how the last reading went, and each one's settings beside it.
import { Anchor, Button, Group, Text } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { Link } from "wouter";
import type { SourceView } from "../../../daemon/features/directories/routes/sources.ts";
import { State } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { When } from "../../shared/when.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { sourcesAsked } from "./queries.ts";
import { Anew } from "../parts/conflict.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { SourceForm } from "./source-form.tsx";
import { SourceLastRun, stateOfSource, toneOfSource } from "./source-run.tsx";

export function Sources() {
  const words = useWords();
  const { say } = words;
  const { data: sources, error, refetch } = useQuery(sourcesAsked);
  const beside = useBeside();
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, addressOf), [words, addressOf]);
  const chosen = sources?.find(({ name }) => name === beside.open);
  if (error && !sources) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.sources")} hint={say("source.hint")}>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
          {say("source.add")}
        </Button>
      </PageHead>
      <DataTable
        name={say("admin.page.sources")}
        columns={columns}
        rows={sources}
        keyOf={({ name }) => name}
        empty={{ title: say("source.none"), hint: say("source.none.hint") }}
      />
      <Aside title={say("source.add")} opened={beside.adding} close={beside.close} size={640}>
        <SourceForm done={(name) => (name === undefined ? beside.close() : beside.show(name))} />
      </Aside>
      <Aside
        title={chosen?.title ?? chosen?.name ?? ""}
        opened={chosen !== undefined}
        close={beside.close}
        size={640}
      >
        {chosen && (
          <>
            <SourceLastRun source={chosen} />
            <Anew key={chosen.name}>
              {(anew) => <SourceForm source={chosen} done={beside.close} anew={anew} />}
            </Anew>
          </>
        )}
      </Aside>
    </>
  );
}

function columnsIn(words: Words, addressOf: AsideControls["addressOf"]): Column<SourceView>[] {
  const { say } = words;
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: ({ name, title = name }) => title,
      show: ({ name, title = name }) => (
        <Anchor component={Link} href={addressOf(name)} fw={550}>
          {title}
        </Anchor>
      ),
    },
    {
      key: "state",
      head: say("source.last"),
      text: (source) => stateOfSource(words, source),
      show: (source) => (
        <Group gap="xs">
          <State tone={toneOfSource(source)}>{stateOfSource(words, source)}</State>
          {source.run && <When at={source.run.endedAt ?? source.run.startedAt} />}
        </Group>
      ),
    },
    {
      key: "counts",
      head: say("admin.page.accounts"),
      text: ({ run }) =>
        run?.problem ? run.problem.sentence : run?.counts ? say("source.people", { n: run.counts.read }) : "",
      show: ({ run }) => (
        <Text size="sm">
          {run?.problem
            ? run.problem.sentence
            : run?.counts
              ? say("source.people", { n: run.counts.read })
              : ""}
        </Text>
      ),
    },
    {
      key: "address",
      head: say("source.address"),
      text: ({ directory, list }) => directory?.address ?? list?.file ?? "",
    },
  ];
}
