// Shows how the file of a synchronised list is read, before it is sent. The choices are kept for later files.
import { Group, Stack } from "@mantine/core";
import { useState } from "react";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { useAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { ChosenList, useListPreview } from "../lists/chosen-list.tsx";
import { ListReading, ModelListLink, type ReadingQuery } from "../lists/list-reading.tsx";
import { ListedPeople } from "../lists/listed-people.tsx";
import { RefusedRows } from "../parts/lists/list-preview.tsx";
import { uploadList } from "../parts/lists/list-upload.tsx";

interface Props {
  readonly source: string;
  readonly stored: SourceView["list"];
  readonly list: Blob;
  /** What the form around it says of the list. */
  readonly choices: Readonly<Record<string, string>>;
  readonly back: () => void;
  readonly done: () => void;
}

const toReadingQuery = (stored: SourceView["list"]): ReadingQuery =>
  Object.fromEntries(
    (["columns", "headerRow", "sheet", "dates", "logins"] as const).flatMap((name) =>
      stored?.[name] === undefined ? [] : [[name, String(stored[name])]],
    ),
  );

export function SourceListPreview({ source, stored, list, choices, back, done }: Props) {
  const { say } = useWords();
  const [query, change] = useState(() => toReadingQuery(stored));
  const { previewed, isCurrent, error } = useListPreview(list, { ...query, ...choices, source });
  const preview = previewed?.preview;
  const upload = useAction(() => {
    const { columns = [], headerRow, loginsFrom } = preview ?? {};
    // A source reads no columns that were guessed, and makes no logins unasked for people who had theirs from it.
    const seen = {
      ...(headerRow === 0 ? { columns: columns.map(({ field = "" }) => field).join(",") } : {}),
      ...(loginsFrom ? { logins: loginsFrom } : {}),
    };
    return uploadList(
      "POST /api/v1/sources/{source}/file",
      list,
      { ...seen, ...query, ...choices },
      { source },
    );
  }, done);
  return (
    <Stack>
      <ChosenList list={list} isReading={!preview && !error} back={back} />
      <ProblemNotice error={error ?? upload.error} />
      {preview && <ListReading preview={preview} query={query} change={change} />}
      {(error !== null || preview?.needsColumns) && <ModelListLink />}
      {preview && !preview.needsColumns && (
        <>
          <ListedPeople preview={preview} query={query} change={change} />
          <RefusedRows rows={preview.refused} count={preview.refusedInAll} />
          <Group>
            <ActionButton action={upload} variant="filled" disabled={!isCurrent}>
              {say("source.use-list")}
            </ActionButton>
            <Hint>{say("source.use-list.hint")}</Hint>
          </Group>
        </>
      )}
    </Stack>
  );
}
