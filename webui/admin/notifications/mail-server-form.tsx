// Form for the site's own mail server. Its settings are saved together, because they depend on each other.
import { Skeleton } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { LoadError } from "../../shared/states.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { SettingsForm } from "../parts/settings-form.tsx";

const names = ["server", "sender", "port", "encryption", "user", "password"].map((name) => `mail.${name}`);

export function MailServerForm({ close }: { readonly close: () => void }) {
  const { data, error } = useQuery(settingsQuery);
  if (error && !data) return <LoadError error={error} />;
  return data ? <SettingsForm view={data} names={names} close={close} /> : <Skeleton h={420} />;
}
