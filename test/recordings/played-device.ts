// Plays a recording on loopback with the fake printers, scanner and agent. What they say is recorded. How they
// count follows the recorded calibration and trials.
import type { RecordedAttributes, RecordedValue, Recording } from "#features/recordings/file-format.ts";
import { boolean, enumeration, group, keyword } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { printerStates } from "#ipp-protocol/codes.ts";
import { type Attribute, tags, type Value } from "#ipp-protocol/message.ts";
import { isCapabilityQuery } from "#printing/printers/drivers/uri-capabilities.ts";
import { startEsclScanner } from "#test/fakes/copiers/escl-scanner.ts";
import { scannedPage } from "#test/fakes/copiers/scanned-page.ts";
import { type Quirks, startFakePrinter } from "#test/fakes/printer.ts";
import { startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { type AgentValues, startRecordedAgent } from "#test/fakes/printers/recorded-agent.ts";
import { until } from "#test/runner/deadline.ts";
import type { PlayedDevice, PlayedPrinter } from "./exercise.ts";
import { tapIpp } from "./ipp-tap.ts";

type CountingPrinter = PlayedPrinter & { readonly paper: readonly unknown[] };

const rawProtocols = ["socket", "lpd", "usb"];
const lifeCounter = "1.3.6.1.2.1.43.10.2.1.4.1.1";
/** A trial begins with three readings, and the box may be making three others. The next is the trial's poll. */
const readingsUntilPoll = 7;

export const toAttributes = (recorded: RecordedAttributes): Attribute[] =>
  Object.entries(recorded).map(([name, values]) => ({ name, values: values.map(toValue) }));

function toValue([tag, value]: RecordedValue): Value {
  if (value === null || tag === tags.octetString) return { tag, value: Buffer.from(String(value ?? "")) };
  if (tag === tags.textWithLanguage || tag === tags.nameWithLanguage)
    return { tag, value: { language: "en", text: String(value) } };
  if (tag === tags.begCollection) return { tag, value: toAttributes(value as RecordedAttributes) };
  return { tag, value } as Value;
}

/** Throws if a file holds a value that no box writes, and that the fakes could not send. */
export function checkPlayable({ ipp, snmp = {}, trials, printer, failedPrints = [] }: Recording): void {
  const exchanged = failedPrints
    .flatMap(({ steps }) => steps)
    .flatMap(({ answer }) => answer?.groups.map(({ attributes }) => attributes) ?? []);
  for (const attributes of [ipp?.attributes ?? {}, ...Object.values(ipp?.byFormat ?? {}), ...exchanged])
    decode(
      encode({
        version: [2, 0],
        code: 0,
        requestId: 1,
        groups: [group(tags.printer, toAttributes(attributes))],
      }),
    );
  const values = [snmp, ...trials.map(({ moved }) => moved)].flatMap((each) => Object.values(each).flat());
  if (values.some((value) => typeof value === "number" && !Number.isInteger(value)))
    throw new Error("a counter is no whole number");
  if (
    printer &&
    rawProtocols.includes(printer.protocol) &&
    !isCapabilityQuery(new URLSearchParams(printer.options))
  )
    throw new Error("at printer.options");
}

function quirksOf({ printer: { counting } = { protocol: "", options: "" } }: Recording): Quirks {
  if (counting === undefined) return {};
  if (counting === "none" || counting.source === "snmp") return { counts: "none" };
  const counts = counting.inSheets ? "sheets" : counting.perCopy ? "copy" : "total";
  return { counts, countsBlankBacks: counting.countsBlankBacks === true };
}

async function playIpp(
  recording: Recording,
  stack: AsyncDisposableStack,
): Promise<CountingPrinter | undefined> {
  if (!recording.ipp) return undefined;
  const { version, attributes, byFormat } = recording.ipp;
  const counting = recording.printer?.counting;
  const [urf, ...moreUrf] = attributes["urf-supported"]?.map(([, value]) => String(value)) ?? [];
  const printer = await startFakePrinter({
    attributes: toAttributes(attributes),
    byFormat: Object.fromEntries(
      Object.entries(byFormat).map(([format, own]) => [format, toAttributes(own)]),
    ),
    quirks: quirksOf(recording),
    ignoresCopies: typeof counting === "object" && counting.singleCopies === true,
    ...(version[0] < 2 && { speaks: version }),
    ...(urf && { urf: [urf, ...moreUrf] }),
  });
  stack.defer(() => printer.close());
  const ready = [
    enumeration("printer-state", printerStates.idle),
    keyword("printer-state-reasons", "none"),
    boolean("printer-is-accepting-jobs", true),
  ];
  return {
    ...stack.use(await tapIpp(printer.uri)),
    paper: printer.paper,
    mend: () => printer.say(ready, Number.POSITIVE_INFINITY),
  };
}

/** A printer on LPD or USB is played on a raw port too. */
async function playPjl(
  recording: Recording,
  stack: AsyncDisposableStack,
): Promise<CountingPrinter | undefined> {
  const { pjl, printer: setUp } = recording;
  if (!setUp || !rawProtocols.includes(setUp.protocol)) return undefined;
  const info = new Map(
    ["ID", "CONFIG", "VARIABLES", "STATUS", "PAGECOUNT"].map((name) => [name, pjl?.[name]?.join("\r\n")]),
  );
  const { counts = "total" } = quirksOf(recording);
  const printer = await startPjlPrinter({
    info,
    mute: !pjl,
    counts: counts === "sheets" ? "total" : counts,
    omittedStatus: counts === "none" ? ["PAGE"] : [],
  });
  stack.defer(() => printer.close());
  let taken = 0;
  return {
    uri: `socket://127.0.0.1:${printer.port}${setUp.options && `?${setUp.options}`}`,
    paper: printer.paper,
    takeSent() {
      const commands = printer.commands.slice(taken);
      taken += commands.length;
      return commands.filter((command) => /^(SET|ENTER) /.test(command));
    },
    mend() {
      if (pjl?.["STATUS"]) info.delete("STATUS");
      if (pjl?.["PAGECOUNT"] && counts !== "none") info.delete("PAGECOUNT");
    },
  };
}

export async function playDevice(recording: Recording, stack: AsyncDisposableStack): Promise<PlayedDevice> {
  const { snmp, escl, copier } = recording;
  const printer = (await playIpp(recording, stack)) ?? (await playPjl(recording, stack));
  const values: AgentValues = { ...snmp };
  const countsPrints = recording.printer?.counting !== "none";
  const withPrints = new Proxy(values, {
    get: (_, oid: string) =>
      oid === lifeCounter && countsPrints ? Number(values[oid]) + (printer?.paper.length ?? 0) : values[oid],
  });
  const agent = stack.use(await startRecordedAgent(snmp && withPrints));
  const trials = recording.trials.flatMap(({ part, made = 1, moved }) => {
    const press = async (): Promise<void> => {
      for (const [oid, [before, after]] of Object.entries(moved))
        values[oid] = Number(values[oid]) + after - before;
    };
    return part === "calibration" || part === "stopped" ? [] : [{ part, made, press }];
  });
  const awaitTrial = async (): Promise<void> => {
    agent.clients.clear();
    await until("the trial's first poll", () => agent.clients.size >= readingsUntilPoll || undefined);
  };
  const model = escl && { capabilities: escl.capabilities.join("\n"), server: escl.server };
  return {
    snmpPort: agent.port,
    printer: printer && { ...printer, isCalibrated: recording.printer?.counting !== undefined },
    copier: snmp && copier?.interface === "counters" ? { ...copier, trials, awaitTrial } : undefined,
    scanner: model && stack.use(await startEsclScanner(scannedPage, model)),
  };
}
