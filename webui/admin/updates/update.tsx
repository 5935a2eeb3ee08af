// Shows the appliance's software version and installs an update file, here or on all boxes.
import { Checkbox, Progress, Text } from "@mantine/core";
import { useState } from "react";
import type { UpdateView } from "#features/updates/routes/updates.ts";
import { useAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { sendFile } from "#shared/send-file.ts";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { FileField } from "../parts/inputs/file-inputs.tsx";
import { RolloutProgress } from "./rollout.tsx";

/** Polling interval for the progress of an update. */
const pollMs = 5_000;

export function UpdateSection() {
  const { say, when } = useWords();
  const { data: rollout, refetch } = useApi("GET /api/v1/update/all", {
    refetchInterval: ({ state }) => (state.data?.boxes.length ? pollMs : false),
  });
  const { data } = useApi("GET /api/v1/update", {
    // The updater is another program, so no event announces that it has begun or given up.
    refetchInterval: ({ state }) => (state.data?.running ? pollMs : false),
  });
  const isCutOff = useApi("GET /api/v1/outage").data?.since !== undefined;
  if (data === undefined || rollout === undefined) return null;
  const { running, last } = data;
  const canUpdateAll = !isCutOff && rollout.state !== "alone";
  return (
    <Section title={say("update.title")} id="update">
      {running === undefined ? (
        <Text>{say("update.by-system")}</Text>
      ) : (
        <Facts
          facts={[
            [say("update.running"), `${running.version} (${when(running.built)})`],
            ...(last === undefined ? [] : [[say("update.last"), last.sentence] as const]),
          ]}
        />
      )}
      {rollout.state !== "alone" && rollout.state !== "none" && <RolloutProgress rollout={rollout} />}
      {!isInstalling(data) && (canUpdateAll || running) && (
        <UpdateUploadForm
          key={last?.at}
          canUpdateAll={canUpdateAll}
          isAppliance={running !== undefined}
          onSent={refetch}
        />
      )}
    </Section>
  );
}

const isInstalling = (update: UpdateView | undefined): boolean =>
  update?.last?.state === "writing" || update?.last?.state === "trying";

interface UploadProps {
  readonly canUpdateAll: boolean;
  readonly isAppliance: boolean;
  readonly onSent: () => void;
}

function UpdateUploadForm({ canUpdateAll, isAppliance, onSent }: UploadProps) {
  const { say } = useWords();
  const form = useFields({ file: null as File | null, onlyHere: false });
  const { file, onlyHere } = form.values;
  const isForAll = canUpdateAll && !onlyHere;
  const [percent, setPercent] = useState(0);
  const install = useAction(async (chosen: File) => {
    const url = apiUrl(isForAll ? "POST /api/v1/update/all" : "POST /api/v1/update");
    const { version } = (await sendFile(new XMLHttpRequest(), url, chosen, setPercent)) as {
      readonly version: string;
    };
    form.reset();
    onSent();
    return { version, isForAll };
  });
  if (install.data && !install.data.isForAll)
    return <Text role="status">{say("update.taken", { version: install.data.version })}</Text>;
  return (
    <Form action={install} isReady={file !== null} onSubmit={() => file && install.mutate(file)} gap="sm">
      <FileField
        label={say("update.file")}
        description={say(isForAll ? "rollout.file.hint" : "update.file.hint")}
        placeholder={say("update.file.choose")}
        aria-required
        {...form.getInputProps("file")}
        disabled={install.isPending}
      />
      {canUpdateAll && isAppliance && (
        <Checkbox
          label={say("rollout.only-here")}
          disabled={install.isPending}
          {...form.getInputProps("onlyHere", { type: "checkbox" })}
        />
      )}
      {install.isPending && (
        <div role="status">
          <Progress value={percent} aria-label={say("update.file")} mb={4} />
          <Text size="sm">{say("update.sending", { percent })}</Text>
        </div>
      )}
      <FormFoot label={say(isForAll ? "rollout.install" : "update.install")} variant="default" />
    </Form>
  );
}
