// Status page of this box: its condition and its devices.
import { Anchor, SimpleGrid, Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { Link } from "wouter";
import type { StatusView } from "../../../daemon/features/system/routes/status.ts";
import { fill, isKey } from "../../../daemon/words/index.ts";
import { StatusBadge } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { LoadError } from "../parts/load-error.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { statusQuery } from "../parts/queries.ts";
import { Section } from "../parts/section.tsx";
import { BoxFacts } from "./box-facts.tsx";
import { DiskEncryption } from "./disk.tsx";
import { UpdateSection } from "./update.tsx";

type Device = StatusView["devices"][number];

export function SystemPage() {
  const words = useWords();
  const { say } = words;
  const { data: status, error, refetch } = useQuery(statusQuery);
  const columns = useMemo(() => buildColumns(words), [words]);
  if (error && !status) return <LoadError error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.system")} />
      <SimpleGrid cols={{ base: 1, lg: 2 }}>
        <Section title={say("admin.box")}>
          {status ? <BoxFacts status={status} /> : <Skeleton h={320} />}
        </Section>
        <Stack>
          <Section title={say("admin.devices")}>
            <DataTable
              name={say("admin.devices")}
              columns={columns}
              rows={status?.devices}
              keyOf={({ name }) => name}
              empty={{ title: say("admin.devices.none"), hint: say("admin.devices.none.hint") }}
            />
          </Section>
          <Allowed to="settings.change">
            <UpdateSection />
            <DiskEncryption />
          </Allowed>
          <Section title={say("api.programs")}>
            <Text>{say("api.programs.what")}</Text>
            <Anchor component={Link} href="/admin/api">
              {say("api.open")}
            </Anchor>
          </Section>
        </Stack>
      </SimpleGrid>
    </>
  );
}

/** Translates a device's kind or state. A keyword without a translation is shown as it is. */
function translateDeviceKeyword({ language }: Words, keyword: string): string {
  const key: string = `device.${keyword}`;
  return isKey(key) ? fill(language, key, {}) : keyword;
}

function buildColumns(words: Words): Column<Device>[] {
  const { say } = words;
  return [
    { key: "name", head: say("admin.name"), text: ({ name }) => name },
    { key: "kind", head: say("admin.device.kind"), text: ({ kind }) => translateDeviceKeyword(words, kind) },
    {
      key: "state",
      head: say("admin.printer.state"),
      text: ({ state }) => translateDeviceKeyword(words, state),
      show: ({ state }) => (
        <StatusBadge tone={state === "ready" ? "ready" : "needs"}>
          {translateDeviceKeyword(words, state)}
        </StatusBadge>
      ),
    },
  ];
}
