// Last reading of a source: its result, the people it could not take, and the question of the brake with their names.
import { Alert, Button, Group, Loader, Stack, Text } from "@mantine/core";
import { IconListSearch, IconRefresh } from "@tabler/icons-react";
import { useMutation, useQuery } from "@tanstack/react-query";
import type { SourcePreview, SourceView } from "../../../daemon/features/directories/routes/sources.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Needs, State, ProblemNotice } from "../../shared/states.tsx";
import type { Tone } from "../../shared/theme.ts";
import { collatorOf } from "../../shared/table-view.ts";
import { When } from "../../shared/when.tsx";
import { useWords, type Words } from "../../shared/words.tsx";

/** Returns the tone of a source's state, by its last run and whether it is paused. */
export function toneOfSource({ paused, run }: SourceView): Tone {
  if (run?.endedAt === undefined) return run === undefined ? "unknown" : "waiting";
  if (run.awaits !== undefined || run.problem) return "needs";
  return paused ? "unknown" : "ready";
}

/** Says the state of a source in words, with the progress of a run that is under way. */
export function stateOfSource({ say }: Words, { paused, run }: SourceView): string {
  if (run === undefined) return say(paused ? "source.state.paused" : "source.state.never");
  if (run.endedAt === undefined) {
    const { read = 0, done = 0, total } = run.progress ?? {};
    if (total !== undefined) return say("source.state.saving", { done, total });
    return read === 0 ? say("source.state.reading") : say("source.state.reading.count", { n: read });
  }
  if (run.awaits !== undefined) return say("source.state.awaits");
  if (run.problem) return say("source.state.problem");
  return say(paused ? "source.state.paused" : "source.state.ready");
}

/** Shows the last run of a source, with buttons to read it now or to preview a run. */
export function SourceLastRun({ source }: { readonly source: SourceView }) {
  const words = useWords();
  const { say } = words;
  const { run } = source;
  const isRunning = run !== undefined && run.endedAt === undefined;
  const read = useAct(() =>
    ask("POST /api/v1/sources/{source}/runs", { params: { source: source.name }, body: {} }),
  );
  const preview = useMutation({
    mutationFn: () => ask("POST /api/v1/sources/{source}/preview", { params: { source: source.name } }),
  });
  return (
    <Stack mb="lg" component="section" aria-label={say("source.last")}>
      <Group gap="xs">
        <State tone={toneOfSource(source)}>{stateOfSource(words, source)}</State>
        {run?.endedAt !== undefined && <When at={run.endedAt} />}
        {run?.counts && !run.problem && <Text size="sm">{say("source.counts", run.counts)}</Text>}
      </Group>
      {run?.problem && <Needs>{run.problem.sentence}</Needs>}
      {run?.awaits !== undefined && <Brake source={source.name} leavers={run.awaits} />}
      <Refused source={source} />
      <Group gap="xs">
        <Button
          variant="default"
          leftSection={<IconRefresh size={18} aria-hidden />}
          loading={read.isPending || isRunning}
          onClick={() => {
            preview.reset();
            read.mutate();
          }}
        >
          {say("source.read")}
        </Button>
        <Button
          variant="default"
          leftSection={<IconListSearch size={18} aria-hidden />}
          loading={preview.isPending}
          onClick={() => preview.mutate()}
        >
          {say("source.preview")}
        </Button>
      </Group>
      {preview.isPending && <Reading />}
      <ProblemNotice error={read.error ?? preview.error} />
      {preview.data && !preview.isPending && <Outlook preview={preview.data} />}
    </Stack>
  );
}

function Reading() {
  const { say } = useWords();
  return (
    <Group gap="xs" role="status">
      <Loader size="xs" aria-hidden />
      <Text>{say("source.preview.reading")}</Text>
    </Group>
  );
}

/** Result of a run that has not been made. */
function Outlook({ preview }: { readonly preview: SourcePreview }) {
  const { say } = useWords();
  const { problem, added, changed, left, refused } = preview;
  if (problem) return <Needs>{problem.sentence}</Needs>;
  const parts = [
    { n: added.n, sentence: say("source.preview.added", { n: added.n }), names: added.names },
    { n: changed.n, sentence: say("source.preview.changed", { n: changed.n }), names: changed.names },
    { n: left.n, sentence: say("source.preview.left", { n: left.n }), names: left.names },
  ].filter(({ n }) => n > 0);
  return (
    <Stack gap="xs" role="status">
      {parts.length === 0 && <Text>{say("source.preview.nothing")}</Text>}
      {parts.map(({ n, sentence, names }) => (
        <div key={sentence}>
          <Text fw={550}>{sentence}</Text>
          <Names names={names} n={n} />
        </div>
      ))}
      <RefusedPeople refused={refused} />
    </Stack>
  );
}

function Names({ names, n }: { readonly names: readonly string[]; readonly n: number }) {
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

/** So many are gone that an administrator has to look: their names are read anew, and one press closes them. */
function Brake({ source, leavers }: { readonly source: string; readonly leavers: number }) {
  const { say } = useWords();
  const params = { source };
  const who = useMutation({ mutationFn: () => ask("POST /api/v1/sources/{source}/preview", { params }) });
  const leave = useAct(() => ask("POST /api/v1/sources/{source}/runs", { params, body: { leavers } }));
  const { left } = who.data ?? {};
  return (
    <Alert
      color="red"
      title={say("source.brake", { n: leavers })}
      styles={{ title: { color: "var(--mantine-color-text)" } }}
    >
      <Stack gap="xs" align="flex-start">
        <Text size="sm">
          {say("source.brake.hint")} {say("source.brake.credit")}
        </Text>
        {left && <Names {...left} />}
        <Group gap="xs">
          {!left && (
            <Button variant="default" loading={who.isPending} onClick={() => who.mutate()}>
              {say("source.brake.who")}
            </Button>
          )}
          <Button
            variant="default"
            c="var(--quoin-danger)"
            loading={leave.isPending}
            onClick={() => leave.mutate()}
          >
            {say("source.brake.yes", { n: leavers })}
          </Button>
        </Group>
        <ProblemNotice error={who.error ?? leave.error} />
      </Stack>
    </Alert>
  );
}

function Refused({ source: { name, run } }: { readonly source: SourceView }) {
  const { data } = useQuery({
    queryKey: ["sources", name, run?.run, run?.endedAt],
    queryFn: () => ask("GET /api/v1/sources/{source}", { params: { source: name } }),
    enabled: (run?.counts?.refused ?? 0) > 0,
  });
  return <RefusedPeople refused={data?.refused ?? []} />;
}

/** Lists the rows that a source could not take, each with its reason. */
export function RefusedPeople({ refused }: { readonly refused: SourcePreview["refused"] }) {
  const { say } = useWords();
  if (refused.length === 0) return null;
  return (
    <Alert
      color="yellow"
      title={say("source.refused", { n: refused.length })}
      styles={{ title: { color: "var(--mantine-color-text)" } }}
    >
      <Stack gap={4} mah={200} style={{ overflowY: "auto" }}>
        {refused.map(({ row, why }) => (
          <Text key={`${row} ${why}`} size="sm" style={{ overflowWrap: "anywhere" }}>
            <b>{row}</b> · {why}
          </Text>
        ))}
      </Stack>
    </Alert>
  );
}
