// Shows the appliance's software version and installs an update file.
import { FileInput, Progress, Text } from "@mantine/core";
import { IconFileImport } from "@tabler/icons-react";
import { useState } from "react";
import type { UpdateView } from "../../../daemon/features/updates/routes/updates.ts";
import { useAction } from "../../shared/actions.ts";
import { apiUrl } from "../../shared/api.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot } from "../../shared/form.tsx";
import { useApi } from "../../shared/queries.ts";
import { sendFile } from "../../shared/send-file.ts";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/section.tsx";

/** Polling interval while the box installs an update or restarts. */
const pollMs = 5_000;

export function UpdateSection() {
  const { say, when } = useWords();
  const { data } = useApi("GET /api/v1/update", {
    refetchInterval: ({ state }) => (isInstalling(state.data) ? pollMs : false),
  });
  if (data === undefined) return null;
  const { running, last } = data;
  return (
    <Section title={say("update.title")} id="update">
      {running === undefined ? (
        <Text>{say("update.by-system")}</Text>
      ) : (
        <>
          <Facts
            facts={[
              [say("update.running"), `${running.version} (${when(running.built)})`],
              ...(last === undefined ? [] : [[say("update.last"), last.sentence] as const]),
            ]}
          />
          {!isInstalling(data) && <UpdateUploadForm />}
        </>
      )}
    </Section>
  );
}

const isInstalling = (update: UpdateView | undefined): boolean =>
  update?.last?.state === "writing" || update?.last?.state === "trying";

function UpdateUploadForm() {
  const { say } = useWords();
  const form = useFields({ file: null as File | null });
  const { file } = form.values;
  const [percent, setPercent] = useState(0);
  const install = useAction(
    (chosen: File) =>
      sendFile(new XMLHttpRequest(), apiUrl("POST /api/v1/update"), chosen, setPercent) as Promise<{
        readonly version: string;
      }>,
  );
  if (install.data)
    return <Text role="status">{say("update.taken", { version: install.data.version })}</Text>;
  return (
    <Form action={install} isReady={file !== null} onSubmit={() => file && install.mutate(file)} gap="sm">
      <FileInput
        clearable
        label={say("update.file")}
        description={say("update.file.hint")}
        placeholder={say("update.file.choose")}
        leftSection={<IconFileImport size={18} aria-hidden />}
        clearButtonProps={{ "aria-label": say("page.close") }}
        styles={{ placeholder: { color: "var(--mantine-color-dimmed)" } }}
        {...form.getInputProps("file")}
        disabled={install.isPending}
      />
      {install.isPending && (
        <div role="status">
          <Progress value={percent} aria-label={say("update.file")} mb={4} />
          <Text size="sm">{say("update.sending", { percent })}</Text>
        </div>
      )}
      <FormFoot label={say("update.install")} variant="default" />
    </Form>
  );
}
