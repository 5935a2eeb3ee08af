// Form fields for an LDAP directory, with a test that previews ten real users as they would be imported.
import { Alert, Autocomplete, Button, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconUsers } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ComponentProps, ReactNode } from "react";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { ActionRow } from "#shared/buttons.tsx";
import { SwitchField } from "#shared/forms/choices.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, PasswordField, TextField, verbatim } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint } from "#shared/layout/states.tsx";
import { defined } from "#words/defined.ts";
import { directoryPresets, freeTextFields } from "#words/person-fields.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { TextareaField } from "../parts/inputs/textarea-field.tsx";
import { reveal } from "../parts/reveal.ts";
import { presetsQuery } from "./queries.ts";
import { requiredText, type Secret } from "./source-fields.tsx";
import {
  ClientCertificateField,
  type ClientKeyProps,
  FallbacksField,
  withTrustedServer,
} from "./source-servers.tsx";

export type Directory = NonNullable<SourceView["directory"]>;
type TrialResult = Answer<"POST /api/v1/sources/trial">;

const fields = [
  "login",
  "name",
  "email",
  "aliases",
  "department",
  "groups",
  "cards",
  "activities",
  "site",
  ...freeTextFields,
  "endsAt",
  "disabled",
  "id",
] as const;

export const newDirectory: Directory = {
  address: "",
  startTls: true,
  base: "",
  preset: "active-directory",
  attributes: {},
  schedule: { at: "02:00", everyHours: 1 },
};

interface Props {
  readonly directory: Directory;
  readonly change: (directory: Directory) => void;
  readonly password: Secret;
  /** Name of the saved user source. Its stored password is used if the administrator types none. */
  readonly source: string | undefined;
  readonly domains: ReactNode;
}

/** Fields for a directory: connection, test, schedule and attribute mapping. */
export function DirectoryFields({
  directory,
  change,
  password,
  source,
  domains,
  ...key
}: Props & ClientKeyProps) {
  const { address, base } = directory;
  const trial = useApiAction(
    "POST /api/v1/sources/trial",
    (candidate: Directory) => ({
      body: {
        directory: candidate,
        ...defined({
          source,
          password: password.value || undefined,
          clientKey: key.clientKey || undefined,
        }),
      },
    }),
    { refetch: false },
  );
  const trust = (fingerprint: string, server?: string): void => {
    const withFingerprint = withTrustedServer(directory, fingerprint, server);
    change(withFingerprint);
    trial.mutate(withFingerprint);
  };
  const { say } = useWords();
  const people = trial.data?.people ?? [];
  return (
    <>
      <ConnectionFields directory={directory} change={change} password={password} />
      <TrialButton
        action={{ ...trial, mutate: () => trial.mutate(directory) }}
        disabled={address === "" || base === ""}
      />
      {trial.data && (
        <div ref={reveal}>
          <SampleUsers trial={trial.data} trust={trust} />
        </div>
      )}
      {people.length > 0 && people.every(({ cards }) => cards.length === 0) && (
        <Hint>{say("source.try.no-cards")}</Hint>
      )}
      <AdvancedSection>
        <FallbacksField directory={directory} change={change} />
        <ClientCertificateField directory={directory} change={change} {...key} />
        <ScheduleFields {...bindParts(directory, change)("schedule")} />
        <AttributeMapping directory={directory} change={change} attributes={trial.data?.attributes ?? []} />
        {domains}
      </AdvancedSection>
    </>
  );
}

