// Fields that say where a sign-in service is, and where a SAML provider's keys come from.
import { Button, Group, SegmentedControl, Text, Textarea, TextInput } from "@mantine/core";
import type { SignInServiceView } from "../../../daemon/features/sign-in/routes/sign-in-services.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ErrorAlert, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { type Draft, metadataSources, type PartProps, plainTextProps } from "./service-draft.ts";

const urlProps = { type: "url", maxLength: 1024, placeholder: "https://", ...plainTextProps } as const;
const longTextProps = { autosize: true, minRows: 2, maxRows: 6, ...plainTextProps } as const;

export function AddressField({ draft, put }: PartProps) {
  const { say } = useWords();
  return (
    <TextInput
      label={say(`services.address.${draft.kind}`)}
      value={draft.address}
      onChange={(event) => put({ address: event.currentTarget.value })}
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
        <TextInput
          label={say(source === "list" ? "services.metadata.list" : "field.metadataAddress")}
          description={say("services.metadata.address.hint")}
          value={draft.metadataAddress}
          onChange={(event) => put({ metadataAddress: event.currentTarget.value })}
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
  return (
    <>
      <Textarea
        label={say("field.metadataCertificate")}
        description={say("services.metadata.certificate.hint")}
        value={draft.metadataCertificate}
        onChange={(event) => put({ metadataCertificate: event.currentTarget.value })}
        required
        {...longTextProps}
      />
      <TextInput
        label={say("services.issuer")}
        description={say("services.issuer.hint")}
        value={draft.issuer}
        onChange={(event) => put({ issuer: event.currentTarget.value })}
        maxLength={1024}
        {...plainTextProps}
      />
    </>
  );
}

/** Pasted metadata, or else the provider's addresses and certificate. */
function PastedFields({ draft, put }: PartProps) {
  const { say } = useWords();
  return (
    <>
      <Textarea
        label={say("services.metadata")}
        description={say("services.metadata.hint")}
        value={draft.metadata}
        onChange={(event) => put({ metadata: event.currentTarget.value })}
        {...longTextProps}
      />
      {draft.metadata === "" && (
        <>
          <AddressField draft={draft} put={put} />
          <Textarea
            label={say("services.certificate")}
            value={draft.certificate}
            onChange={(event) => put({ certificate: event.currentTarget.value })}
            required
            {...longTextProps}
          />
          <TextInput
            label={say("services.sign-out")}
            value={draft.signOut}
            onChange={(event) => put({ signOut: event.currentTarget.value })}
            {...urlProps}
          />
        </>
      )}
    </>
  );
}

function LastReading({ service: { name, metadataRead } }: { readonly service: SignInServiceView }) {
  const { say, when } = useWords();
  const { mutate, error, isPending } = useApiAction("POST /api/v1/sign-in-services/{service}/refresh", {
    params: { service: name },
  });
  if (!metadataRead) return null;
  const { at, failed } = metadataRead;
  const problem = failed && say(`detail.metadata-${failed.problem}` as "detail.metadata-unreachable", failed);
  return (
    <>
      <Group justify="space-between">
        <Text size="sm">{say("services.metadata.read", { at: when(at) })}</Text>
        <Button variant="default" loading={isPending} onClick={() => mutate()}>
          {say("services.metadata.refresh")}
        </Button>
      </Group>
      {problem ? (
        <ErrorAlert>{say("services.metadata.failed", { problem })}</ErrorAlert>
      ) : (
        <ProblemNotice error={error} />
      )}
    </>
  );
}
