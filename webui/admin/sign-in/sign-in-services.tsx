// Page of single sign-on services, through which users sign in with an account that they have elsewhere.
import { Stack } from "@mantine/core";
import type { SignInServiceView } from "#features/sign-in/routes/sign-in-services.ts";
import { AddButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Aside, drawerUrl, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { SettingGroup } from "../parts/settings/setting-group.tsx";
import { RecoveryCodeSection } from "./recovery-code.tsx";
import { SignInServiceForm } from "./sign-in-service-form.tsx";
import { TrialResult } from "./trial-result.tsx";

export function SignInServicesPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/sign-in-services");
  const services = data?.services;
  const aside = useAside();
  const selected = services?.find(({ name }) => name === aside.open);
  return (
    <>
      <PageHead hint={say("services.hint")}>
        <AddButton onClick={aside.add}>{say("services.add")}</AddButton>
      </PageHead>
      <TrialResult services={services ?? []} />
      <Stack>
        <DataTable
          columns={buildColumns}
          rows={services}
          error={error}
          keyOf={({ name }) => name}
          empty="services.none"
        />
        <RecoveryCodeSection />
        <SettingGroup group="sign-in" />
      </Stack>
      <Aside title={say("services.add")} opened={aside.adding} close={aside.close} size={600}>
        <SignInServiceForm done={aside.close} added={({ name }) => aside.show(name)} />
      </Aside>
      <Aside title={selected?.title ?? selected?.name ?? ""} close={aside.close} size={600}>
        {selected && (
          <ReloadableForm key={selected.name}>
            <SignInServiceForm service={selected} done={aside.close} />
          </ReloadableForm>
        )}
      </Aside>
    </>
  );
}

const buildColumns = ({ say }: Words): Column<SignInServiceView>[] => [
  {
    key: "name",
    head: say("admin.name"),
    text: ({ name, title = name }) => title,
    link: ({ name }) => drawerUrl(name),
  },
  { key: "kind", head: say("services.kind"), text: ({ kind }) => say(`services.kind.${kind}`) },
  { key: "address", head: say("services.address") },
  {
    key: "offered",
    head: say("services.state"),
    text: ({ offered, problem }) =>
      say(problem ? "services.failing" : offered ? "services.on" : "services.off"),
    tone: ({ offered, problem }) => (problem ? "needs" : offered ? "ready" : "unknown"),
  },
];
