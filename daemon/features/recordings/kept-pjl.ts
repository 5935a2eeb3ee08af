// Chooses what a recording keeps of a printer's answers to PJL's INFO. Pure.
import { defined } from "#domain/defined.ts";
import type { PjlEntries, PjlMessage } from "#printing/printers/drivers/pjl/pjl-messages.ts";
import type { TextFilter } from "./text-filter.ts";

const keptEntries: ReadonlySet<string> = new Set([
  "IN TRAYS",
  "OUT TRAYS",
  ...`BINDING COLORMODE COPIES DATAMODE DUPLEX ECONOMODE FINISH FOLD LANGUAGES MANUALFEED MEDIASOURCE MEDIATYPE
    ORIENTATION OUTBIN PAPER PAPERS PERSONALITY PLANESINUSE PUNCH QTY RENDERMODE RESOLUTION SOURCETRAY STAPLE
    TIMEOUT TRAY USTATUS`.split(/\s+/),
]);

const fixedCommands = /^(?:ECHO|JOB|EOJ|USTATUSOFF|(?:INFO|USTATUS|ENTER) [A-Z]+(?:=\w+)?)/;
const jobResults = /^(?:OK|[A-Z]+_(?:CANCELED|ERROR))$/;

export function keepPjl(messages: readonly PjlMessage[], filter: TextFilter): Record<string, string[]> {
  return Object.fromEntries(
    messages.flatMap((message) => {
      const lines = keepMessage(message, filter) ?? filter.drop(`pjl ${message.kind}`);
      return lines ? [[message.kind.toUpperCase(), lines]] : [];
    }),
  );
}

/** Returns a message as a printer would write it after `@PJL`. `nameJob` replaces a job's name. */
export function keepPjlAnswer(
  message: PjlMessage,
  filter: TextFilter,
  nameJob: (name: string) => string,
): string[] {
  if (message.kind === "echo") return ["ECHO"];
  if (message.kind === "page") return ["USTATUS PAGE", String(message.page)];
  if (message.kind !== "job")
    return [`INFO ${message.kind.toUpperCase()}`, ...(keepMessage(message, filter) ?? [])];
  const { event, name, pages, result } = message;
  const fields = defined({
    NAME: name && `"${nameJob(name)}"`,
    PAGES: pages,
    RESULT: result && (jobResults.test(result) ? result : filter.drop("pjl result")),
  });
  return ["USTATUS JOB", event.toUpperCase(), ...Object.entries(fields).map((field) => field.join("="))];
}

/** Returns the PJL commands in a text that the box has sent, without those that name a person or an account. */
export function keepPjlCommands(text: string, filter: TextFilter): string[] {
  return [...text.matchAll(/^@PJL (.+)/gm)].flatMap(([, command = ""]) => {
    const [, name = "", value = ""] = /^SET (\w+)=(.*)/.exec(command) ?? [];
    if (keptEntries.has(name)) return `SET ${name}=${filter.keepWords(`pjl ${name}`, value)}`;
    return fixedCommands.exec(command)?.[0] ?? filter.drop("pjl command") ?? [];
  });
}

function keepMessage(message: PjlMessage, filter: TextFilter): string[] | undefined {
  if (message.kind === "id") return [`"${filter.keepModel("pjl id", message.model)}"`];
  if (message.kind === "pagecount") return [`PAGECOUNT=${message.pages}`];
  if ("entries" in message) return keepEntries(`pjl ${message.kind}`, message.entries, filter);
  if (message.kind !== "status") return undefined;
  const online = message.online === undefined ? [] : [`ONLINE=${message.online ? "TRUE" : "FALSE"}`];
  return [`CODE=${message.code}`, ...online];
}

function keepEntries(place: string, entries: PjlEntries, filter: TextFilter): string[] {
  return [...entries].flatMap(([name, { value, options }]) => {
    if (!keptEntries.has(name)) return filter.drop(place) ?? [];
    const keep = (text: string): string =>
      /^\d{1,5}$/.test(text) ? text : filter.keepWords(`${place} ${name}`, text);
    return [
      value === undefined ? name : `${name}=${keep(value)}`,
      ...options.map((option) => `\t${keep(option)}`),
    ];
  });
}
