// Handlers that record a device and answer with the file. The box neither keeps it nor sends it anywhere.
import type { Actor } from "#domain/access/actor.ts";
import { countingOf, type Printer, protocolOf } from "#domain/printers/printing.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import type { FileAnswer, Handlers } from "#http/handler.ts";
import { type Language, say } from "#words/index.ts";
import { type DeviceAnswers, type Recording, writeRecording } from "./file-format.ts";
import { completeMachine, findNamed, type MachineNames } from "./machine.ts";
import type { routes } from "./routes.ts";
import type { RecordingsContext } from "./service.ts";

interface RecordingCall {
  readonly params: MachineNames;
  readonly by: Actor;
  readonly language: Language;
  readonly signal: AbortSignal;
}

const record =
  (kind: keyof MachineNames) =>
  async (
    context: RecordingsContext,
    { params, by, language, signal }: RecordingCall,
  ): Promise<FileAnswer | Refusal> => {
    const named = findNamed(context, params);
    const name = params[kind] ?? "";
    if (!named[kind]) return notFound(kind, name);
    const machine = completeMachine(context, named);
    const answers = await context.recordMachine(machine, { kind, name, by }, signal);
    if (isRefusal(answers)) return answers;
    const text = writeRecording({
      quoinRecording: 1,
      version: context.version,
      notice: [...listNotices(answers, language)],
      printer: machine.printer && describePrinter(machine.printer),
      copier: machine.copier,
      ...answers,
    });
    return { name: "quoin-recording.json", type: "application/json", body: Buffer.from(text) };
  };

const protocols = [
  ["ipp", "IPP"],
  ["pjl", "PJL"],
  ["snmp", "SNMP"],
  ["escl", "eSCL"],
] as const;

function* listNotices(
  answers: Pick<Recording, keyof DeviceAnswers | "failedPrints">,
  language: Language,
): Generator<string> {
  const asked = protocols.filter(([key]) => answers.unanswered[key] !== "not-set-up");
  const silent = asked.filter(([key]) => !answers[key]).map(([, name]) => name);
  if (asked.length === 0) yield say(language, "recording.not-asked");
  else if (silent.length === asked.length) yield say(language, "recording.silent");
  else if (silent.length > 0) yield say(language, "recording.partly-silent", { names: silent.join(", ") });
  yield say(language, "recording.kept");
  if (answers.failedPrints) yield say(language, "recording.failed-prints");
  yield say(language, "recording.legend");
}

function describePrinter(printer: Printer): Recording["printer"] {
  const options = [...new URL(printer.uri).searchParams].filter(([name]) =>
    ["takes", "color", "duplex"].includes(name),
  );
  return {
    protocol: protocolOf(printer.uri),
    options: String(new URLSearchParams(options)),
    habits: printer.habits,
    format: printer.format,
    counting: countingOf(printer),
  };
}

export const handlers: Handlers<typeof routes, RecordingsContext> = {
  "POST /api/v1/printers/{printer}/recording": record("printer"),
  "POST /api/v1/copiers/{copier}/recording": record("copier"),
  "POST /api/v1/scanning/scanners/{scanner}/recording": record("scanner"),
};
