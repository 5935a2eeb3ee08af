// Shows the last sync of a user source, such as an LDAP directory: its result and the rejected users. If the
// sync would close many user accounts, it also asks for confirmation.
import { Alert, Button, Group, Loader, Stack, Text } from "@mantine/core";
import { IconHelpCircle, IconListSearch, IconRefresh } from "@tabler/icons-react";
import type { SourcePreview, SourceView } from "#features/directories/routes/sources.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { collatorOf } from "#shared/tables/table-view.ts";
import { RowProblems, UnusedInput } from "../parts/lists/list-preview.tsx";
import { AtMainBox, SaidActContext, useIsElsewhere } from "../parts/main-box.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";

/**
 * Returns the status colour for a user source, such as a directory, from its last sync and whether it is
 * paused.
 */
export function toneOfSource({ paused, run }: SourceView): Tone {
  if (run?.endedAt === undefined) return run === undefined ? "unknown" : "waiting";
  if (run.awaits !== undefined || run.doubts || run.problem) return "needs";
  return paused ? "unknown" : "ready";
}

/** Describes the state of a user source, such as a directory, including the progress of a running sync. */
export function describeSourceState({ say }: Words, { paused, run }: SourceView): string {
  if (run === undefined) return say(paused ? "source.state.paused" : "source.state.never");
  if (run.endedAt === undefined) {
    const { read = 0, done = 0, total } = run.progress ?? {};
    if (total !== undefined) return say("source.state.saving", { done, total });
    return read === 0 ? say("source.state.reading") : say("source.state.reading.count", { n: read });
  }
  if (run.awaits !== undefined || run.doubts) return say("source.state.awaits");
  if (run.problem) return say("source.state.problem");
  return say(paused ? "source.state.paused" : "source.state.ready");
}

/** Shows a source's last sync, with buttons to sync now or preview a sync. Its questions need `ask`. */
export function SourceLastRun({ source, ask }: { readonly source: SourceView; readonly ask?: () => void }) {
  const words = useWords();
  const { say } = words;
  const { run } = source;
  const isElsewhere = useIsElsewhere();
  const mayPreview = source.kind !== "cloud" || !isElsewhere("directory-test");
  const isRunning = run !== undefined && run.endedAt === undefined;
  const sync = useApiAction("POST /api/v1/sources/{source}/runs", {
    params: { source: source.name },
    body: {},
  });
  const preview = useApiAction(
    "POST /api/v1/sources/{source}/preview",
    { params: { source: source.name } },
    { refetch: false },
  );
  return (
    <Stack mb="lg" component="section" aria-label={say("source.last")}>
      <Group gap="xs">
        <StatusBadge tone={toneOfSource(source)}>{describeSourceState(words, source)}</StatusBadge>
        {run?.endedAt !== undefined && <RelativeTime at={run.endedAt} />}
        {run?.counts && !run.problem && <Text size="sm">{say("source.counts", run.counts)}</Text>}
      </Group>
      {(run?.counts?.left ?? 0) > 0 && <Text size="sm">{say("source.closing")}</Text>}
      {run?.problem && (
        <ErrorAlert>
          {run.problem.sentence}
          <SettingLink after={`source.problem.${run.problem.code}`} />
        </ErrorAlert>
      )}
      {run?.awaits !== undefined && (
        <SaidActContext value="directory-run">
          <MassClosureWarning source={source.name} leavers={run.awaits} />
        </SaidActContext>
      )}
      {!isRunning && ask && run?.doubts && (
        <Alert color="yellow" icon={<IconHelpCircle aria-hidden />} title={say("source.doubt")}>
          <Button onClick={ask}>{say("source.doubt.open", { n: run.doubts.length })}</Button>
        </Alert>
      )}
      <LastRunRejections source={source} />
      <Group gap="xs">
        <AtMainBox act="directory-run">
          <Button
            variant="default"
            leftSection={<IconRefresh aria-hidden />}
            loading={sync.isPending || isRunning}
            onClick={() => {
              preview.reset();
              sync.mutate();
            }}
          >
            {say("source.read")}
          </Button>
        </AtMainBox>
        {mayPreview && (
          <ActionButton action={preview} leftSection={<IconListSearch aria-hidden />}>
            {say("source.preview")}
          </ActionButton>
        )}
      </Group>
      {preview.isPending && <PreviewSpinner />}
      <ProblemNotice error={sync.error ?? preview.error} />
      {preview.data && !preview.isPending && <SyncPreview preview={preview.data} source={source} />}
    </Stack>
  );
}

