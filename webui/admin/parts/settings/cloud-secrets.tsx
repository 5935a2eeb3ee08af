// Fields for the box's secret at Microsoft and its key at Google, for mail and for directories.
import { Anchor, FileButton, Group, SimpleGrid } from "@mantine/core";
import { useState } from "react";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { type Bound, PasswordField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { UploadButton } from "../inputs/file-inputs.tsx";

interface Props extends Bound<string> {
  readonly isSaved: boolean;
}

export function MicrosoftSecret({
  value,
  change,
  isSaved,
  endsOn,
}: Props & { readonly endsOn: Bound<string> }) {
  const { say, labelled } = useWords();
  const setSecret = (secret: string): void => {
    // The saved end date belongs to the saved secret.
    if (isSaved && value === "") endsOn.change("");
    change(secret);
  };
  return (
    <>
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <PasswordField
          label={say("source.cloud.secret")}
          placeholder={isSaved ? say("source.password.kept") : ""}
          value={value}
          change={setSecret}
        />
        <ComingDateField
          {...labelled("source.cloud.secret-ends")}
          inputWrapperOrder={["label", "input", "description"]}
          {...endsOn}
        />
      </SimpleGrid>
      <FileButton onChange={(file) => void file?.text().then(setSecret)} accept=".pem,.txt">
        {(button) => (
          <Anchor {...button} component="button" type="button" size="sm" ta="left">
            {say("source.cloud.certificate")}
          </Anchor>
        )}
      </FileButton>
    </>
  );
}

export function GoogleKey({ change, isSaved }: Omit<Props, "value">) {
  const { say } = useWords();
  const [fileName, setFileName] = useState(isSaved ? say("source.cloud.key.kept") : "");
  const choose = async (file: File): Promise<void> => {
    change(await file.text());
    setFileName(file.name);
  };
  return (
    <Group>
      <UploadButton onChange={(file) => void (file && choose(file))} accept=".json,application/json">
        {say("source.cloud.key")}
      </UploadButton>
      <Hint className="wraps">{fileName}</Hint>
    </Group>
  );
}

/** What the administrator copies to Google to grant the key its rights. */
export function GoogleDelegation({ secret, scopes }: Record<"secret" | "scopes", string>) {
  const { say } = useWords();
  const clientId = /"client_id"\s*:\s*"(\d+)"/.exec(secret)?.[1];
  return (
    <>
      {clientId && <CopyField label={say("source.cloud.google-client")} value={clientId} />}
      <CopyField label={say("source.cloud.scopes")} value={scopes} />
    </>
  );
}
