// Fields that say where a sign-in service is, and where a SAML provider's keys come from.
import { Group, SegmentedControl, Text } from "@mantine/core";
import type { SignInServiceView } from "#features/sign-in/routes/sign-in-services.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import type { Fields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { TextareaField } from "../parts/inputs/textarea-field.tsx";
import { type Draft, metadataSources, plainTextProps } from "./service-draft.ts";

export interface PartProps {
  readonly form: Fields<Draft>;
  readonly service?: SignInServiceView | undefined;
}

const urlProps = {
  type: "url",

  placeholder: "https://",
  ...plainTextProps,
} as const;
const longTextProps = { autosize: true, minRows: 2, maxRows: 6, ...plainTextProps } as const;

export function AddressField({ form }: PartProps) {
  const { say } = useWords();
  return (
    <TextField
      label={say(`services.address.${form.values.kind}`)}
      {...form.bind("address")}
      required
      {...urlProps}
    />
  );
}

export function SamlFields({ form, service }: PartProps) {
  const { say, optionsOf } = useWords();
  const { source } = form.values;
  return (
    <>
      <SegmentedControl
        aria-label={say("services.metadata.source")}
        {...form.getInputProps("source")}
        data={optionsOf("services.metadata.source", metadataSources)}
      />
      {source === "file" ? (
        <PastedFields form={form} />
      ) : (
        <TextField
          label={say(source === "list" ? "services.metadata.list" : "field.metadataAddress")}
          description={say("services.metadata.address.hint")}
          {...form.bind("metadataAddress")}
          required
          {...urlProps}
        />
      )}
      {source === "list" && <FederationFields form={form} />}
      {source !== "file" && service && <LastReading service={service} />}
    </>
  );
}

function FederationFields({ form }: PartProps) {
  const { say, labelled } = useWords();
  return (
    <>
      <TextareaField
        label={say("field.metadataCertificate")}
        description={say("services.metadata.certificate.hint")}
        {...form.bind("metadataCertificate")}
        required
        {...longTextProps}
      />
      <TextField {...labelled("services.issuer")} {...form.bind("issuer")} {...plainTextProps} />
    </>
  );
}

/** Pasted metadata, or else the provider's addresses and certificate. */
function PastedFields({ form }: PartProps) {
  const { say, labelled } = useWords();
  return (
    <>
      <TextareaField {...labelled("services.metadata")} {...form.bind("metadata")} {...longTextProps} />
      {form.values.metadata === "" && (
        <>
          <AddressField form={form} />
          <TextareaField
            label={say("services.certificate")}
            {...form.bind("certificate")}
            required
            {...longTextProps}
          />
          <TextField label={say("services.sign-out")} {...form.bind("signOut")} {...urlProps} />
        </>
      )}
    </>
  );
}

function LastReading({ service: { name, metadataRead } }: { readonly service: SignInServiceView }) {
  const { say, when } = useWords();
  const refresh = useApiAction("POST /api/v1/sign-in-services/{service}/refresh", {
    params: { service: name },
  });
  if (!metadataRead) return null;
  const { at, failed } = metadataRead;
  const problem = failed && say(`detail.metadata-${failed.problem}` as "detail.metadata-unreachable", failed);
  return (
    <>
      <Group justify="space-between">
        <Text size="sm">{say("services.metadata.read", { at: when(at) })}</Text>
        <ActionButton action={refresh}>{say("services.metadata.refresh")}</ActionButton>
      </Group>
      {problem ? (
        <ErrorAlert>{say("services.metadata.failed", { problem })}</ErrorAlert>
      ) : (
        <ProblemNotice error={refresh.error} />
      )}
    </>
  );
}
