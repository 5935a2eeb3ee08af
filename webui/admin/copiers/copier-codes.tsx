// For a copier that manages its own user codes: exports the list of codes to load into the copier, and
// imports the copier's page counters for each code.
import { Alert, Button, FileButton, Group, Stack, Text } from "@mantine/core";
import { IconFileUpload } from "@tabler/icons-react";
import { useRef } from "react";
import type { CopierView } from "#features/copiers/routes.ts";
import { useAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { DownloadLink } from "#shared/buttons.tsx";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { RefusedRows, UnusedInput } from "../parts/lists/list-preview.tsx";
import { uploadList } from "../parts/lists/list-upload.tsx";

/** At most this many codes are listed by name; the rest are only counted. */
const maxListed = 5;

const resetModes = ["none", "all", "lower"] as const;

/**
 * Offers the access codes for this copier as a download, and imports a file of the copier's page counters.
 */
export function CopierCodes({ copier: { name, alarm } }: { readonly copier: CopierView }) {
  const { say, optionsOf } = useWords();
  const params = { copier: name };
  const clearFileInput = useRef<() => void>(null);
  const form = useFields({ reset: "none" });
  const { reset } = form.values;
  const { mutate, data, error, isPending } = useAction(
    (file: Blob) =>
      uploadList("POST /api/v1/copiers/{copier}/codes", file, reset === "none" ? {} : { reset }, params),
    () => form.setValues({ reset: "none" }),
  );
  return (
    <Stack gap="sm" mb="lg">
      {alarm && !error && <Alert color="red">{say("admin.copier.alarm.codes")}</Alert>}
      <Text fw={550}>{say("admin.copier.codes")}</Text>
      <Text size="sm">{say("admin.copier.codes.hint")}</Text>
      <NativeSelectField
        label={say("admin.copier.codes.reset")}
        data={optionsOf("admin.copier.codes.reset", resetModes)}
        {...form.bind("reset")}
      />
      <Group gap="xs">
        <DownloadLink href={apiUrl("GET /api/v1/copiers/{copier}/codes", params)} download>
          {say("admin.copier.codes.list")}
        </DownloadLink>
        <FileButton
          resetRef={clearFileInput}
          onChange={(file) => {
            if (file) mutate(file);
            // Clear the file input, so that the same file can be uploaded again with another reset option.
            clearFileInput.current?.();
          }}
          accept=".csv,.txt,.tsv,.xlsx,.ods,text/csv"
        >
          {(props) => (
            <Button {...props} loading={isPending} leftSection={<IconFileUpload aria-hidden />}>
              {say("admin.copier.codes.read")}
            </Button>
          )}
        </FileButton>
      </Group>
      {data && (
        <Text role="status">
          {data.repeat ? say("admin.copier.codes.repeat") : say("admin.copier.codes.done", { n: data.pages })}
        </Text>
      )}
      {data && data.unknown.length > 0 && (
        <Text size="sm">
          {say("admin.copier.codes.unknown", {
            n: data.unknown.length,
            codes: data.unknown.slice(0, maxListed).join(", "),
          })}
        </Text>
      )}
      {data?.unreadColumns && (
        <ErrorAlert>
          {say("admin.copier.codes.unreadColumns", { list: data.unreadColumns.join(", ") })}
        </ErrorAlert>
      )}
      <UnusedInput unused={data?.unused} />
      <RefusedRows rows={data?.refused ?? []} />
      <ProblemNotice error={error} />
    </Stack>
  );
}
