// Form for a printer. Its answer is shown at once.
import { Alert, Button, Group, Select, Stack, Text, TextInput } from "@mantine/core";
import { IconCircleCheck, IconPlugConnectedX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ComponentProps, useState } from "react";
import type { Contract } from "../../../daemon/contract.ts";
import type { ClientAnswer } from "../../../daemon/http/route.ts";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { printerAddress } from "../../shared/names.ts";
import { useWords } from "../../shared/words.tsx";
import { pricesAsked, queuesAsked } from "./queries.ts";
import { FindPrinter } from "./find-printer.tsx";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { isMute, MutePrinter } from "./mute-printer.tsx";
import { Advanced } from "../parts/advanced.tsx";
import { type NameAndTitle, TitledNameInput, TitleInput, titleOf } from "../parts/name-input.tsx";
import { type AccountingFields, PrinterAccounting } from "./printer-accounting.tsx";
import { changedUse, HoursAndClearance, currentUse } from "./printer-hours.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { SiteInput, useSite } from "./printer-site.tsx";
import { PrinterSnmp } from "./printer-snmp.tsx";
import { isTyped, type SnmpFields } from "./snmp-typed.ts";

interface Props {
  readonly printer?: PrinterView;
  readonly done?: (name: string) => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

function Price({
  value,
  change,
}: {
  readonly value: string | null;
  readonly change: (value: string | null) => void;
}) {
  const { say } = useWords();
  const { data: prices = [] } = useQuery(pricesAsked);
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
  const [use, setUse] = useState(currentUse(printer));
  const [site, setSite] = useSite(printer);
  const [known, setKnown] = useState(printer?.snmp);
  const [snmp, setSnmp] = useState<SnmpFields>();
  const [accounting, setAccounting] = useState<AccountingFields>();
  const joined = useQueueToJoin();
  const [version, setVersion] = useState(printer?.version ?? 0);
  const { mutate, data, error, isPending } = useAct(
    async (seen: number) => {
      const answer = await ask("PUT /api/v1/printers/{printer}", {
        params: { printer: naming.name },
        body: {
          uri,
          title: titleOf(naming),
          comment,
          version: seen,
          ...(price === null ? {} : { price }),
          ...changedUse(printer, use),
          ...(site === (printer?.site ?? "") ? {} : { site }),
          ...(snmp && isTyped(known, snmp) ? { snmp } : {}),
          ...(accounting ? { accounting } : {}),
        },
      });
      if (!printer) await joined.join(naming);
      return answer;
    },
    (answer) => {
      setVersion(answer.printer.version);
      setKnown(answer.printer.snmp);
      setSnmp(undefined);
      if (answer.sentence === undefined) done?.(naming.name);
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
        <Around
          printer={printer}
          chosen={uri}
          choose={(found) => {
            setUri(found.uri);
            if (!printer) setNaming({ name: found.suggested, title: found.place ?? found.suggested });
          }}
        />
        <Name isNew={!printer} naming={naming} change={setNaming} />
        <Address uri={uri} change={setUri} />
        {printer && isMute(printer) && <MutePrinter uri={uri} change={setUri} />}
        <SiteInput site={site} change={setSite} />
        {!printer && joined.may && <Joined {...joined} />}
        <Advanced>
          {!printer && <Price value={price} change={setPrice} />}
          <Comment comment={comment} change={setComment} />
          <HoursAndClearance {...use} change={setUse} />
          <PrinterAccounting saved={printer?.accounting} fields={accounting} change={setAccounting} />
          <PrinterSnmp known={known} typed={snmp} type={setSnmp} />
        </Advanced>
        <ToldOrConflict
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
        {data && <PrinterAnswered {...data} />}
        <Group>
          <Button type="submit" loading={isPending}>
            {say(printer ? "admin.printer.save" : "admin.printers.add")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

/** The name of its address never changes. */
function Name({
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

/** Printers around: for a new one, and for one that is lost: routers give addresses anew, and it appears there as one that is not added. */
function Around({
  printer,
  ...list
}: ComponentProps<typeof FindPrinter> & { readonly printer: PrinterView | undefined }) {
  const { say } = useWords();
  const isLost =
    printer?.state === "unreachable" &&
    printer.reasons.length === 0 &&
    /^(?:ipps?|socket|lpd):/.test(printer.uri);
  if (printer && !isLost) return null;
  return (
    <>
      {printer && <Text>{say("admin.printer.lost")}</Text>}
      <FindPrinter {...list} />
    </>
  );
}

/** A new printer is of use once a queue names it: the house's own unless another is chosen; where there is none, one of its own. */
function useQueueToJoin() {
  const may = usePermissions()("queues.change");
  const { data: queues } = useQuery(queuesAsked);
  const [chosen, setQueue] = useState<string | null>();
  const pull = queues?.filter(({ mode }) => mode === "pull") ?? [];
  const usual = pull.find((each) => each.default)?.name ?? (queues?.length === 0 ? ownQueue : null);
  const value = chosen === undefined ? usual : chosen;
  const join = async (printer: NameAndTitle): Promise<void> => {
    if (!may) return;
    const queue = pull.find(({ name }) => name === value);
    if (queue) await joinQueue(queue, printer.name);
    else if (value === ownQueue) await addOwnQueue(printer, queues ?? []);
  };
  return { may, pull, value, setQueue, join };
}

/** No queue has an empty name. */
const ownQueue = "";

function Joined({ pull, value, setQueue }: Omit<ReturnType<typeof useQueueToJoin>, "may">) {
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
  ask("PUT /api/v1/queues/{queue}", {
    params: { queue: name },
    body: { mode, printers: [...new Set([...printers, printer])] },
  });

function addOwnQueue(printer: NameAndTitle, queues: readonly QueueView[]) {
  const isTaken = (name: string): boolean => queues.some((queue) => queue.name === name);
  let queue = printer.name;
  for (let n = 2; isTaken(queue); n++) queue = `${printer.name}-${n}`;
  return ask("PUT /api/v1/queues/{queue}", {
    params: { queue },
    body: { mode: "pull", printers: [printer.name], title: titleOf(printer), version: 0 },
  });
}

/** Answer of the printer when it was set up, or its silence. */
export function PrinterAnswered({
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
        (isMute(printer)
          ? `${say("mute.head")}.`
          : say("admin.printer.reached", { model: printer.makeModel ?? printer.name }))}{" "}
      {sentence}
    </Alert>
  );
}

function Address({ uri, change }: { readonly uri: string; readonly change: (uri: string) => void }) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("admin.printer.uri")}
      description={say("admin.printer.uri.hint")}
      placeholder="ipp://192.168.1.20/ipp/print"
      value={uri}
      onChange={(event) => change(event.currentTarget.value)}
      onBlur={() => change(printerAddress(uri))}
      onKeyDown={(event) => event.key === "Enter" && change(printerAddress(uri))}
      maxLength={1000}
      spellCheck={false}
      autoCapitalize="none"
      autoComplete="off"
      required
      withAsterisk={false}
    />
  );
}

function Comment({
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
