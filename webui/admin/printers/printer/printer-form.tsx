// Form that adds a printer. After saving, it shows whether the printer responded.
import { Alert, Group, Select } from "@mantine/core";
import { IconCircleCheck, IconPlugConnectedX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import { AdvancedSection } from "#admin/parts/frame/advanced.tsx";
import { type NameAndTitle, TitledNameInput, titleToStore } from "#admin/parts/inputs/name-input.tsx";
import { Allowed, usePermissions } from "#admin/parts/permissions.tsx";
import { printerUrl } from "#admin/parts/urls.ts";
import type { FoundPrinter } from "#features/printers/routes/discovery.ts";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { type Answer, callApi, Problem } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { type Bound, Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { toPrinterUri } from "#shared/names.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { PrinterSearch } from "../find-printer.tsx";
import { queuesQuery, usePrices } from "../queries.ts";
import { reportsNoCapabilities } from "./capability-fields.tsx";
import { type AccountingFields, PrinterAccounting } from "./printer-accounting.tsx";
import { findChangedUsageRules, HoursAndClearance, usageRulesOf } from "./printer-hours.tsx";
import { isPasswordRefused, type LoginFields, noLogin, PrinterLogin } from "./printer-login.tsx";
import { SiteInput, useDefaultSite } from "./printer-site.tsx";
import { PrinterSnmp } from "./printer-snmp.tsx";
import { isSnmpEdited, type SnmpFields } from "./snmp-fields.ts";

interface PrinterValues {
  naming: NameAndTitle;
  uri: string;
  price: string | null;
  comment: string;
  usage: ReturnType<typeof usageRulesOf>;
  login: LoginFields;
  /** Set once the printer has asked for a password, whose fields then leave the advanced section. */
  wantsPassword: boolean;
  /** The version of the printer's record, once a first attempt has saved it. */
  version: number;
  /**
   * The site and the queue are undefined until the operator chooses them, and the form then uses their
   * defaults.
   */
  site?: string;
  queue?: string | null;
  snmp?: SnmpFields | undefined;
  accounting?: AccountingFields;
}

function PriceProfileSelect({ value, change }: Bound<string | null>) {
  const { say, language, labelled } = useWords();
  const prices = usePrices();
  return (
    <Select
      {...labelled("admin.printer.price")}
      placeholder={say("admin.price.default")}
      value={value}
      onChange={change}
      data={prices.map(({ name }) => ({ value: name, label: priceTitle(language, name) }))}
      nothingFoundMessage={say("admin.prices.none")}
    />
  );
}

export function PrinterForm({ done }: { readonly done: (name: string) => void }) {
  const { say, labelled } = useWords();
  const defaultSite = useDefaultSite();
  const form = useFields<PrinterValues>({
    naming: { name: "", title: "" },
    uri: "",
    price: null,
    comment: "",
    usage: usageRulesOf(undefined),
    login: noLogin,
    wantsPassword: false,
    version: 0,
  });
  const { naming, uri, price, comment, usage, site = defaultSite, snmp, accounting, version } = form.values;
  const { login, wantsPassword } = form.values;
  const loginFields = <PrinterLogin {...form.bind("login")} />;
  const queueChoice = useQueueToJoin(form.values.queue, form.set("queue"));
  const add = useAction(
    async () => {
      const response = await callApi("PUT /api/v1/printers/{printer}", {
        params: { printer: naming.name },
        body: {
          uri,
          title: titleToStore(naming),
          comment,
          version,
          ...(price === null ? {} : { price }),
          ...findChangedUsageRules(undefined, usage),
          ...(site === "" ? {} : { site }),
          ...(snmp && isSnmpEdited(undefined, snmp) ? { snmp } : {}),
          ...(accounting ? { accounting } : {}),
          ...(login.user === "" ? {} : { login }),
        },
      });
      form.set("version")(response.printer.version);
      if (isPasswordRefused(response.printer)) form.set("wantsPassword")(true);
      await queueChoice.join(naming);
      return response;
    },
    ({ sentence }) => sentence === undefined && done(naming.name),
  );
  return (
    <Form action={add}>
      <PrinterSearch
        chosen={uri}
        choose={(found) =>
          form.setValues({
            uri: found.uri,
            wantsPassword: found.wantsPassword === true,
            naming: { name: found.suggested, title: found.suggestedTitle ?? found.suggested },
          })
        }
      />
      <TitledNameInput {...form.bind("naming")} hint={say("place.title.hint")} />
      <UriField {...form.bind("uri")} />
      {wantsPassword && loginFields}
      <SiteInput value={site} change={form.set("site")} />
      {queueChoice.may && <QueueSelect {...queueChoice} />}
      <AdvancedSection>
        <Allowed to="money.shown">
          <PriceProfileSelect {...form.bind("price")} />
        </Allowed>
        <TextField
          {...labelled("admin.printer.comment")}
          maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "comment")}
          {...form.bind("comment")}
        />
        <HoursAndClearance {...usage} change={form.set("usage")} />
        {!wantsPassword && loginFields}
        <PrinterAccounting saved={undefined} fields={accounting} change={form.set("accounting")} />
        <PrinterSnmp known={undefined} typed={snmp} type={form.set("snmp")} />
      </AdvancedSection>
      {add.error instanceof Problem && add.error.code === "changed-meanwhile" ? (
        <ErrorAlert role="alert">{say("printer.name-taken")}</ErrorAlert>
      ) : (
        <ProblemNotice error={add.error} />
      )}
      {queueChoice.hasFailed && <ErrorAlert>{say("printer.half-added")}</ErrorAlert>}
      {add.data && <PrinterContactNotice {...add.data} />}
      <Group>
        <SubmitButton>{say("admin.printers.add")}</SubmitButton>
      </Group>
    </Form>
  );
}

