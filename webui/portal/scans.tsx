// Lists the user's scans, to download, mail or save to their folder, and unclaimed scans that may be theirs.
import { Button, Card, Group, Stack, Text, Title } from "@mantine/core";
import { IconCloud, IconFolder, IconMail, IconScan, IconSend } from "@tabler/icons-react";
import { useState } from "react";
import type { ScanView } from "#features/scans/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { type Answer, apiUrl, callApi } from "#shared/api.ts";
import { ActionButton, DownloadLink } from "#shared/buttons.tsx";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { RecognitionNote } from "#shared/recognition-note.tsx";

/** Polling interval, because the box sends live events for jobs but not for scans. */
const refreshMs = 10_000;

type MyScans = Answer<"GET /api/v1/me/scans">;

export function MyScansSection() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/scans", { refetchInterval: refreshMs });
  if (!data || (data.scans.length + data.unclaimed.length === 0 && !data.mayWaitAtDesk)) return null;
  return (
    <Stack component="section" gap="sm" mt="md">
      <Title order={2} size="h3">
        {say("portal.scans")}
      </Title>
      {data.mayWaitAtDesk && <Text size="sm">{say("portal.scans.at-desk")}</Text>}
      <SteadyRows>
        {data.unclaimed.map((scan) => (
          <UnclaimedScan key={scan.id} scan={scan} />
        ))}
      </SteadyRows>
      <SteadyRows>
        {data.scans.map((scan) => (
          <ScanCard key={scan.id} scan={scan} mine={data} />
        ))}
      </SteadyRows>
    </Stack>
  );
}

function UnclaimedScan({ scan: { id, scanner, at } }: { readonly scan: ScanView }) {
  const { say, when } = useWords();
  const claim = useApiAction("POST /api/v1/me/scans/{scan}/claim", { params: { scan: id } });
  return (
    <Card p="sm" withBorder>
      <Group justify="space-between" wrap="nowrap">
        <Text>{say("portal.scans.unclaimed", { scanner, at: when(at) })}</Text>
        <ActionButton action={claim} variant="filled" flex="none">
          {say("portal.scans.claim")}
        </ActionButton>
      </Group>
      <ProblemNotice error={claim.error} />
    </Card>
  );
}

function ScanCard({ scan, mine }: { readonly scan: ScanView; readonly mine: MyScans }) {
  const { say, when, fileSize } = useWords();
  const { id, name, at, bytes, pages, cut, cutReason, problem, arrivedAt } = scan;
  const size = fileSize(bytes);
  return (
    <Card p="sm" withBorder>
      <Stack gap="xs">
        <Group wrap="nowrap" gap="sm">
          <IconScan aria-hidden size={28} stroke={1.5} />
          <div style={{ minWidth: 0 }}>
            <Text fw={600} truncate dir="auto">
              {name}
            </Text>
            <Hint>
              {pages === undefined ? size : say("portal.scans.facts", { n: pages, size })} · {when(at)}
            </Hint>
          </div>
        </Group>
        <RecognitionNote scan={scan} />
        <DeliveryStatus scan={scan} />
        {scan.sentTo && (
          <Text size="sm" className="wraps">
            {say("portal.scans.other.sent", { address: scan.sentTo.join(", ") })}
          </Text>
        )}
        {cut && <StatusBadge tone="needs">{say("portal.scans.incomplete")}</StatusBadge>}
        {cut && <Text size="sm">{say(cutReason ? `scan.cut.${cutReason}` : "portal.scans.cut")}</Text>}
        {problem !== undefined && <Text size="sm">{say(`scan.problem.${problem}`)}</Text>}
        {arrivedAt === undefined && <ScanActions key={id} scan={scan} mine={mine} />}
      </Stack>
    </Card>
  );
}

function DeliveryStatus({
  scan: { to: target, faxTo, mailTo, problem, nextAt, arrivedAt },
}: {
  readonly scan: ScanView;
}) {
  const { say } = useWords();
  const to = faxTo === undefined ? target : "fax";
  if (to === undefined || to === "portal") return null;
  const values = { address: faxTo ?? mailTo ?? "" };
  if (arrivedAt !== undefined)
    return <StatusBadge tone="ready">{say(`portal.scans.arrived.${to}`, values)}</StatusBadge>;
  return nextAt === undefined || problem !== undefined ? null : (
    <StatusBadge tone="waiting">
      {say(mailTo === undefined ? `portal.scans.sending.${to}` : "portal.scans.other.sending", values)}
    </StatusBadge>
  );
}

