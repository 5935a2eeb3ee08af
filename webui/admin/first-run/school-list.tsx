// Shows a chosen list in the setup wizard, asks whether it holds pupils or staff, and creates accounts and slips.

import { Button, Stack } from "@mantine/core";
import { useRef, useState } from "react";
import type { SchoolView } from "#features/first-run/routes/first-run.ts";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import type { SlipResult } from "#features/people/routes/slips.ts";
import { useAction } from "#shared/actions.ts";
import { ifFieldsAreReadable } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { ChosenList } from "../lists/chosen-list.tsx";
import { type ImportResult, ListReview, useListImport } from "../lists/list-import.tsx";
import { ListedSlips } from "../lists/listed-slips.tsx";
import { RefusedRows } from "../parts/lists/list-preview.tsx";
import { giveSlips } from "../parts/slips-form.tsx";
import { saveUnit } from "../parts/unit-kinds.ts";
import { guessListKind } from "./list-kind.ts";
import classes from "./step.module.css";
import { Choices, WizardStep } from "./step.tsx";

export interface ListOutcome {
  readonly imported: ImportResult;
  /**
   * Undefined if the administrator wanted no slips or the box could not make them. The page then offers to
   * make them.
   */
  readonly slips?: SlipResult;
  readonly slipsError?: unknown;
}

interface Props {
  readonly list: Blob;
  readonly isStaffOnly: boolean;
  readonly school: SchoolView;
  readonly back: () => void;
  readonly skip: () => void;
  readonly finish: (outcome: ListOutcome) => void;
}

type Kind = "pupils" | "staff";

const countPeople = ({ added, changed, unchanged }: ImportPreview): number => added + changed + unchanged;

export function SchoolList({ list, isStaffOnly, school, back, skip, finish }: Props) {
  const { say } = useWords();
  const [chosen, choose] = useState<Kind>();
  const kind = isStaffOnly ? "staff" : chosen;
  const { group } = school[kind ?? "pupils"];
  const importing = useListImport(list, group);
  const preview = importing.preview?.needsColumns ? undefined : importing.preview;
  const heads = preview?.columns.map(({ head }) => head);
  const guessed =
    heads && guessListKind(list instanceof File ? list.name : "", heads, preview?.departments ?? []);
  if (guessed && !chosen) choose(guessed);
  // If a later request fails, a retry skips the import, so that the list is imported once and one undo
  // reverts it.
  const imported = useRef<ImportResult>(undefined);
  const { mutate, error, isPending, variables } = useAction(
    async (withSlips: boolean): Promise<ListOutcome> => {
      imported.current ??= await importing.run();
      const { logins } = imported.current;
      await saveUnit("group", group, { audience: kind ?? "pupils" });
      const outcome = { imported: imported.current };
      if (!withSlips) return outcome;
      return giveSlips(logins).then(
        (slips) => ({ ...outcome, slips }),
        (slipsError: unknown) => ({ ...outcome, slipsError }),
      );
    },
    finish,
  );
  const isBlocked = !preview || !kind || !importing.isReady || countPeople(preview) === 0 || isPending;
  return (
    <WizardStep
      title={preview ? say("first-run.list", { n: countPeople(preview) }) : say("first-run.person")}
      hint={preview?.made?.length ? say("first-run.list.made") : undefined}
      head={<ChosenList list={list} isReading={!importing.preview && !importing.error} back={back} />}
      back={back}
      skip={skip}
      actions={
        preview && (
          <>
            <Button
              variant="default"
              disabled={isBlocked}
              loading={isPending && !variables}
              onClick={ifFieldsAreReadable(() => mutate(false))}
            >
              {say("first-run.list.without")}
            </Button>
            <Button
              disabled={isBlocked}
              loading={isPending && variables}
              onClick={ifFieldsAreReadable(() => mutate(true))}
            >
              {preview.added === countPeople(preview)
                ? say("first-run.list.create", { n: preview.added })
                : say("first-run.list.update")}
            </Button>
          </>
        )
      }
    >
      <div className={classes.columns}>
        <Stack>
          <ProblemNotice error={error} />
          {preview && !isStaffOnly && (
            <Choices
              label={say("first-run.list.kind")}
              choices={(["pupils", "staff"] as const).map((value) => ({
                value,
                label: say(`first-run.list.${value}`),
                hint: say("first-run.list.group", { group: school[value].group }),
              }))}
              value={kind}
              change={(value) => imported.current ?? choose(value)}
            />
          )}
          {preview && !kind && <Hint>{say("first-run.list.kind.hint")}</Hint>}
          <ListReview importing={importing} />
          {preview && <RefusedRows rows={preview.refused} count={preview.refusedInAll} />}
          <Hint>{say("first-run.list.later")}</Hint>
        </Stack>
        {preview?.departments && <ListedSlips departments={preview.departments} />}
      </div>
    </WizardStep>
  );
}
