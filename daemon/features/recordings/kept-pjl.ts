// Chooses what a recording keeps of a printer's answers to PJL's INFO. Pure.
import type { PjlEntries, PjlMessage } from "#printing/printers/drivers/pjl/pjl-messages.ts";
import type { TextFilter } from "./text-filter.ts";

const keptEntries: ReadonlySet<string> = new Set([
  "IN TRAYS",
  "OUT TRAYS",
  ...`BINDING COLORMODE COPIES DATAMODE DUPLEX ECONOMODE FINISH FOLD LANGUAGES MANUALFEED MEDIASOURCE MEDIATYPE
    ORIENTATION OUTBIN PAPER PAPERS PERSONALITY PLANESINUSE PUNCH QTY RENDERMODE RESOLUTION SOURCETRAY STAPLE
    TIMEOUT TRAY USTATUS`.split(/\s+/),
]);

export function keepPjl(messages: readonly PjlMessage[], filter: TextFilter): Record<string, string[]> {
  return Object.fromEntries(
    messages.flatMap((message) => {
      const lines = keepMessage(message, filter) ?? filter.drop(`pjl ${message.kind}`);
      return lines ? [[message.kind.toUpperCase(), lines]] : [];
    }),
  );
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
