// The name of a chosen list of people, and its preview, which follows the operator's choices.
import { Button, Group, Loader, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useEffect, useState } from "react";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import { useAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { uploadList } from "../parts/lists/list-upload.tsx";

interface PreviewedList {
  readonly list: Blob;
  readonly preview: ImportPreview;
  /** The query that the preview was made with. */
  readonly query: Readonly<Record<string, string>>;
}

/** How long the preview waits for more typing. */
const typingMs = 300;

/** `isCurrent` is false while the preview is still that of earlier choices. */
export function useListPreview(list: Blob, choices: Readonly<Record<string, string | undefined>>) {
  const [previewed, setPreviewed] = useState<PreviewedList>();
  const { mutate, error } = useAction(
    async (query: PreviewedList["query"]): Promise<PreviewedList> => ({
      list,
      query,
      preview: await uploadList("POST /api/v1/imports/preview", list, query),
    }),
    { refetch: false },
  );
  const wanted = JSON.stringify(choices);
  const [settled] = useDebouncedValue(wanted, typingMs);
  // Only the latest request reports its success, so a slow answer never replaces a newer one.
  useEffect(() => mutate(JSON.parse(settled), { onSuccess: setPreviewed }), [settled, mutate]);
  return { previewed, isCurrent: JSON.stringify(previewed?.query) === wanted, error };
}

export function ChosenList(props: {
  readonly list: Blob;
  readonly isReading?: boolean;
  readonly back: () => void;
}) {
  const { list, isReading, back } = props;
  const { say } = useWords();
  return (
    <>
      <Group>
        <Text fw={550}>{list instanceof File ? list.name : say("year.list.pasted")}</Text>
        <Button size="xs" variant="default" onClick={back}>
          {say("year.list.other")}
        </Button>
      </Group>
      {isReading && (
        <Group gap="xs" role="status">
          <Loader size="xs" aria-hidden />
          <Text>{say("import.reading")}</Text>
        </Group>
      )}
    </>
  );
}
