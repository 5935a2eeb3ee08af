// Form fields for Microsoft Entra ID or Google Workspace as a source: where to click there, the credentials, who
// is taken, and a test that previews ten real people.
import { Textarea } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { useApiAction } from "#shared/actions.ts";
import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, TextField, verbatim } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { defined } from "#words/defined.ts";
import { googleDirectoryScopes } from "#words/problems/cloud-permissions.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { GoogleDelegation, GoogleKey, MicrosoftSecret } from "../parts/settings/cloud-secrets.tsx";
import { cloudPresetsQuery } from "./queries.ts";
import { RegistrationSteps, SignInSteps } from "./source-cloud-steps.tsx";
import { FieldMapping, SampleUsers, ScheduleFields, TrialButton } from "./source-directory.tsx";
import { requiredText, type Secret } from "./source-fields.tsx";

export type Cloud = NonNullable<SourceView["cloud"]>;

export function newCloud(preset: Cloud["preset"]): Cloud {
  const common = { only: [], except: [], attributes: {}, schedule: { at: "02:00", everyHours: 1 } };
  return preset === "entra"
    ? { preset, tenant: "", clientId: "", ...common }
    : { preset, administrator: "", ...common };
}

interface CredentialProps<Options extends Cloud> {
  readonly cloud: Options;
  readonly change: (cloud: Cloud) => void;

  readonly password: Secret;
}

interface Props extends CredentialProps<Cloud> {
  /** Name of the saved source. Its stored secret is used if the administrator gives none. */
  readonly source: string | undefined;
  readonly domains: ReactNode;
}

export function CloudFields({ source, domains, ...props }: Props) {
  const { cloud, change, password } = props;
  const { data: presets } = useQuery(cloudPresetsQuery);
  const trial = useApiAction(
    "POST /api/v1/sources/trial",
    { body: { cloud, ...defined({ source, password: password.value || undefined }) } },
    { refetch: false },
  );
  const bind = bindParts(cloud, change);
  const isFilled =
    cloud.preset === "entra" ? cloud.tenant !== "" && cloud.clientId !== "" : cloud.administrator !== "";
  return (
    <>
      <RegistrationSteps preset={cloud.preset} isOpen={source === undefined} />
      {source !== undefined && <SignInSteps cloud={cloud} />}
      {cloud.preset === "entra" ? (
        <EntraCredentials {...props} cloud={cloud} />
      ) : (
        <GoogleCredentials {...props} cloud={cloud} />
      )}
      {(["only", "except"] as const).map((field) => (
        <ChoiceInput key={field} field={field} {...bind(field)} />
      ))}
      <AtMainBox act={source === undefined || password.value ? undefined : "directory-test"}>
        <TrialButton action={trial} disabled={!isFilled} />
      </AtMainBox>
      {trial.data && <SampleUsers trial={trial.data} />}
      <ScheduleFields {...bind("schedule")} />
      <AdvancedSection>
        <FieldMapping
          options={cloud}
          change={change}
          usual={presets?.find(({ name }) => name === cloud.preset)?.attributes}
          suggestions={trial.data?.attributes ?? []}
          without={["id"]}
        />

        {domains}
      </AdvancedSection>
    </>
  );
}

function EntraCredentials({ cloud, change, password }: CredentialProps<Extract<Cloud, { preset: "entra" }>>) {
  const { say } = useWords();
  const { secretEndsOn = "", ...undated } = cloud;
  const bind = bindParts(cloud, change, "cloud.");
  return (
    <>
      <TextField label={say("source.cloud.tenant")} {...bind("tenant")} {...requiredText} />
      <TextField label={say("source.cloud.client")} {...bind("clientId")} {...requiredText} />
      <MicrosoftSecret
        {...password}
        endsOn={{
          value: secretEndsOn,
          change: (day) => change(day === "" ? undated : { ...cloud, secretEndsOn: day }),
        }}
      />
    </>
  );
}

function GoogleCredentials({
  cloud,
  change,
  password,
}: CredentialProps<Extract<Cloud, { preset: "google" }>>) {
  const { labelled } = useWords();
  return (
    <>
      <GoogleKey {...password} />
      <GoogleDelegation secret={password.value} scopes={Object.values(googleDirectoryScopes).join(",")} />
      <TextField
        type="email"
        {...labelled("source.cloud.administrator")}
        {...bindParts(cloud, change, "cloud.")("administrator")}
        {...requiredText}
      />
    </>
  );
}

interface ChoiceProps extends Bound<string[]> {
  readonly field: "only" | "except";
}

/** Takes groups and units one a line, because their names can hold commas. */
function ChoiceInput({ field, value, change }: ChoiceProps) {
  const { labelled } = useWords();
  return (
    <Textarea
      {...labelled(`source.cloud.${field}`)}
      defaultValue={value.join("\n")}
      onChange={(event) => change(event.currentTarget.value.split("\n").flatMap((line) => line.trim() || []))}
      autosize
      maxRows={8}
      {...verbatim}
    />
  );
}
