// Input for a list to import: a dropped or chosen file, or rows pasted from a spreadsheet.
import { Button, Card, Group, Stack, Text } from "@mantine/core";
import { useEffect, useEffectEvent, useState } from "react";
import type { RouteName } from "#contract.ts";
import { type Answer, apiUrl, type RequestParts } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { sendFile } from "#shared/send-file.ts";
import { UploadButton } from "../inputs/file-inputs.tsx";
import { TextareaField } from "../inputs/textarea-field.tsx";

/** Uploads a file to import as plain bytes, and returns the box's response. */
export const uploadList = <N extends RouteName>(
  route: N,
  list: Blob,
  query?: RequestParts["query"],
  params?: RequestParts["params"],
) =>
  sendFile(new XMLHttpRequest(), apiUrl(route, params, query), list, () => undefined, {
    "content-type": "application/octet-stream",
  }) as Promise<Answer<N>>;

/** Reads a file that the page has got already, in place of an upload. */
export function useGivenList(list: Blob | undefined, read: (list: Blob) => void): void {
  const start = useEffectEvent(read);
  useEffect(() => {
    if (list) start(list);
  }, [list]);
}

interface Props {
  readonly bring: (list: Blob) => void;
  /** File types that the file picker offers. */
  readonly accept?: string;
  /** Custom hint for the drop area, for files that are not spreadsheets. Setting it hides the paste field. */
  readonly drop?: string;
  /** The label of the button, if several files can be brought at once. `bring` is called for each. */
  readonly chooseMany?: string;
}

/** Area that accepts the data to import: a dropped or chosen file, or rows pasted from a spreadsheet. */
export function ListUpload({
  bring,
  accept = ".csv,.txt,.tsv,.xlsx,.ods,text/csv",
  drop,
  chooseMany,
}: Props) {
  const { say } = useWords();
  const [isDraggingOver, setDraggingOver] = useState(false);
  const bringAll = (files: readonly File[]): void => {
    for (const file of chooseMany ? files : files.slice(0, 1)) bring(file);
  };
  return (
    <>
      <Card
        bg={isDraggingOver ? "var(--mantine-color-teal-light)" : "var(--quoin-card)"}
        withBorder
        style={{ border: "1px dashed var(--quoin-line-field)" }}
        onDragOver={(event) => {
          event.preventDefault();
          setDraggingOver(true);
        }}
        onDragLeave={() => setDraggingOver(false)}
        onDrop={(event) => {
          event.preventDefault();
          setDraggingOver(false);
          bringAll([...event.dataTransfer.files]);
        }}
      >
        <Stack align="center" gap="xs">
          <UploadButton<boolean>
            multiple={chooseMany !== undefined}
            onChange={(files) => bringAll([files ?? []].flat())}
            accept={accept}
          >
            {chooseMany ?? say("import.choose")}
          </UploadButton>
          <Text c="dimmed">{drop ?? say("import.drop")}</Text>
        </Stack>
      </Card>
      {drop === undefined && <PastedList bring={bring} />}
    </>
  );
}

function PastedList({ bring }: Pick<Props, "bring">) {
  const { say, labelled } = useWords();
  const [pasted, setPasted] = useState("");
  return (
    <>
      <TextareaField
        {...labelled("import.paste")}
        value={pasted}
        change={setPasted}
        minRows={4}
        autosize
        maxRows={12}
        spellCheck={false}
      />
      <Group>
        <Button variant="default" disabled={pasted.trim() === ""} onClick={() => bring(new Blob([pasted]))}>
          {say("import.read")}
        </Button>
      </Group>
    </>
  );
}
