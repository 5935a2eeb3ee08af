// What the user wants done with their scans: text recognition, blank and turned pages, and a cloud folder.
import { Group, SegmentedControl, Text, Title } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "./collapsible-section.tsx";
import { CloudSignIn } from "./upload/cloud-files.tsx";

type Preferences = Answer<"GET /api/v1/me/scanning">;
type Choice = "searchable" | "dropsBlankPages" | "turnsPages" | "prefersCloud";

export function ScanSettings() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/scanning");
  const choose = useApiAction("PUT /api/v1/me/scanning", (body: Partial<Record<Choice, boolean>>) => ({
    body,
  }));
  const disconnect = useApiAction("DELETE /api/v1/me/scanning/cloud", {});
  if (!data) return null;
  const { cloud, recognition, nextcloud } = data;
  const offersCloud = cloud !== undefined || nextcloud !== "off" || data.cloudServers.length > 0;
  if (recognition === "off" && !offersCloud) return null;
  const bindChoice = (choice: Choice) => ({
    label: say(`portal.scanning.${choice}`),
    value: data[choice],
    change: (isOn: boolean) => choose.mutate({ [choice]: isOn }),
  });
  return (
    <CollapsibleSection title={say("portal.scanning")}>
      {recognition === "no-program" && <Text size="sm">{say("scan.recognition.no-program")}</Text>}
      {recognition !== "off" && <CheckboxField {...bindChoice("searchable")} />}
      {recognition !== "off" && data.searchable && (
        <>
          <CheckboxField
            {...bindChoice("dropsBlankPages")}
            description={say("portal.scanning.dropsBlankPages.hint")}
          />
          <CheckboxField {...bindChoice("turnsPages")} />
        </>
      )}
      {offersCloud && (
        <Title order={3} size="h5">
          {say("portal.scanning.cloud")}
        </Title>
      )}
      {offersCloud && !cloud && <CloudChoice preferences={data} />}
      {cloud && (
        <>
          <Text className="wraps">
            {cloud.kind === "nextcloud" ? `Nextcloud · ${cloud.place}` : cloud.place}
          </Text>
          {cloud.kind === "nextcloud" && nextcloud === "signed-out" && <NextcloudSignIn />}
          <CheckboxField {...bindChoice("prefersCloud")} />
          <Group>
            <ActionButton action={disconnect}>{say("portal.scanning.disconnect")}</ActionButton>
          </Group>
        </>
      )}
      <ProblemNotice error={choose.error ?? disconnect.error} />
    </CollapsibleSection>
  );
}

function NextcloudSignIn() {
  const { say } = useWords();
  return <CloudSignIn kind="nextcloud" purpose={say("portal.scanning.sign-in")} />;
}

function CloudChoice({ preferences: { nextcloud, cloudServers } }: { readonly preferences: Preferences }) {
  const { say } = useWords();
  const [kind, setKind] = useState<string>(nextcloud === "off" ? "webdav" : "nextcloud");
  const kinds = [
    { value: "nextcloud", label: "Nextcloud" },
    { value: "webdav", label: say("portal.scanning.webdav") },
  ];
  return (
    <>
      {nextcloud !== "off" && cloudServers.length > 0 && (
        <SegmentedControl
          aria-label={say("portal.scanning.cloud")}
          data={kinds}
          value={kind}
          onChange={setKind}
        />
      )}
      {kind === "nextcloud" && nextcloud === "signed-out" ? (
        <NextcloudSignIn />
      ) : (
        <FolderForm key={kind} isNextcloud={kind === "nextcloud"} servers={cloudServers} />
      )}
    </>
  );
}

function FolderForm({
  isNextcloud,
  servers,
}: {
  readonly isNextcloud: boolean;
  readonly servers: readonly string[];
}) {
  const { say } = useWords();
  const form = useFields({ path: "Scans", url: "", login: "", password: "" });
  const { path, ...account } = form.values;
  const save = useApiAction("PUT /api/v1/me/scanning/cloud", {
    body: { folder: isNextcloud ? { kind: "nextcloud", path } : { kind: "webdav", ...account } },
  });
  const bindField = (field: keyof typeof form.values) => ({
    label: say(`portal.scanning.${field}`),
    required: true,
    withAsterisk: false,
    ...form.bind(field),
  });
  return (
    <>
      <Form action={save}>
        {isNextcloud ? (
          <TextField {...bindField("path")} />
        ) : (
          <>
            <TextField
              {...bindField("url")}
              inputMode="url"
              description={say("portal.scans.allowed", { list: servers.join(", ") })}
            />
            <TextField {...bindField("login")} autoCapitalize="none" />
            <PasswordField {...bindField("password")} description={say("portal.scanning.password.hint")} />
          </>
        )}
        <FormFoot label={say("portal.scanning.connect")} />
      </Form>
      {/* The app password may have been revoked in Nextcloud. */}
      {isNextcloud && save.error && <NextcloudSignIn />}
    </>
  );
}
