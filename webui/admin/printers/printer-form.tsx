// Form that adds or edits a printer. After saving, it shows whether the printer responded.
import { Alert, Button, Group, Select, Stack, Text, TextInput } from "@mantine/core";
import { IconCircleCheck, IconPlugConnectedX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ComponentProps, useState } from "react";
import type { Contract } from "../../../daemon/contract.ts";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import type { ClientAnswer } from "../../../daemon/http/route.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { toPrinterUri } from "../../shared/names.ts";
import { useWords } from "../../shared/words.tsx";
import { AdvancedSection } from "../parts/advanced.tsx";
import { ProblemOrConflict } from "../parts/conflict.tsx";
import { type NameAndTitle, TitledNameInput, TitleInput, titleToStore } from "../parts/name-input.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { CapabilityFields, reportsNoCapabilities } from "./capability-fields.tsx";
import { PrinterSearch } from "./find-printer.tsx";
import { type AccountingFields, PrinterAccounting } from "./printer-accounting.tsx";
import { findChangedUsageRules, HoursAndClearance, usageRulesOf } from "./printer-hours.tsx";
import { SiteInput, useSite } from "./printer-site.tsx";
import { PrinterSnmp } from "./printer-snmp.tsx";
import { pricesQuery, queuesQuery } from "./queries.ts";
import { isSnmpEdited, type SnmpFields } from "./snmp-fields.ts";

interface Props {
  readonly printer?: PrinterView;
  readonly done?: (name: string) => void;
  /** Reloads the form with the data now stored on the box. */
  readonly anew?: () => void;
}

function PriceProfileSelect({
  value,
  change,
}: {
  readonly value: string | null;
  readonly change: (value: string | null) => void;
}) {
  const { say } = useWords();
  const { data: prices = [] } = useQuery(pricesQuery);
  return (
    <Select
      label={say("admin.printer.price")}
      description={say("admin.printer.price.hint")}
      placeholder="default"
      value={value}
      onChange={change}
      data={prices.map((each) => each.name)}
      nothingFoundMessage={say("admin.prices.none")}
    />
  );
}