/** Fields for the directory's address, bind account and search base. */
function ConnectionFields({ directory, change, password }: Omit<Props, "source" | "domains">) {
  const { say, labelled, optionsOf } = useWords();
  const { address, preset, account = "" } = directory;
  const bind = bindParts(directory, change, "directory.");
  return (
    <>
      <SelectField
        label={say("source.preset")}
        value={preset}
        change={(value) => change({ ...directory, attributes: {}, preset: value })}
        data={optionsOf("source.preset", directoryPresets)}
      />
      <TextField
        {...labelled("source.address")}
        {...bind("address")}
        onBlur={() =>
          address !== "" &&
          !address.includes("://") &&
          change({ ...directory, address: `ldaps://${address.trim()}` })
        }
        {...requiredText}
      />
      {[address, ...(directory.fallbacks ?? []).map((server) => server.address)].some((each) =>
        each.startsWith("ldap://"),
      ) && <SwitchField label={say("source.start-tls")} {...bind("startTls")} />}
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextField label={say("source.account")} {...bind("account")} value={account} isVerbatim />
        <PasswordField
          label={say("source.password")}
          placeholder={password.isSaved ? say("source.password.kept") : ""}
          value={password.value}
          change={password.change}
        />
      </SimpleGrid>
      <TextField {...labelled("source.base")} {...bind("base")} {...requiredText} />
    </>
  );
}

type Trust = (fingerprint: string, server?: string) => void;

/** Says why a server could not be read, and offers to trust its certificate if that is the reason. */
function ServerProblem({
  problem: { code, sentence, fingerprint, server },
  trust,
}: {
  readonly problem: NonNullable<TrialResult["problem"]>;
  readonly trust: Trust | undefined;
}) {
  const { say } = useWords();
  if (!trust || fingerprint === undefined) return <ErrorAlert role="alert">{sentence}</ErrorAlert>;
  // The usual sentence sends the reader to another page, but here the remedy is the button.
  const problem = say("source.trust.unknown");
  const unknown = server === undefined ? problem : say("source.problem.at", { server, problem });
  return (
    <Alert color="red" title={code === "certificate-unknown" ? unknown : sentence}>
      <Stack gap="xs" align="flex-start">
        <Text size="sm" className="wraps">
          {say("source.trust.hint", { fingerprint })}
        </Text>
        <Button variant="default" onClick={() => trust(fingerprint, server)}>
          {say("source.trust")}
        </Button>
      </Stack>
    </Alert>
  );
}

/** Shows the ten sample users as the mapping imports them, or the reason why the test found none. */
export function SampleUsers({
  trial: { problem, failures = [], people },
  trust,
}: {
  readonly trial: TrialResult;
  readonly trust?: Trust;
}) {
  const { say } = useWords();
  if (problem) return <ServerProblem problem={problem} trust={trust} />;
  if (people.length === 0) return <ErrorAlert role="alert">{say("source.try.none")}</ErrorAlert>;
  return (
    <Stack gap="xs" role="status">
      {failures.map((failure) => (
        <ServerProblem key={failure.server} problem={failure} trust={trust} />
      ))}
      <Text fw={550}>{say("source.try.found", { n: people.filter(({ id }) => id !== "").length })}</Text>
      {/* The list scrolls, so that the form's button stays in sight. */}
      <Stack gap="xs" mah={200} tabIndex={0} style={{ overflowY: "auto" }}>
        {people.map((person) => (
          <SampleUser key={`${person.id} ${person.login}`} person={person} />
        ))}
      </Stack>
    </Stack>
  );
}

function SampleUser({ person }: { readonly person: TrialResult["people"][number] }) {
  const { say } = useWords();
  const { login, name, email, department, site, groups, activities, cards, disabled, problems } = person;
  const facts = [email, department, site, groups.join(", "), activities.join(", "), cards.join(", ")].filter(
    (fact) => fact,
  );
  return (
    <div className="wraps">
      <Text size="sm">
        <b>{name || login}</b>
        {name !== "" && ` · ${login}`}
        {disabled && ` · ${say("source.try.disabled")}`}
      </Text>
      <Hint>{facts.join(" · ")}</Hint>
      {problems.map((problem) => (
        <Text key={problem} size="sm" c="var(--quoin-danger)">
          {problem}
        </Text>
      ))}
    </div>
  );
}

