// Queues page: lists the queues with their modes and the URIs that users print to.

import { Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ReloadableForm } from "#admin/parts/conflict.tsx";
import { Aside, AsideButton, drawerUrl, useAside } from "#admin/parts/frame/drawer.tsx";
import { PageHead } from "#admin/parts/frame/page-head.tsx";
import { Slot } from "#admin/parts/frame/slots.tsx";
import { Allowed, UnlessShared, usePermissions } from "#admin/parts/permissions.tsx";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { useApiAction } from "#shared/actions.ts";
import { AddButton } from "#shared/buttons.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, LoadError, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable, RowLink } from "#shared/tables/table.tsx";
import { PlainPrinting } from "../plain-printing.tsx";
import { queuesQuery } from "../queries.ts";
import { Overruns } from "./queue-driver.tsx";
import { QueueForm } from "./queue-form.tsx";
import { QueueModeSwitch } from "./queue-mode.tsx";
import { describeSenders } from "./queue-senders.tsx";
import { WindowsComputers } from "./windows-computers.tsx";

export function QueuesPage() {
  const { say } = useWords();
  const { data: queues, error } = useQuery(queuesQuery);
  const mayMakeDefault = usePermissions()("queues.change");
  const aside = useAside();
  const selected = queues?.find(({ name }) => name === aside.open);
  return (
    <>
      <PageHead hint={say("admin.queues.hint")}>
        <AsideButton label={say("deploy.title")}>
          {queues && <WindowsComputers queues={queues} />}
        </AsideButton>
        <Allowed to="queues.change">
          <AsideButton label={say("admin.queues.zone")} width={720}>
            <DnsZone />
          </AsideButton>
        </Allowed>
        <AddButton onClick={aside.add}>{say("admin.queues.add")}</AddButton>
      </PageHead>
      <Allowed to="queues.change">
        <Overruns />
      </Allowed>
      <DataTable
        columns={buildColumns}
        rows={queues}
        error={error}
        keyOf={({ name }) => name}
        empty="admin.queues.none"
      />
      <Stack mt="lg">
        <Allowed to="jobs.see">
          <PlainPrinting />
        </Allowed>
        <Allowed to="queues.change">
          <Slot name="queues-section" with={{}} />
        </Allowed>
      </Stack>
      <Aside title={say("admin.queues.add")} opened={aside.adding} close={aside.close}>
        {queues && <QueueForm first={mayMakeDefault && queues.length === 0} done={aside.close} />}
      </Aside>
      <Aside title={selected?.title ?? selected?.name ?? ""} close={aside.close}>
        {selected && (
          <UnlessShared thing={selected}>
            <ReloadableForm key={selected.name}>
              <QueueForm queue={selected} done={aside.close} />
            </ReloadableForm>
          </UnlessShared>
        )}
      </Aside>
    </>
  );
}

/** Shows the DNS records that let devices on other networks discover the queues. */
function DnsZone() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/queues/zone");
  if (error && !data) return <LoadError error={error} />;
  return (
    <Stack>
      <Text>{say("admin.queues.zone.hint")}</Text>
      {data &&
        (data.zone === "" ? (
          <Text>{say("admin.queues.zone.none")}</Text>
        ) : (
          <>
            <CopyField label={say("admin.queues.zone.lines")} value={data.zone} long />
            <ZoneCheck />
          </>
        ))}
    </Stack>
  );
}

/**
 * Form that checks whether this network's name server serves the DNS records through which devices discover
 * the queues.
 */
function ZoneCheck() {
  const { say, labelled } = useWords();
  const form = useFields({ domain: "" });
  const { domain } = form.values;
  const check = useApiAction("POST /api/v1/queues/zone/check", { body: { domain } }, { refetch: false });
  return (
    <Form action={check} isReady={domain.trim() !== ""} gap="sm">
      <Group align="flex-end">
        <TextField
          flex={1}
          {...labelled("admin.queues.zone.domain")}
          aria-required
          {...form.bind("domain")}
          isVerbatim
        />
        <SubmitButton variant="default">{say("admin.queues.zone.check")}</SubmitButton>
      </Group>
      <ProblemNotice error={check.error} />
      <Stack gap={4} role="status">
        {check.data?.lines.map(({ ok, sentence }) => (
          <StatusBadge key={sentence} tone={ok ? "ready" : "needs"}>
            {sentence}
          </StatusBadge>
        ))}
      </Stack>
    </Form>
  );
}

function buildColumns(words: Words): Column<QueueView>[] {
  const { say, printerName } = words;
  return [
    {
      key: "name",
      head: say("admin.name"),
      text: ({ name, title = name, default: isDefault }) =>
        isDefault ? `${title} (${say("admin.queue.default")})` : title,
      show: ({ name, title = name, default: isDefault, closed, paused }) => (
        <Group gap="xs">
          <RowLink to={drawerUrl(name)}>{title}</RowLink>{" "}
          {isDefault && <Hint>{say("admin.queue.default")}</Hint>}
          {(closed || paused) && (
            <StatusBadge tone="waiting">
              {say(closed ? "admin.queue.closed" : "admin.queue.paused")}
            </StatusBadge>
          )}
        </Group>
      ),
    },
    {
      key: "mode",
      head: say("admin.queue.mode"),
      text: ({ mode }) => `${say(`mode.${mode}`)} ${say(`admin.queue.mode.${mode}`)}`,
      show: (queue) => (queue.shared ? say(`mode.${queue.mode}`) : <QueueModeSwitch queue={queue} />),
    },
    {
      key: "printers",
      head: say("admin.page.printers"),
      text: ({ printers }) => printers.map(printerName).join(", "),
    },
    { key: "who", head: say("queue.who"), text: (queue) => describeSenders(words, queue) },
    { key: "uri", head: say("admin.queue.uri"), text: ({ uri, secureUri }) => secureUri ?? uri, spare: true },
  ];
}