/** Form that adds a printer, or changes the given one. */
export function PrinterForm({ printer, done, anew }: Props) {
  const { say } = useWords();
  const [naming, setNaming] = useState({ name: printer?.name ?? "", title: printer?.title ?? "" });
  const [uri, setUri] = useState(printer?.uri ?? "");
  const [price, setPrice] = useState<string | null>(printer?.price ?? null);
  const [comment, setComment] = useState(printer?.comment ?? "");
  const [usageRules, setUsageRules] = useState(usageRulesOf(printer));
  const [site, setSite] = useSite(printer);
  const [savedSnmp, setSavedSnmp] = useState(printer?.snmp);
  const [snmp, setSnmp] = useState<SnmpFields>();
  const [accounting, setAccounting] = useState<AccountingFields>();
  const queueChoice = useQueueToJoin();
  const [version, setVersion] = useState(printer?.version ?? 0);
  const { mutate, data, error, isPending } = useAction(
    async (baseVersion: number) => {
      const response = await callApi("PUT /api/v1/printers/{printer}", {
        params: { printer: naming.name },
        body: {
          uri,
          title: titleToStore(naming),
          comment,
          version: baseVersion,
          ...(price === null ? {} : { price }),
          ...findChangedUsageRules(printer, usageRules),
          ...(site === (printer?.site ?? "") ? {} : { site }),
          ...(snmp && isSnmpEdited(savedSnmp, snmp) ? { snmp } : {}),
          ...(accounting ? { accounting } : {}),
        },
      });
      if (!printer) await queueChoice.join(naming);
      return response;
    },
    (response) => {
      setVersion(response.printer.version);
      setSavedSnmp(response.printer.snmp);
      setSnmp(undefined);
      if (response.sentence === undefined) done?.(naming.name);
    },
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        <NearbyPrinters
          printer={printer}
          chosen={uri}
          choose={(found) => {
            setUri(found.uri);
            if (!printer)
              setNaming({ name: found.suggested, title: found.suggestedTitle ?? found.suggested });
          }}
        />
        <PrinterNameField isNew={!printer} naming={naming} change={setNaming} />
        <UriField uri={uri} change={setUri} />
        {printer && reportsNoCapabilities(printer) && <CapabilityFields uri={uri} change={setUri} />}
        <SiteInput site={site} change={setSite} />
        {!printer && queueChoice.may && <QueueSelect {...queueChoice} />}
        <AdvancedSection>
          {!printer && <PriceProfileSelect value={price} change={setPrice} />}
          <CommentField comment={comment} change={setComment} />
          <HoursAndClearance {...usageRules} change={setUsageRules} />
          <PrinterAccounting saved={printer?.accounting} fields={accounting} change={setAccounting} />
          <PrinterSnmp known={savedSnmp} typed={snmp} type={setSnmp} />
        </AdvancedSection>
        <ProblemOrConflict
          error={error}
          fields={[
            { label: say("admin.printer.uri"), mine: uri, theirs: printer?.uri ?? "" },
            { label: say("admin.printer.price"), mine: price ?? "", theirs: printer?.price ?? "" },
            { label: say("place.title"), mine: naming.title, theirs: printer?.title ?? "" },
            { label: say("admin.printer.comment"), mine: comment, theirs: printer?.comment ?? "" },
          ]}
          keep={() => printer && mutate(printer.version)}
          take={() => anew?.()}
        />
        {data && <PrinterContactNotice {...data} />}
        <Group>
          <Button type="submit" loading={isPending}>
            {say(printer ? "admin.printer.save" : "admin.printers.add")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** Name field. For an existing printer only the title can be edited, because its name is used in URLs. */
function PrinterNameField({
  isNew,
  naming,
  change,
}: {
  readonly isNew: boolean;
  readonly naming: NameAndTitle;
  readonly change: (naming: NameAndTitle) => void;
}) {
  const { say } = useWords();
  if (isNew) return <TitledNameInput value={naming} change={change} hint={say("place.title.hint")} />;
  return <TitleInput value={naming.title} change={(title) => change({ ...naming, title })} />;
}

/**
 * Offers a network search for printers, when adding a printer and when an existing printer is unreachable. An
 * unreachable printer might just have a new address from DHCP. The search then lists it among the printers
 * that are not added yet.
 */
function NearbyPrinters({
  printer,
  ...searchProps
}: ComponentProps<typeof PrinterSearch> & { readonly printer: PrinterView | undefined }) {
  const { say } = useWords();
  const isLost =
    printer?.state === "unreachable" &&
    printer.reasons.length === 0 &&
    /^(?:ipps?|socket|lpd):/.test(printer.uri);
  if (printer && !isLost) return null;
  return (
    <>
      {printer && <Text>{say("admin.printer.lost")}</Text>}
      <PrinterSearch {...searchProps} />
    </>
  );
}

/**
 * Chooses the queue that a new printer joins, because a printer is unusable without one. This is the default
 * pull queue (a queue whose jobs wait until their owner releases them). If there are no queues yet, it is a
 * new queue for this printer alone.
 */
function useQueueToJoin() {
  const may = usePermissions()("queues.change");
  const { data: queues } = useQuery(queuesQuery);
  const [chosen, setQueue] = useState<string | null>();
  const pull = queues?.filter(({ mode }) => mode === "pull") ?? [];
  const defaultValue = pull.find((each) => each.default)?.name ?? (queues?.length === 0 ? ownQueue : null);
  const value = chosen === undefined ? defaultValue : chosen;
  const join = async (printer: NameAndTitle): Promise<void> => {
    if (!may) return;
    const queue = pull.find(({ name }) => name === value);
    if (queue) await joinQueue(queue, printer.name);
    else if (value === ownQueue) await addOwnQueue(printer, queues ?? []);
  };
  return { may, pull, value, setQueue, join };
}

/**
 * Value of the drop-down option that gives the printer a queue of its own. It cannot clash with a real queue,
 * because none has an empty name.
 */
const ownQueue = "";

function QueueSelect({ pull, value, setQueue }: Omit<ReturnType<typeof useQueueToJoin>, "may">) {
  const { say } = useWords();
  return (
    <Select
      label={say("admin.printer.queue")}
      description={say("admin.printer.queue.hint")}
      value={value}
      onChange={setQueue}
      data={[
        ...pull.map(({ name, title = name }) => ({ value: name, label: title })),
        { value: ownQueue, label: say("queue.own") },
      ]}
      clearable
      clearButtonProps={{ "aria-label": say("admin.clear") }}
    />
  );
}

const joinQueue = ({ name, mode, printers }: QueueView, printer: string) =>
  callApi("PUT /api/v1/queues/{queue}", {
    params: { queue: name },
    body: { mode, printers: [...new Set([...printers, printer])] },
  });

function addOwnQueue(printer: NameAndTitle, queues: readonly QueueView[]) {
  const isTaken = (name: string): boolean => queues.some((queue) => queue.name === name);
  let queue = printer.name;
  for (let n = 2; isTaken(queue); n++) queue = `${printer.name}-${n}`;
  return callApi("PUT /api/v1/queues/{queue}", {
    params: { queue },
    body: { mode: "pull", printers: [printer.name], title: titleToStore(printer), version: 0 },
  });
}

/** Notice that says whether the printer responded when it was saved. */
export function PrinterContactNotice({
  printer,
  reached,
  sentence,
}: ClientAnswer<Contract["PUT /api/v1/printers/{printer}"]>) {
  const { say } = useWords();
  return (
    <Alert
      role="status"
      color={sentence === undefined ? "green" : reached ? "yellow" : "violet"}
      icon={reached ? <IconCircleCheck aria-hidden /> : <IconPlugConnectedX aria-hidden />}
    >
      {reached &&
        (reportsNoCapabilities(printer)
          ? `${say("mute.head")}.`
          : say("admin.printer.reached", { model: printer.makeModel ?? printer.name }))}{" "}
      {sentence}
    </Alert>
  );
}

function UriField({ uri, change }: { readonly uri: string; readonly change: (uri: string) => void }) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("admin.printer.uri")}
      description={say("admin.printer.uri.hint")}
      placeholder="ipp://192.168.1.20/ipp/print"
      value={uri}
      onChange={(event) => change(event.currentTarget.value)}
      onBlur={() => change(toPrinterUri(uri))}
      onKeyDown={(event) => event.key === "Enter" && change(toPrinterUri(uri))}
      maxLength={1000}
      spellCheck={false}
      autoCapitalize="none"
      autoComplete="off"
      required
      withAsterisk={false}
    />
  );
}

function CommentField({
  comment,
  change,
}: {
  readonly comment: string;
  readonly change: (comment: string) => void;
}) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("admin.printer.comment")}
      description={say("admin.printer.comment.hint")}
      value={comment}
      onChange={(event) => change(event.currentTarget.value)}
      maxLength={200}
      autoComplete="off"
    />
  );
}