function PreviewSpinner() {
  const { say } = useWords();
  return (
    <Group gap="xs" role="status">
      <Loader size="xs" aria-hidden />
      <Text>{say("source.preview.reading")}</Text>
    </Group>
  );
}

/** Shows what a sync would change, without applying it. */
function SyncPreview({ preview, source }: { readonly preview: SourcePreview; readonly source: SourceView }) {
  const { say } = useWords();
  const { problem, renamed, refused } = preview;
  if (problem)
    return (
      <ErrorAlert>
        {problem.sentence}
        <SettingLink after={`source.problem.${problem.code}`} />
      </ErrorAlert>
    );
  const parts = (["added", "changed", "left"] as const).filter((part) => preview[part].n > 0);
  return (
    <Stack gap="xs" role="status">
      {parts.length === 0 && <Text>{say("source.preview.nothing")}</Text>}
      {parts.map((part) => (
        <div key={part}>
          <Text fw={550}>
            {say(
              source.list?.holds && part !== "left" ? `source.activities.${part}` : `source.preview.${part}`,
              { n: preview[part].n },
            )}
          </Text>
          <NameList {...preview[part]} />
          {part === "left" && <Text size="sm">{say("source.closing")}</Text>}
        </div>
      ))}
      {renamed && (
        <div>
          <Text fw={550}>{say("import.renamed", { n: renamed.n })}</Text>
          <NameList {...renamed} />
        </div>
      )}
      <UnusedInput unused={preview.unused} />
      <RejectedUsers refused={refused} />
    </Stack>
  );
}

function NameList({ names, n }: { readonly names: readonly string[]; readonly n: number }) {
  const { say, language } = useWords();
  return (
    <section
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must reach a region that scrolls
      tabIndex={0}
      aria-label={say("source.names")}
      style={{ maxHeight: 160, overflowY: "auto", overflowWrap: "anywhere" }}
    >
      <Text size="sm">
        {names.toSorted(collatorOf(language).compare).join(", ")}
        {n > names.length && "…"}
      </Text>
    </section>
  );
}

/**
 * Safety stop for a sync that would close many accounts. The administrator can list the affected users and
 * confirm the closure.
 */
function MassClosureWarning({ source, leavers }: { readonly source: string; readonly leavers: number }) {
  const { say } = useWords();
  const params = { source };
  const preview = useApiAction("POST /api/v1/sources/{source}/preview", { params }, { refetch: false });
  const confirmClosure = useApiAction("POST /api/v1/sources/{source}/runs", { params, body: { leavers } });
  const { left } = preview.data ?? {};
  return (
    <Alert color="red" title={say("source.brake", { n: leavers })}>
      <Stack gap="xs" align="flex-start">
        <Text size="sm">
          {say("source.brake.hint")} {say("source.brake.credit")} {say("source.closing")}
        </Text>
        {left && <NameList {...left} />}
        <Group gap="xs">
          {!left && <ActionButton action={preview}>{say("source.brake.who")}</ActionButton>}
          <AtMainBox act="directory-run">
            <ActionButton action={confirmClosure} c="var(--quoin-danger)">
              {say("source.brake.yes", { n: leavers })}
            </ActionButton>
          </AtMainBox>
        </Group>
        <ProblemNotice error={preview.error ?? confirmClosure.error} />
      </Stack>
    </Alert>
  );
}

function LastRunRejections({ source: { name, run } }: { readonly source: SourceView }) {
  const { data } = useApi("GET /api/v1/sources/{source}", {
    params: { source: name },
    dependsOn: [run?.run, run?.endedAt],
    enabled: (run?.counts?.refused ?? 0) > 0,
  });
  return (
    <>
      <UnusedInput unused={run?.unused} />
      <RejectedUsers refused={data?.refused ?? []} />
    </>
  );
}

/** Lists the rows that a sync rejected, each with its reason. */
export function RejectedUsers({ refused }: { readonly refused: SourcePreview["refused"] }) {
  const { say } = useWords();
  if (refused.length === 0) return null;
  return <RowProblems title={say("source.refused", { n: refused.length })} rows={refused} />;
}
