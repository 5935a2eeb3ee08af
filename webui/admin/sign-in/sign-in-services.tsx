// Page of single sign-on services, through which users sign in with an account that they have elsewhere.
import { Anchor, Button, Card, Stack, Table, Text } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { queryOptions, useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link, useSearchParams } from "wouter";
import type { SignInServiceView } from "../../../daemon/features/sign-in/routes/sign-in-services.ts";
import { callApi } from "../../shared/api.ts";
import { consumeSignInResult } from "../../shared/sign-in-return.ts";
import { ErrorAlert, ProblemNotice, StatusBadge } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Aside, type AsideControls, useAside } from "../parts/drawer.tsx";
import { LoadError } from "../parts/load-error.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { SignInServiceForm } from "./sign-in-service-form.tsx";

const servicesQuery = queryOptions({
  queryKey: ["sign-in-services"],
  queryFn: () => callApi("GET /api/v1/sign-in-services"),
  select: ({ services }) => services,
});

export function SignInServicesPage() {
  const words = useWords();
  const { say } = words;
  const { data: services, error, refetch } = useQuery(servicesQuery);
  const aside = useAside();
  const { addressOf } = aside;
  const columns = useMemo(() => buildColumns(words, addressOf), [words, addressOf]);
  const selected = services?.find(({ name }) => name === aside.open);
  if (error && !services) return <LoadError error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.sign-in")} hint={say("services.hint")}>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={aside.add}>
          {say("services.add")}
        </Button>
      </PageHead>
      <TrialResult services={services ?? []} />
      <DataTable
        name={say("admin.page.sign-in")}
        columns={columns}
        rows={services}
        keyOf={({ name }) => name}
        empty={{ title: say("services.none"), hint: say("services.none.hint") }}
      />
      <Aside title={say("services.add")} opened={aside.adding} close={aside.close} size={600}>
        <SignInServiceForm done={aside.close} added={({ name }) => aside.show(name)} />
      </Aside>
      <Aside
        title={selected?.title ?? selected?.name ?? ""}
        opened={selected !== undefined}
        close={aside.close}
        size={600}
      >
        {selected && (
          <ReloadableForm key={selected.name}>
            {(reload) => <SignInServiceForm service={selected} done={aside.close} anew={reload} />}
          </ReloadableForm>
        )}
      </Aside>
    </>
  );
}

const buildColumns = ({ say }: Words, addressOf: AsideControls["addressOf"]): Column<SignInServiceView>[] => [
  {
    key: "name",
    head: say("admin.name"),
    text: ({ name, title = name }) => title,
    show: ({ name, title = name }) => (
      <Anchor component={Link} href={addressOf(name)} fw={550}>
        {title}
      </Anchor>
    ),
  },
  { key: "kind", head: say("services.kind"), text: ({ kind }) => say(`services.kind.${kind}`) },
  { key: "address", head: say("services.address"), text: ({ address }) => address },
  {
    key: "offered",
    head: say("services.state"),
    text: ({ offered }) => say(offered ? "services.on" : "services.off"),
    show: ({ offered }) => (
      <StatusBadge tone={offered ? "ready" : "unknown"}>
        {say(offered ? "services.on" : "services.off")}
      </StatusBadge>
    ),
  },
];

/** Shows the result of a test sign-in when the browser has just returned from the service. */
function TrialResult({ services }: { readonly services: readonly SignInServiceView[] }) {
  const { say } = useWords();
  const service = useSearchParams()[0].get("trial");
  const [arrival] = useState(consumeSignInResult);
  const { data, error } = useQuery({
    queryKey: ["sign-in-services", service, "trial"],
    queryFn: () =>
      callApi("GET /api/v1/sign-in-services/{service}/trial", { params: { service: service ?? "" } }),
    enabled: service !== null && (arrival?.proof !== undefined) === true,
    retry: false,
  });
  if (service === null || !arrival) return null;
  const title = services.find(({ name }) => name === service)?.title ?? service;
  return (
    <Card
      bg="var(--quoin-card)"
      shadow="sm"
      mb="md"
      component="section"
      aria-label={say("services.trial", { name: title })}
    >
      <Stack gap="sm">
        <Text fw={650}>{say("services.trial", { name: title })}</Text>
        {arrival.refusal && (
          <ErrorAlert role="alert">{`${say(arrival.refusal as "refused.sign-in-over")} ${say("services.trial.failed")}`}</ErrorAlert>
        )}
        <ProblemNotice error={error} />
        {data && (
          <>
            {data.user ? (
              <Text role="status">{say("services.trial.user", data.user)}</Text>
            ) : (
              <ErrorAlert>{say("services.trial.nobody", { named: data.named })}</ErrorAlert>
            )}
            <Table.ScrollContainer minWidth={280}>
              <Table>
                <Table.Thead>
                  <Table.Tr>
                    <Table.Th>{say("services.trial.attribute")}</Table.Th>
                    <Table.Th>{say("services.trial.value")}</Table.Th>
                  </Table.Tr>
                </Table.Thead>
                <Table.Tbody>
                  {data.facts.map(({ name, values }) => (
                    <Table.Tr key={name}>
                      <Table.Td>{name}</Table.Td>
                      <Table.Td style={{ overflowWrap: "anywhere" }}>{values.join(", ")}</Table.Td>
                    </Table.Tr>
                  ))}
                </Table.Tbody>
              </Table>
            </Table.ScrollContainer>
          </>
        )}
      </Stack>
    </Card>
  );
}