const folderTargets = [
  { target: "folder", Icon: IconFolder },
  { target: "cloud", Icon: IconCloud },
] as const;

function ScanActions({ scan, mine }: { readonly scan: ScanView; readonly mine: MyScans }) {
  const { id, name, bytes, to, nextAt, problem } = scan;
  const { targets, mailBytes, recipients } = mine;
  const { say, fileSize } = useWords();
  const params = { scan: id };
  const send = useApiAction("PUT /api/v1/me/scans/{scan}", (target: "mail" | "folder" | "cloud") => ({
    params,
    body: { to: target },
  }));
  const isBeingSent = (target: string): boolean => nextAt !== undefined && to === target;
  const [isAddressing, setAddressing] = useState(false);
  const isTooLarge = bytes > mailBytes;
  return (
    <>
      <Group gap="xs">
        {targets.includes("portal") && (
          <DownloadLink
            variant="filled"
            href={apiUrl("GET /api/v1/me/scans/{scan}/document", params)}
            download={name}
          >
            {say("portal.scans.download")}
          </DownloadLink>
        )}
        {targets.includes("mail") && !isBeingSent("mail") && (
          <Button
            variant="default"
            disabled={isTooLarge}
            loading={send.isPending}
            leftSection={<IconMail size={18} aria-hidden />}
            onClick={() => send.mutate("mail")}
          >
            {say("portal.scans.mail")}
          </Button>
        )}
        {folderTargets
          .filter(
            ({ target }) =>
              targets.includes(target) && (!isBeingSent(target) || (target === "cloud" && problem)),
          )
          .map(({ target, Icon }) => (
            <Button
              key={target}
              variant="default"
              loading={send.isPending}
              leftSection={<Icon size={18} aria-hidden />}
              onClick={() => send.mutate(target)}
            >
              {say(`portal.scans.${target}`)}
            </Button>
          ))}
        {targets.includes("mail") && recipients.length > 0 && (
          <Button
            variant="default"
            disabled={isTooLarge}
            aria-expanded={isAddressing}
            leftSection={<IconSend size={18} aria-hidden />}
            onClick={() => setAddressing(!isAddressing)}
          >
            {say("portal.scans.other")}
          </Button>
        )}
        <DeleteScanButton id={id} name={name} />
      </Group>
      {isAddressing && <RecipientForm id={id} allowed={recipients} done={() => setAddressing(false)} />}
      {isTooLarge && targets.includes("mail") && (
        <Hint>{say("portal.scans.mail.most", { size: fileSize(mailBytes) })}</Hint>
      )}
      <ProblemNotice error={send.error} />
    </>
  );
}

interface RecipientFormProps {
  readonly id: string;
  readonly allowed: readonly string[];
  readonly done: () => void;
}

function RecipientForm({ id, allowed, done }: RecipientFormProps) {
  const { say } = useWords();
  const [address, setAddress] = useState("");
  const save = useApiAction(
    "PUT /api/v1/me/scans/{scan}",
    { params: { scan: id }, body: { to: "mail", address } },
    done,
  );
  return (
    <Form record={id} action={save} gap="xs">
      <Group align="flex-end" gap="xs" wrap="nowrap">
        <TextField
          flex={1}
          type="email"
          autoFocus
          required
          withAsterisk={false}
          label={say("portal.scans.other.address")}
          description={say("portal.scans.allowed", { list: allowed.join(", ") })}
          value={address}
          change={setAddress}
        />
        <SubmitButton>{say("portal.scans.other.send")}</SubmitButton>
      </Group>
      <ProblemNotice error={save.error} />
    </Form>
  );
}

function DeleteScanButton({ id, name }: Pick<ScanView, "id" | "name">) {
  const { say } = useWords();
  const params = { scan: id };
  const remove = useApiAction(
    "DELETE /api/v1/me/scans/{scan}",
    { params },
    {
      toast: () => ({
        sentence: say("portal.deleted", { title: name }),
        undo: () => callApi("POST /api/v1/me/scans/{scan}/keep", { params }),
      }),
    },
  );
  return (
    <ActionButton action={remove} variant="subtle" color="gray">
      {say("portal.delete")}
    </ActionButton>
  );
}
