// User codes of a copier: the list to load into it, and its counters to read back.
import { Alert, Button, FileButton, Group, NativeSelect, Stack, Text } from "@mantine/core";
import { IconDownload, IconFileUpload } from "@tabler/icons-react";
import { useRef, useState } from "react";
import type { CopierView } from "../../../daemon/features/copiers/routes.ts";
import { useAct } from "../../shared/act.ts";
import { address } from "../../shared/api.ts";
import { Needs, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { sendList } from "../parts/bring-list.tsx";

interface ReadCodes {
  readonly pages: number;
  readonly unknown: readonly string[];
  readonly unreadColumns?: readonly string[];
  readonly unreadCodes?: readonly string[];
  readonly repeat?: true;
}

/** Codes that are named; more are counted. */
const mostNamed = 5;

const resets = ["none", "all", "lower"] as const;

/** Offers the list of codes, and reads a file of counters. */
export function CopierCodes({ copier: { name, alarm } }: { readonly copier: CopierView }) {
  const { say } = useWords();
  const params = { copier: name };
  const forget = useRef<() => void>(null);
  const [reset, setReset] = useState("none");
  const { mutate, data, error, isPending } = useAct(
    async (file: Blob) =>
      (await sendList(
        address("POST /api/v1/copiers/{copier}/codes", params),
        file,
        reset === "none" ? {} : { reset },
      )) as ReadCodes,
    () => setReset("none"),
  );
  return (
    <Stack gap="sm" mb="lg">
      {alarm && !error && <Alert color="red">{say("admin.copier.alarm.codes")}</Alert>}
      <Text fw={550}>{say("admin.copier.codes")}</Text>
      <Text size="sm">{say("admin.copier.codes.hint")}</Text>
      <NativeSelect
        label={say("admin.copier.codes.reset")}
        data={resets.map((each) => ({ value: each, label: say(`admin.copier.codes.reset.${each}`) }))}
        value={reset}
        onChange={(event) => setReset(event.currentTarget.value)}
      />
      <Group gap="xs">
        <Button
          component="a"
          href={address("GET /api/v1/copiers/{copier}/codes", params)}
          download
          variant="default"
          leftSection={<IconDownload size={18} aria-hidden />}
        >
          {say("admin.copier.codes.list")}
        </Button>
        <FileButton
          resetRef={forget}
          onChange={(file) => {
            if (file) mutate(file);
            // The same file may be chosen again, with a reset.
            forget.current?.();
          }}
          accept=".csv,.txt,.tsv,.xlsx,text/csv"
        >
          {(props) => (
            <Button {...props} loading={isPending} leftSection={<IconFileUpload size={18} aria-hidden />}>
              {say("admin.copier.codes.read")}
            </Button>
          )}
        </FileButton>
      </Group>
      {data && (
        <Text role="status">
          {data.repeat ? say("admin.copier.codes.repeat") : say("admin.copier.codes.done", { n: data.pages })}
        </Text>
      )}
      {data && data.unknown.length > 0 && (
        <Text size="sm">
          {say("admin.copier.codes.unknown", {
            n: data.unknown.length,
            codes: data.unknown.slice(0, mostNamed).join(", "),
          })}
        </Text>
      )}
      {data && <Unread answer={data} />}
      <ProblemNotice error={error} />
    </Stack>
  );
}

/** Names what the file had and the box did not understand. */
function Unread({ answer }: { readonly answer: ReadCodes }) {
  const { say } = useWords();
  return (["unreadColumns", "unreadCodes"] as const).map((kind) => {
    const names = answer[kind] ?? [];
    const list = [...names.slice(0, mostNamed), ...(names.length > mostNamed ? ["…"] : [])].join(", ");
    return names.length > 0 && <Needs key={kind}>{say(`admin.copier.codes.${kind}`, { list })}</Needs>;
  });
}
