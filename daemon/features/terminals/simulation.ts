// Controls simulated devices: cards by name, a printer that jams, runs out or is switched off, the pages that came out. Only where the
// settings enable simulated devices.
import { createReadStream } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import type { Config } from "../../../config/index.ts";
import type { Accounting } from "../../accounting.ts";

import type { PrinterName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { PrinterMonitor } from "../../printing/printers/printer-monitor.ts";
import type { Inspection } from "../../printing/documents/inspect/inspection.ts";
import type {
  PrintedSide,
  SimulatedPrinter,
  SimulatedPrinters,
} from "../../printing/printers/drivers/simulated.ts";

export interface SimulationParts {
  readonly config: Pick<Config, "devices">;
  readonly accounting: Pick<Accounting, "query">;
  readonly printers: SimulatedPrinters;
  readonly monitor: Pick<PrinterMonitor, "pollNow">;
  readonly picture: Inspection["picture"];
}

/** A photograph from a phone; what is larger is shown as a sheet without its picture. */
const mostPictureBytes = 8 * 1024 * 1024;

const idOf = ({ reference, impression }: PrintedSide): string => `${reference}-${impression}`;

export function createSimulation({
  config,
  accounting,
  printers,
  monitor,
  picture,
}: SimulationParts): Simulation {
  const find = (name: PrinterName): SimulatedPrinter | undefined => {
    const printer = accounting.query({ name: "printer", printer: name });
    return printer && printers.find(printer.uri);
  };
  return {
    cards: config.devices.cards,
    printers: (names) =>
      names.flatMap((name) => {
        const played = find(name);
        if (!played) return [];
        const sides = played.sides.map((side) => ({ id: idOf(side), at: side.at }));
        return [{ name, sides, ...(played.trouble ? { trouble: played.trouble } : {}) }];
      }),
    setTrouble: async (name, trouble) => {
      const played = find(name);
      if (!played) return refuse("no-such-thing", { kind: "printer", name });
      played.setTrouble(trouble);
      await monitor.pollNow(name);
      return undefined;
    },
    picture: async (names, id) => {
      const side = names.flatMap((name) => find(name)?.sides ?? []).find((each) => idOf(each) === id);
      return side && pictureOf(side, picture);
    },
  };
}

async function pictureOf(side: PrintedSide, draw: Inspection["picture"]): Promise<Picture | undefined> {
  const { size } = await stat(side.file);
  const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");
  if (side.format === "image/jpeg" && size <= mostPictureBytes)
    return { type: side.format, data: base64(await readFile(side.file)) };
  if (side.format !== "application/pdf") return undefined;
  const png = await draw(() => createReadStream(side.file), size, side.page);
  return png && { type: "image/png", data: base64(png), ...(side.monochrome ? { monochrome: true } : {}) };
}

/** Devices played by hand, for demonstrations and tests (adapters/simulation.ts). */
export interface Simulation {
  readonly cards: readonly { readonly name: string; readonly number: string }[];
  /** The simulated ones among these. */
  printers(names: readonly PrinterName[]): readonly {
    readonly name: PrinterName;
    readonly trouble?: Trouble;
    readonly sides: readonly { readonly id: string; readonly at: number }[];
  }[];
  /** undefined: it is mended. */
  setTrouble(printer: PrinterName, trouble: Trouble | undefined): Promise<Refusal | undefined>;
  /** Picture of a side that came out of one of these printers. */
  picture(names: readonly PrinterName[], side: string): Promise<Picture | undefined>;
}

type Trouble = "jam" | "empty" | "off";

export interface Picture {
  readonly type: "image/png" | "image/jpeg";
  /** Base64. */
  readonly data: string;
  /** Printed in black, whatever the document's colours. */
  readonly monochrome?: true;
}