const intervalHours = [1, 2, 4, 6, 12];

export function ScheduleFields({ value: schedule, change }: Bound<Directory["schedule"]>) {
  const { say } = useWords();
  const { at, everyHours: every } = schedule;

  return (
    <SimpleGrid cols={{ base: 1, xs: 2 }}>
      <TextField
        type="time"
        label={say("source.at")}
        value={at ?? ""}
        change={(at) => change(defined({ at: at || undefined, everyHours: every }))}
      />
      <SelectField
        label={say("source.every")}
        value={String(every ?? "")}
        change={(value) => change(defined({ at, everyHours: Number(value) || undefined }))}
        data={[
          { value: "", label: say("source.every.never") },
          ...intervalHours.map((n) => ({ value: String(n), label: say("source.every.hours", { n }) })),
        ]}
      />
    </SimpleGrid>
  );
}

function AttributeMapping({
  directory,
  change,
  attributes,
}: Pick<Props, "directory" | "change"> & Pick<TrialResult, "attributes">) {
  const { say, labelled } = useWords();
  const { data: knownPresets } = useQuery(presetsQuery);
  const preset = knownPresets?.find(({ name }) => name === directory.preset);
  const bind = bindOptionalTexts(directory, change);
  return (
    <>
      <TextField
        label={say("source.filter")}
        {...bind("filter")}
        value={directory.filter ?? preset?.filter ?? ""}
        isVerbatim
      />
      <FieldMapping options={directory} change={change} usual={preset?.attributes} suggestions={attributes} />

      <TextField {...labelled("source.group-base")} {...bind("groupBase")} isVerbatim />
      <TextareaField
        label={say("source.authority")}
        {...bind("authority")}
        autosize
        maxRows={6}
        {...verbatim}
      />
    </>
  );
}

type OptionalText = "filter" | "groupNames" | "groupBase" | "authority";

/** Binds texts that are left out of the options while they are empty. All sources have a directory's limits. */
const bindOptionalTexts =
  <Options extends Pick<Directory, OptionalText>>(options: Options, change: (options: Options) => void) =>
  (name: OptionalText) => ({
    value: options[name] ?? "",
    change: (text: string) => change({ ...options, [name]: text || undefined }),
    "data-path": `directory.${name}`,
  });

interface FieldMappingProps<Options> {
  readonly options: Options;
  readonly change: (options: Options) => void;
  readonly usual: Readonly<Partial<Record<string, string | undefined>>> | undefined;
  readonly suggestions: TrialResult["attributes"];
  /** Fields that this kind of source does not let anybody map. */
  readonly without?: readonly string[];
}

/** Fields that say which attributes fill each field of a person, and which groups are taken. */
export function FieldMapping<Options extends Pick<Directory, "attributes" | "groupNames">>({
  options,
  change,
  usual,
  suggestions,
  without = [],
}: FieldMappingProps<Options>) {
  const { say, labelled } = useWords();
  const values: typeof usual = { ...usual, ...options.attributes };
  return (
    <>
      <Text size="sm">{say("source.mapping.hint")}</Text>
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        {fields
          .filter((field) => !without.includes(field))
          .map((field) => (
            <Autocomplete
              key={field}
              label={say(`source.field.${field}`)}
              value={values[field] ?? ""}
              onChange={(value) =>
                change({ ...options, attributes: { ...options.attributes, [field]: value } })
              }
              data={suggestions.map(({ name }) => name)}
              limit={20}
              {...verbatim}
            />
          ))}
      </SimpleGrid>
      <TextField {...labelled("source.group-names")} {...bindOptionalTexts(options, change)("groupNames")} />
    </>
  );
}

export function TrialButton(props: ComponentProps<typeof ActionRow>) {
  const { say } = useWords();
  return (
    <ActionRow leftSection={<IconUsers size={18} aria-hidden />} {...props}>
      {say("source.try")}
    </ActionRow>
  );
}
