// Scans of the user: downloaded, mailed or saved in their folder; and unclaimed ones that may be theirs.
import { Button, Card, Group, Stack, Text, Title } from "@mantine/core";
import { IconDownload, IconFolder, IconMail, IconScan } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { Contract } from "../../daemon/contract.ts";
import type { ClientAnswer } from "../../daemon/http/route.ts";
import type { ScanView } from "../../daemon/features/scans/routes.ts";
import { formatBytes } from "../../daemon/words/format.ts";
import { useAct } from "../shared/act.ts";
import { address, ask } from "../shared/api.ts";
import { State, ProblemNotice } from "../shared/states.tsx";
import { useUndo } from "../shared/undo.tsx";
import { useWords } from "../shared/words.tsx";

/** Refresh interval: the box tells a page of documents only. */
const refreshMs = 10_000;

/** A deleted scan can be had back for this long. */
const undoMs = 10_000;

type MyScans = ClientAnswer<Contract["GET /api/v1/me/scans"]>;

export function Scans() {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["me", "scans"],
    queryFn: () => ask("GET /api/v1/me/scans"),
    refetchInterval: refreshMs,
  });
  if (!data || data.scans.length + data.unclaimed.length === 0) return null;
  return (
    <Stack component="section" gap="sm" mt="md">
      <Title order={2} size="h3">
        {say("portal.scans")}
      </Title>
      {data.unclaimed.map((scan) => (
        <Unclaimed key={scan.id} scan={scan} />
      ))}
      {data.scans.map((scan) => (
        <Scan key={scan.id} scan={scan} mine={data} />
      ))}
    </Stack>
  );
}

function Unclaimed({ scan: { id, scanner, at } }: { readonly scan: ScanView }) {
  const { say, when } = useWords();
  const claiming = useAct(() => ask("POST /api/v1/me/scans/{scan}/claim", { params: { scan: id } }));
  return (
    <Card bg="var(--quoin-card)" p="sm" withBorder>
      <Group justify="space-between" wrap="nowrap">
        <Text>{say("portal.scans.unclaimed", { scanner, at: when(at) })}</Text>
        <Button flex="none" loading={claiming.isPending} onClick={() => claiming.mutate()}>
          {say("portal.scans.claim")}
        </Button>
      </Group>
      <ProblemNotice error={claiming.error} />
    </Card>
  );
}

function Scan({ scan, mine }: { readonly scan: ScanView; readonly mine: MyScans }) {
  const { say, when, language } = useWords();
  const { id, name, at, bytes, pages, cut, cutReason, problem, arrivedAt } = scan;
  const size = formatBytes(language, bytes);
  return (
    <Card bg="var(--quoin-card)" p="sm" withBorder>
      <Stack gap="xs">
        <Group wrap="nowrap" gap="sm">
          <IconScan aria-hidden size={28} stroke={1.5} />
          <div style={{ minWidth: 0 }}>
            <Text fw={600} truncate dir="auto">
              {name}
            </Text>
            <Text size="sm" c="dimmed">
              {pages === undefined ? size : say("portal.scans.facts", { n: pages, size })} · {when(at)}
            </Text>
          </div>
        </Group>
        <Whereabouts scan={scan} />
        {cut && <State tone="needs">{say("portal.scans.incomplete")}</State>}
        {cut && <Text size="sm">{say(cutReason ? `scan.cut.${cutReason}` : "portal.scans.cut")}</Text>}
        {problem !== undefined && <Text size="sm">{say(`scan.problem.${problem}`)}</Text>}
        {arrivedAt === undefined && <Acts key={id} scan={scan} mine={mine} />}
      </Stack>
    </Card>
  );
}

function Whereabouts({
  scan: { to: target, faxTo, problem, nextAt, arrivedAt },
}: {
  readonly scan: ScanView;
}) {
  const { say } = useWords();
  const to = faxTo === undefined ? target : "fax";
  if (to === undefined || to === "portal") return null;
  const values = { address: faxTo ?? "" };
  if (arrivedAt !== undefined) return <State tone="ready">{say(`portal.scans.arrived.${to}`, values)}</State>;
  return nextAt === undefined || problem !== undefined ? null : (
    <State tone="waiting">{say(`portal.scans.sending.${to}`, values)}</State>
  );
}

function Acts({
  scan: { id, name, bytes, to, nextAt },
  mine: { targets, mailBytes },
}: {
  readonly scan: ScanView;
  readonly mine: MyScans;
}) {
  const { say, language } = useWords();
  const params = { scan: id };
  const sending = useAct((target: "mail" | "folder") =>
    ask("PUT /api/v1/me/scans/{scan}", { params, body: { to: target } }),
  );
  const isOnWay = (target: string): boolean => nextAt !== undefined && to === target;
  const isTooLarge = bytes > mailBytes;
  return (
    <>
      <Group gap="xs">
        {targets.includes("portal") && (
          <Button
            component="a"
            href={address("GET /api/v1/me/scans/{scan}/document", params)}
            download={name}
            leftSection={<IconDownload size={18} aria-hidden />}
          >
            {say("portal.scans.download")}
          </Button>
        )}
        {targets.includes("mail") && !isOnWay("mail") && (
          <Button
            variant="default"
            disabled={isTooLarge}
            loading={sending.isPending}
            leftSection={<IconMail size={18} aria-hidden />}
            onClick={() => sending.mutate("mail")}
          >
            {say("portal.scans.mail")}
          </Button>
        )}
        {targets.includes("folder") && !isOnWay("folder") && (
          <Button
            variant="default"
            loading={sending.isPending}
            leftSection={<IconFolder size={18} aria-hidden />}
            onClick={() => sending.mutate("folder")}
          >
            {say("portal.scans.folder")}
          </Button>
        )}
        <Delete id={id} name={name} />
      </Group>
      {isTooLarge && targets.includes("mail") && (
        <Text size="sm" c="dimmed">
          {say("portal.scans.mail.most", { size: formatBytes(language, mailBytes) })}
        </Text>
      )}
      <ProblemNotice error={sending.error} />
    </>
  );
}

function Delete({ id, name }: Pick<ScanView, "id" | "name">) {
  const { say } = useWords();
  const params = { scan: id };
  const undo = useUndo();
  const { mutate, isPending } = useAct(
    () => ask("DELETE /api/v1/me/scans/{scan}", { params }),
    () =>
      undo({
        sentence: say("portal.deleted", { title: name }),
        undo: () => ask("POST /api/v1/me/scans/{scan}/keep", { params }),
        withinMs: undoMs,
      }),
  );
  return (
    <Button variant="subtle" color="gray" loading={isPending} onClick={() => mutate()}>
      {say("portal.delete")}
    </Button>
  );
}
