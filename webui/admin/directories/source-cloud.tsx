// Form fields for Microsoft Entra ID or Google Workspace as a source: where to click there, the credentials, who
// is taken, and a test that previews ten real people.
import { Textarea } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { SourceView } from "../../../daemon/features/directories/routes/sources.ts";
import { googleDirectoryScopes } from "../../../daemon/words/cloud-permissions.ts";
import { useApiAction } from "../../shared/actions.ts";
import { TextField, verbatim } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { AdvancedSection } from "../parts/advanced.tsx";
import { cloudPresetsQuery } from "./queries.ts";
import { RegistrationSteps, SignInSteps } from "./source-cloud-steps.tsx";
import { FieldMapping, SampleUsers, ScheduleFields, TrialButton } from "./source-directory.tsx";
import { GroupNamesField } from "./source-fields.tsx";
import { GoogleDelegation, GoogleKey, MicrosoftSecret } from "../parts/cloud-secrets.tsx";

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
  /** The secret, or the text of the key file. */
  readonly password: string;
  readonly setPassword: (password: string) => void;
  readonly hasPassword: boolean;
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
    { body: { cloud, ...omitUndefined({ source, password: password || undefined }) } },
    { refetch: false },
  );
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
        <ChoiceInput
          key={field}
          field={field}
          value={cloud[field]}
          change={(list) => change({ ...cloud, [field]: list })}
        />
      ))}
      <TrialButton disabled={!isFilled} loading={trial.isPending} onClick={() => trial.mutate()} />
      <ProblemNotice error={trial.error} />
      {trial.data && <SampleUsers trial={trial.data} />}
      <ScheduleFields schedule={cloud.schedule} change={(schedule) => change({ ...cloud, schedule })} />
      <AdvancedSection>
        <FieldMapping
          values={{ ...presets?.find(({ name }) => name === cloud.preset)?.attributes, ...cloud.attributes }}
          change={(field, value) => change({ ...cloud, attributes: { ...cloud.attributes, [field]: value } })}
          suggestions={trial.data?.attributes ?? []}
          without={["id"]}
        />
        <GroupNamesField
          value={cloud.groupNames ?? ""}
          change={(groupNames) => change({ ...cloud, groupNames })}
        />
        {domains}
      </AdvancedSection>
    </>
  );
}

function EntraCredentials({
  cloud,
  change,
  password,
  setPassword,
  hasPassword,
}: CredentialProps<Extract<Cloud, { preset: "entra" }>>) {
  const { say } = useWords();
  const { secretEndsOn = "", ...undated } = cloud;
  const idInput = (field: "tenant" | "clientId", label: string) => (
    <TextField
      label={label}
      value={cloud[field]}
      change={(text) => change({ ...cloud, [field]: text })}
      maxLength={maxLengthOf("PUT /api/v1/sources/{source}", "cloud.clientId")}
      isVerbatim
      required
      withAsterisk={false}
    />
  );
  return (
    <>
      {idInput("tenant", say("source.cloud.tenant"))}
      {idInput("clientId", say("source.cloud.client"))}
      <MicrosoftSecret
        value={password}
        change={setPassword}
        isSaved={hasPassword}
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
  setPassword,
  hasPassword,
}: CredentialProps<Extract<Cloud, { preset: "google" }>>) {
  const { say } = useWords();
  return (
    <>
      <GoogleKey change={setPassword} isSaved={hasPassword} />
      <GoogleDelegation secret={password} scopes={Object.values(googleDirectoryScopes).join(",")} />
      <TextField
        type="email"
        label={say("source.cloud.administrator")}
        description={say("source.cloud.administrator.hint")}
        value={cloud.administrator}
        change={(administrator) => change({ ...cloud, administrator })}
        maxLength={maxLengthOf("PUT /api/v1/sources/{source}", "cloud.administrator")}
        isVerbatim
        required
        withAsterisk={false}
      />
    </>
  );
}

interface ChoiceProps {
  readonly field: "only" | "except";
  readonly value: readonly string[];
  readonly change: (list: string[]) => void;
}

/** Takes groups and units one a line, because their names can hold commas. */
function ChoiceInput({ field, value, change }: ChoiceProps) {
  const { say } = useWords();
  return (
    <Textarea
      label={say(`source.cloud.${field}`)}
      description={say(`source.cloud.${field}.hint`)}
      defaultValue={value.join("\n")}
      onChange={(event) => change(event.currentTarget.value.split("\n").flatMap((line) => line.trim() || []))}
      autosize
      maxRows={8}
      {...verbatim}
    />
  );
}