/** Adds a printer that the box has found, with the form's defaults, and opens its record. */
export function InstallPrinterButton({ found }: { readonly found: FoundPrinter }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const site = useDefaultSite();
  const showToast = useToast();
  const { join } = useQueueToJoin(undefined, () => undefined);
  const { uri, suggested: name, suggestedTitle: title = name } = found;
  const add = useAction(async () => {
    const body = { uri, title, version: 0, ...(site === "" ? {} : { site }) };
    await callApi("PUT /api/v1/printers/{printer}", { params: { printer: name }, body });
    // This button goes away once the printer exists, and so cannot show a later failure.
    await join({ name, title }).catch(() => showToast({ sentence: say("printer.queue-unsaved") }));
    navigate(printerUrl(name));
  });
  return (
    <>
      <ActionButton action={add} size="xs" variant="filled">
        {say("devices.install")}
      </ActionButton>
      <ProblemNotice error={add.error} />
    </>
  );
}

/**
 * Chooses the queue that a new printer joins, because only the print room can use a printer without one. This is the default
 * pull queue (a queue whose jobs wait until their owner releases them). If there are no queues yet, it is a
 * new queue for this printer alone.
 */
function useQueueToJoin(chosen: string | null | undefined, setQueue: (queue: string | null) => void) {
  const may = usePermissions()("equipment.change");
  const { data: queues } = useQuery(queuesQuery);
  const pull = queues?.filter(({ mode }) => mode === "pull") ?? [];
  const defaultValue = pull.find((each) => each.default)?.name ?? (queues?.length === 0 ? ownQueue : null);
  const value = chosen === undefined ? defaultValue : chosen;
  const [hasFailed, setFailed] = useState(false);
  const join = async (printer: NameAndTitle): Promise<void> => {
    if (!may) return;
    const queue = pull.find(({ name }) => name === value);
    setFailed(false);
    try {
      if (queue) await joinQueue(queue, printer.name);
      else if (value === ownQueue) await addOwnQueue(printer, queues ?? []);
    } catch (error) {
      setFailed(true);
      throw error;
    }
  };
  return { may, pull, value, setQueue, join, hasFailed };
}

/**
 * Value of the drop-down option that gives the printer a queue of its own. It cannot clash with a real queue,
 * because none has an empty name.
 */
const ownQueue = "";
/** Likewise for a printer that joins no queue, such as the print room's press. */
const noQueue = " ";

function QueueSelect({ pull, value, setQueue }: Omit<ReturnType<typeof useQueueToJoin>, "may">) {
  const { say, labelled } = useWords();
  return (
    <Select
      {...labelled("admin.printer.queue")}
      value={value ?? noQueue}
      onChange={setQueue}
      data={[
        ...pull.map(({ name, title = name }) => ({ value: name, label: title })),
        { value: ownQueue, label: say("queue.own") },
        { value: noQueue, label: say("queue.none") },
      ]}
      allowDeselect={false}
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
}: Answer<"PUT /api/v1/printers/{printer}">) {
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

export function UriField({ value: uri, change }: Bound<string>) {
  const { labelled } = useWords();
  return (
    <TextField
      {...labelled("admin.printer.uri")}
      placeholder="ipp://192.168.1.20/ipp/print"
      value={uri}
      change={change}
      onBlur={() => change(toPrinterUri(uri))}
      onKeyDown={(event) => event.key === "Enter" && change(toPrinterUri(uri))}
      maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "uri")}
      isVerbatim
      required
      withAsterisk={false}
    />
  );
}
