// Page of the services where people sign in with an account they have elsewhere.
import { Anchor, Button, Card, Stack, Table, Text } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { queryOptions, useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { Link, useSearchParams } from "wouter";
import type { SignInServiceView } from "../../../daemon/features/sign-in/routes/sign-in-services.ts";
import { ask } from "../../shared/api.ts";
import { takeArrival } from "../../shared/arrival.ts";
import { Needs, State, ProblemNotice } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, type AsideControls, useBeside } from "../parts/aside.tsx";
import { Anew } from "../parts/conflict.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { SignInServiceForm } from "./sign-in-service-form.tsx";

const servicesAsked = queryOptions({
  queryKey: ["sign-in-services"],
  queryFn: () => ask("GET /api/v1/sign-in-services"),
  select: ({ services }) => services,
});

export function SignInServices() {
  const words = useWords();
  const { say } = words;
  const { data: services, error, refetch } = useQuery(servicesAsked);
  const beside = useBeside();
  const { addressOf } = beside;
  const columns = useMemo(() => columnsIn(words, addressOf), [words, addressOf]);
  const chosen = services?.find(({ name }) => name === beside.open);
  if (error && !services) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.sign-in")} hint={say("services.hint")}>
        <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
          {say("services.add")}
        </Button>
      </PageHead>
      <Trial services={services ?? []} />
      <DataTable
        name={say("admin.page.sign-in")}
        columns={columns}
        rows={services}
        keyOf={({ name }) => name}
        empty={{ title: say("services.none"), hint: say("services.none.hint") }}
      />
      <Aside title={say("services.add")} opened={beside.adding} close={beside.close} size={600}>
        <SignInServiceForm done={beside.close} added={({ name }) => beside.show(name)} />
      </Aside>
      <Aside
        title={chosen?.title ?? chosen?.name ?? ""}
        opened={chosen !== undefined}
        close={beside.close}
        size={600}
      >
        {chosen && (
          <Anew key={chosen.name}>
            {(anew) => <SignInServiceForm service={chosen} done={beside.close} anew={anew} />}
          </Anew>
        )}
      </Aside>
    </>
  );
}

const columnsIn = ({ say }: Words, addressOf: AsideControls["addressOf"]): Column<SignInServiceView>[] => [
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
      <State tone={offered ? "ready" : "unknown"}>{say(offered ? "services.on" : "services.off")}</State>
    ),
  },
];

/** Result of a trial from which the browser has just come back. */
function Trial({ services }: { readonly services: readonly SignInServiceView[] }) {
  const { say } = useWords();
  const service = useSearchParams()[0].get("trial");
  const [arrival] = useState(takeArrival);
  const { data, error } = useQuery({
    queryKey: ["sign-in-services", service, "trial"],
    queryFn: () =>
      ask("GET /api/v1/sign-in-services/{service}/trial", { params: { service: service ?? "" } }),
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
          <Needs role="alert">{`${say(arrival.refusal as "refused.sign-in-over")} ${say("services.trial.failed")}`}</Needs>
        )}
        <ProblemNotice error={error} />
        {data && (
          <>
            {data.user ? (
              <Text role="status">{say("services.trial.user", data.user)}</Text>
            ) : (
              <Needs>{say("services.trial.nobody", { named: data.named })}</Needs>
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
