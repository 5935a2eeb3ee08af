// Fields that say where a sign-in service is, and where a SAML provider's keys come from.
import { Group, SegmentedControl, Text } from "@mantine/core";
import type { SignInServiceView } from "../../../daemon/features/sign-in/routes/sign-in-services.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { bindParts } from "../../shared/fields.ts";
import { TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { ErrorAlert, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { TextareaField } from "../parts/textarea-field.tsx";
import { type Draft, metadataSources, type PartProps, plainTextProps } from "./service-draft.ts";

const urlProps = {
  type: "url",
  maxLength: maxLengthOf("PUT /api/v1/sign-in-services/{service}", "address"),
  placeholder: "https://",
  ...plainTextProps,
} as const;
const longTextProps = { autosize: true, minRows: 2, maxRows: 6, ...plainTextProps } as const;

export function AddressField({ draft, put }: PartProps) {
  const { say } = useWords();
  return (
    <TextField
      label={say(`services.address.${draft.kind}`)}
      value={draft.address}
      change={(address) => put({ address })}
      required
      {...urlProps}
    />
  );
}

export function SamlFields({
  draft,
  put,
  service,
}: PartProps & { readonly service: SignInServiceView | undefined }) {
  const { say } = useWords();
  const { source } = draft;
  return (
    <>
      <SegmentedControl
        aria-label={say("services.metadata.source")}
        value={source}
        onChange={(chosen) => put({ source: chosen as Draft["source"] })}
        data={metadataSources.map((value) => ({ value, label: say(`services.metadata.source.${value}`) }))}
      />
      {source === "file" ? (
        <PastedFields draft={draft} put={put} />
      ) : (
        <TextField
          label={say(source === "list" ? "services.metadata.list" : "field.metadataAddress")}
          description={say("services.metadata.address.hint")}
          value={draft.metadataAddress}
          change={(metadataAddress) => put({ metadataAddress })}
          required
          {...urlProps}
        />
      )}
      {source === "list" && <FederationFields draft={draft} put={put} />}
      {source !== "file" && service && <LastReading service={service} />}
    </>
  );
}

function FederationFields({ draft, put }: PartProps) {
  const { say } = useWords();
  const bind = bindParts(draft, put);
  return (
    <>
      <TextareaField
        label={say("field.metadataCertificate")}
        description={say("services.metadata.certificate.hint")}
        {...bind("metadataCertificate")}
        required
        {...longTextProps}
      />
      <TextField
        label={say("services.issuer")}
        description={say("services.issuer.hint")}
        {...bind("issuer")}
        data-path="issuer"
        {...plainTextProps}
      />
    </>
  );
}

/** Pasted metadata, or else the provider's addresses and certificate. */
function PastedFields({ draft, put }: PartProps) {
  const { say } = useWords();
  const bind = bindParts(draft, put);
  return (
    <>
      <TextareaField
        label={say("services.metadata")}
        description={say("services.metadata.hint")}
        {...bind("metadata")}
        {...longTextProps}
      />
      {draft.metadata === "" && (
        <>
          <AddressField draft={draft} put={put} />
          <TextareaField
            label={say("services.certificate")}
            {...bind("certificate")}
            required
            {...longTextProps}
          />
          <TextField label={say("services.sign-out")} {...bind("signOut")} {...urlProps} />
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
