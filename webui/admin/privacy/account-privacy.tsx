// Privacy section of a user's page: exports all of the person's data as a file, or erases it for good.
import { Alert, Button, Group, List, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { apiUrl } from "#shared/api.ts";
import { DownloadLink } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { dayMs } from "#shared/time-units.ts";
import { formatDay } from "#words/format.ts";
import { Section } from "../parts/frame/section.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { reveal } from "../parts/reveal.ts";
import { privacyQuery } from "./privacy.tsx";

export function AccountPrivacy({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { login } = useSession();
  const [isOpen, setOpen] = useState(false);
  const userRef = user.closed ? user.id : user.login;
  return (
    <Section title={say("privacy.person")}>
      <Group>
        <DownloadLink href={apiUrl("GET /api/v1/users/{login}/data", { login: userRef })}>
          {say("privacy.export")}
        </DownloadLink>
        {userRef !== login && user.login !== "" && !isOpen && (
          <Button variant="default" c="var(--quoin-danger)" onClick={() => setOpen(true)}>
            {say("privacy.erase")}
          </Button>
        )}
      </Group>
      {isOpen && <ErasureForm user={user} />}
    </Section>
  );
}

function ErasureForm({ user }: { readonly user: UserView }) {
  const { say, language } = useWords();
  const formatDate = (at: number): string => formatDay(language, at);
  const form = useFields({ typed: "" });
  const { typed } = form.values;
  const [now] = useState(() => Date.now());
  const { data: retention } = useQuery({ ...privacyQuery, enabled: usePermissions()("settings.change") });
  const params = { login: user.closed ? user.id : user.login };
  const { data: trial, isPending } = useApi("GET /api/v1/users/{login}", {
    params,
    query: { erasure: true },
  });
  const remove = useApiAction("DELETE /api/v1/users/{login}/data", { params });
  if (remove.data)
    return <Text role="status">{say("privacy.erased", { day: formatDate(remove.data.backupsEnd) })}</Text>;
  if (trial?.refusal && !remove.isPending)
    return (
      <Alert color="yellow" ref={reveal}>
        {trial.refusal}
      </Alert>
    );
  if (isPending) return null;
  const isTyped = typed.normalize("NFC").trim().toLowerCase() === user.login;
  return (
    <Form action={remove} isReady={isTyped} gap="sm">
      <List size="sm">
        <List.Item>{say("privacy.erase.what")}</List.Item>
        <List.Item>{say("privacy.erase.totals")}</List.Item>
        {retention && (
          <List.Item>
            {say("privacy.erase.backups", { day: formatDate(now + retention.backups * dayMs) })}
          </List.Item>
        )}
      </List>
      <TextField
        label={say("privacy.erase.typed", { login: user.login })}
        data-no-draft
        {...form.bind("typed")}
        isVerbatim
      />
      <FormFoot
        label={say("privacy.erase.act", { login: user.name || user.login })}
        variant="default"
        c="var(--quoin-danger)"
      />
    </Form>
  );
}
