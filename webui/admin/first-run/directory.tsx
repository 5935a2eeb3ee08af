// The directory inside the setup wizard's step for people: connects it, asks which of its groups are pupils and which
// staff, and adds its people.
import { Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { SourcePreview, SourceView } from "#features/directories/routes/sources.ts";
import type { UnitView } from "#features/people/routes/units.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, Pending, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { SourceForm } from "../directories/source-form.tsx";
import { describeSourceState, RejectedUsers, SourceLastRun } from "../directories/source-run.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { saveUnit, unitsQuery } from "../parts/unit-kinds.ts";
import { AudienceCounts, AudienceTable } from "./audience-table.tsx";
import { type Answers, completeAnswers, countAudiences, listGroups, proposeAudience } from "./audiences.ts";
import { forgetSides } from "./school.ts";
import classes from "./step.module.css";
import { WizardStep } from "./step.tsx";

interface Props {
  readonly isStaffOnly: boolean;
  readonly back: (() => void) | undefined;
  /** Leads to the other ways of adding people. */
  readonly showLists: () => void;
  readonly next: () => void;
}

export function DirectoryStep({ source, ...props }: Props & { readonly source: SourceView | undefined }) {
  const { say } = useWords();
  const [isEditing, setEditing] = useState(false);
  if (source && !isEditing) return <ReadDirectory source={source} edit={() => setEditing(true)} {...props} />;
  return (
    <WizardStep
      title={say("first-run.directory")}
      back={source ? () => setEditing(false) : props.back}
      skip={source ? undefined : props.next}
      links={<ListsLink showLists={props.showLists} />}
    >
      <Stack maw={640}>
        <ReloadableForm>
          <SourceForm
            source={source}
            firstTitle={say("first-run.directory.name")}
            done={() => setEditing(false)}
          />
        </ReloadableForm>
      </Stack>
    </WizardStep>
  );
}

function ListsLink({ showLists }: Pick<Props, "showLists">) {
  return (
    <Anchor component="button" type="button" size="sm" onClick={showLists}>
      {useWords().say("first-run.directory.lists")}
    </Anchor>
  );
}

interface ReadProps extends Props {
  readonly source: SourceView;
  readonly edit: () => void;
}

function ReadDirectory(props: ReadProps) {
  const { say } = useWords();
  const { source, edit, back, next } = props;
  const { data: known, error: groupsError } = useQuery(unitsQuery("group"));
  const read = useAction(
    () =>
      callApi("POST /api/v1/sources/{source}/preview", {
        params: { source: source.name },
        query: { groups: true },
      }),
    { refetch: false },
  );
  useEffect(() => read.mutate(), [read.mutate]);
  const { data: preview } = read;
  if (known && preview?.memberships?.length)
    return <Audiences preview={preview} known={known.units} {...props} />;
  return (
    <WizardStep
      title={say("first-run.directory")}
      back={back}
      skip={next}
      links={<ListsLink showLists={props.showLists} />}
      actions={
        <>
          <Button variant="default" onClick={edit}>
            {say("first-run.directory.edit")}
          </Button>
          <Button loading={read.isPending} onClick={() => read.mutate()}>
            {say("first-run.directory.again")}
          </Button>
        </>
      }
    >
      {preview?.problem && <ErrorAlert>{preview.problem.sentence}</ErrorAlert>}
      {preview && !preview.problem && known && <Text>{say("first-run.directory.empty")}</Text>}
      {!preview && <Pending error={read.error ?? groupsError} />}
    </WizardStep>
  );
}

function Audiences({
  preview: { memberships = [], groupTitles = [], added, refused },
  known,
  source,
  isStaffOnly,
  edit,
  back,
  showLists,
  next,
}: ReadProps & { readonly preview: SourcePreview; readonly known: readonly UnitView[] }) {
  const words = useWords();
  const { say } = words;
  const [groups] = useState(() => listGroups(memberships));
  const [chosen, choose] = useState<Answers>(new Map());
  const stored = new Map(known.map(({ name, audience }) => [name, audience]));
  const titles = new Map(
    [...groupTitles, ...known].flatMap(({ name, title }) => (title ? [[name, title]] : [])),
  );
  const propose = (name: string) => (isStaffOnly ? "staff" : (proposeAudience(name) ?? "others"));
  const answers = completeAnswers(groups, (name) => chosen.get(name) ?? stored.get(name) ?? propose(name));
  const counts = countAudiences(memberships, answers);
  const add = useAction(async () => {
    const sorted = groups.flatMap(({ name }) => {
      const audience = answers.get(name) ?? "others";
      // A group that stayed folded needs no record.
      const former = stored.get(name) ?? (answers.has(name) || chosen.has(name) ? undefined : "others");
      return audience === former ? [] : { name, audience, hadSide: (former ?? "others") !== "others" };
    });
    await forgetSides(sorted.flatMap(({ name, hadSide }) => (hadSide ? name : [])));
    for (const { name, audience } of sorted) await saveUnit("group", name, { audience });
    const started = await callApi("POST /api/v1/sources/{source}/runs", {
      params: { source: source.name },
      body: {},
    });
    return started.run?.run ?? 0;
  });
  const { run } = source;
  const hasEnded = add.isSuccess && run?.endedAt !== undefined && run.run >= add.data;
  const isDone = hasEnded && !run.problem && run.awaits === undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the step ends once, with the synchronisation
  useEffect(() => void (isDone && next()), [isDone]);
  const isAdding = add.isPending || (add.isSuccess && !hasEnded);
  return (
    <WizardStep
      title={say(isStaffOnly ? "first-run.audiences.staff" : "first-run.audiences")}
      hint={say("first-run.audiences.hint")}
      back={back}
      links={<ListsLink showLists={showLists} />}
      note={isAdding && describeSourceState(words, source)}
      actions={
        <Button loading={isAdding} onClick={() => add.mutate()}>
          {added.n > 0 ? say("first-run.audiences.add", { n: added.n }) : say("first-run.next")}
        </Button>
      }
    >
      <div className={classes.columns} data-narrow>
        <Stack gap="xs">
          <Group gap="xs">
            <StatusBadge tone="ready">{say("first-run.directory.linked")}</StatusBadge>
            <Hint className="wraps">
              {source.directory?.address.replace(/^.*\/\//, "") ?? source.title ?? source.name} ·{" "}
              {say("source.people", { n: counts.pupils + counts.staff + counts.others })}
            </Hint>
            <Anchor component="button" type="button" size="sm" ml="auto" onClick={edit}>
              {say("first-run.directory.edit")}
            </Anchor>
          </Group>
          <ProblemNotice error={add.error} />
          {hasEnded && !isDone && <SourceLastRun source={source} />}
          <AudienceTable
            groups={groups}
            titles={titles}
            answers={answers}
            isStaffOnly={isStaffOnly}
            answer={(name, audience) => choose(new Map(chosen).set(name, audience))}
          />
          <RejectedUsers refused={refused} />
        </Stack>
        <AudienceCounts counts={counts} isStaffOnly={isStaffOnly} />
      </div>
    </WizardStep>
  );
}
