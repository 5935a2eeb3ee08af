// Setup wizard step that takes its people from a directory, or turns lists of pupils and staff into accounts and slips.
import { Anchor, Button, Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { placePresets } from "#words/place-kinds.ts";
import { sourcesQuery } from "../directories/queries.ts";
import { PastImports } from "../lists/import-people.tsx";
import { ModelListLink, peopleFileTypes } from "../lists/list-reading.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { RefusedRows } from "../parts/lists/list-preview.tsx";
import { ListUpload } from "../parts/lists/list-upload.tsx";
import { AtMainBox, useIsElsewhere } from "../parts/main-box.tsx";
import { SchoolGroupsContext } from "../parts/school-groups.ts";
import { SlipsForm, SlipsGiven } from "../parts/slips-form.tsx";
import { AddAccountForm } from "../people/add-account.tsx";
import { DirectoryStep } from "./directory.tsx";
import { type ListOutcome, SchoolList } from "./school-list.tsx";
import classes from "./step.module.css";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function PeopleStep(props: StepProps) {
  const { say } = useWords();
  const isElsewhere = useIsElsewhere();
  const { data: sources, error } = useQuery(sourcesQuery);
  const [way, setWay] = useState<"directory" | "list">();
  if (!sources) return <Pending error={error} height={320} />;
  const isStaffOnly = placePresets[props.choice.kind].audience === "none";
  const [source] = sources;
  const hasDirectory = source !== undefined || props.choice.kind === "university";
  if ((way ?? (hasDirectory ? "directory" : "list")) === "list")
    return <ListsStep {...props} isStaffOnly={isStaffOnly} connect={() => setWay("directory")} />;
  const showLists = (): void => setWay("list");
  const back = way ? showLists : props.back;
  return isElsewhere("directory-run") ? (
    <WizardStep title={say("first-run.directory")} back={back} skip={props.next}>
      <AtMainBox act="directory-run" />
    </WizardStep>
  ) : (
    <DirectoryStep
      source={source}
      isStaffOnly={isStaffOnly}
      back={back}
      showLists={showLists}
      next={props.next}
    />
  );
}

interface ListsProps extends StepProps {
  readonly isStaffOnly: boolean;
  readonly connect: () => void;
}

function ListsStep({ run, isStaffOnly, isDone, connect, next, back }: ListsProps) {
  const { say } = useWords();
  const { data: school, error } = useApi("GET /api/v1/first-run/school", { meta: { isCostly: () => true } });
  const [list, setList] = useState<Blob>();
  const [outcome, setOutcome] = useState<ListOutcome>();
  const [isAddingOne, setAddingOne] = useState(false);
  const startOver = (): void => {
    setList(undefined);
    setOutcome(undefined);
  };
  const nextButton = <Button onClick={next}>{say("first-run.next")}</Button>;
  if (!school) return <Pending error={error} height={320} />;
  if (outcome) {
    return (
      <WizardStep
        title={say("first-run.list.done", { n: outcome.imported.logins.length })}
        actions={
          <>
            <Button variant="default" onClick={startOver}>
              {say("first-run.list.another")}
            </Button>
            {nextButton}
          </>
        }
      >
        <ImportOutcome {...outcome} />
      </WizardStep>
    );
  }
  if (list)
    return (
      <SchoolList
        isStaffOnly={isStaffOnly}
        list={list}
        school={school}
        back={startOver}
        skip={next}
        finish={setOutcome}
      />
    );
  return (
    <WizardStep
      title={say("first-run.person")}
      hint={say("first-run.person.hint")}
      back={back}
      skip={isDone ? undefined : next}
      actions={isDone && nextButton}
    >
      <div className={classes.columns}>
        <Stack>
          <AtMainBox act="approval" />
          <ListUpload bring={setList} accept={peopleFileTypes} />
          <ModelListLink />
        </Stack>
        <Stack gap="xl">
          <PastImports />
          <Section isBare title={say("first-run.person.else")}>
            <Anchor component="button" type="button" size="sm" ta="left" onClick={connect}>
              {say("first-run.person.directory")}
            </Anchor>
            <Anchor component="button" type="button" size="sm" ta="left" onClick={() => setAddingOne(true)}>
              {say("first-run.person.one")}
            </Anchor>
          </Section>
        </Stack>
      </div>
      <Aside title={say("first-run.person.one")} opened={isAddingOne} close={() => setAddingOne(false)}>
        <SchoolGroupsContext value={isStaffOnly ? undefined : school}>
          {isAddingOne && <AddAccountForm reader={run.reader} done={next} />}
        </SchoolGroupsContext>
      </Aside>
    </WizardStep>
  );
}

function ImportOutcome({ imported, slips, slipsError }: ListOutcome) {
  return (
    <Stack maw={640}>
      <RefusedRows rows={imported.refused} />
      <ProblemNotice error={slipsError} />
      {slips ? (
        <SlipsGiven {...slips} />
      ) : (
        imported.logins.length > 0 && <SlipsForm logins={imported.logins} />
      )}
    </Stack>
  );
}
