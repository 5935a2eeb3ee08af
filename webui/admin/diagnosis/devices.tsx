// Table of the devices that are attached to this box.
import { Text } from "@mantine/core";
import type { StatusView } from "../../../daemon/features/diagnosis/routes/status.ts";
import { fill, isKey } from "../../../daemon/words/index.ts";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";

type Device = StatusView["devices"][number];

export function DeviceTable({ devices }: { readonly devices: readonly Device[] }) {
  const { say } = useWords();
  return (
    <Section title={say("admin.devices")}>
      {devices.length === 0 ? (
        <Text c="dimmed">{say("admin.devices.none")}</Text>
      ) : (
        <DataTable
          name={say("admin.devices")}
          columns={buildColumns}
          rows={devices}
          keyOf={({ name }) => name}
          empty={{ title: say("admin.devices.none"), hint: say("admin.devices.none.hint") }}
        />
      )}
    </Section>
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
    { key: "name", head: say("admin.name") },
    { key: "kind", head: say("admin.device.kind"), text: ({ kind }) => translateDeviceKeyword(words, kind) },
    {
      key: "state",
      head: say("admin.printer.state"),
      text: ({ state }) => translateDeviceKeyword(words, state),
      tone: ({ state }) => (state === "ready" ? "ready" : "needs"),
    },
  ];
}
