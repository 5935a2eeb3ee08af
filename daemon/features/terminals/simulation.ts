// Controls simulated devices, if the settings enable them: lists the demo cards, makes a printer jam, run out
// of paper or go offline, and shows the printed pages.
import { createReadStream } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import type { Accounting } from "#accounting.ts";
import type { Config } from "#config/index.ts";

import type { PrinterName } from "#domain/ids.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import type {
  PrintedSide,
  SimulatedPrinter,
  SimulatedPrinters,
} from "#printing/printers/drivers/simulated.ts";
import type { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import type { Picture } from "./routes/simulation.ts";

export interface SimulationParts {
  readonly config: Pick<Config, "devices">;
  readonly accounting: Pick<Accounting, "query">;
  readonly printers: SimulatedPrinters;
  readonly monitor: Pick<PrinterMonitor, "pollNow">;
  readonly picture: Inspection["picture"];
}

/**
 * Size limit of a previewed image, enough for a phone's photograph. A larger one is shown as a blank sheet.
 */
const maxPictureBytes = 8 * 1024 * 1024;

const sideIdOf = ({ reference, impression }: PrintedSide): string => `${reference}-${impression}`;

export function createSimulation({
  config,
  accounting,
  printers,
  monitor,
  picture,
}: SimulationParts): Simulation {
  const findSimulatedPrinter = (name: PrinterName): SimulatedPrinter | undefined => {
    const printer = accounting.query({ name: "printer", printer: name });
    return printer && printers.find(printer.uri);
  };
  return {
    cards: config.devices.cards,
    printers: (names) =>
      names.flatMap((name) => {
        const simulated = findSimulatedPrinter(name);
        if (!simulated) return [];
        const sides = simulated.sides.map((side) => ({ id: sideIdOf(side), at: side.at }));
        return [{ name, sides, ...(simulated.trouble ? { trouble: simulated.trouble } : {}) }];
      }),
    setTrouble: async (name, trouble) => {
      const simulated = findSimulatedPrinter(name);
      if (!simulated) return notFound("printer", name);
      simulated.setTrouble(trouble);
      await monitor.pollNow(name);
      return undefined;
    },
    picture: async (names, id) => {
      const side = names
        .flatMap((name) => findSimulatedPrinter(name)?.sides ?? [])
        .find((each) => sideIdOf(each) === id);
      return side && renderSide(side, picture);
    },
  };
}

async function renderSide(side: PrintedSide, draw: Inspection["picture"]): Promise<Picture | undefined> {
  const { size } = await stat(side.file);
  const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");
  if (side.format === "image/jpeg" && size <= maxPictureBytes)
    return { type: side.format, data: base64(await readFile(side.file)) };
  if (side.format !== "application/pdf") return undefined;
  const png = await draw(() => createReadStream(side.file), size, side.page);
  return png && { type: "image/png", data: base64(png), ...(side.monochrome ? { monochrome: true } : {}) };
}

/** Manual control of simulated devices, for demonstrations and tests. */
export interface Simulation {
  readonly cards: readonly { readonly name: string; readonly number: string }[];
  /** Returns the state of each simulated printer in `names`. Real printers are left out. */
  printers(names: readonly PrinterName[]): readonly {
    readonly name: PrinterName;
    readonly trouble?: Trouble;
    readonly sides: readonly { readonly id: string; readonly at: number }[];
  }[];
  /** Gives a simulated printer a fault, or clears the fault if `trouble` is undefined. */
  setTrouble(printer: PrinterName, trouble: Trouble | undefined): Promise<Refusal | undefined>;
  /** Returns an image of one printed side of a sheet, if one of the printers in `names` printed it. */
  picture(names: readonly PrinterName[], side: string): Promise<Picture | undefined>;
}

type Trouble = "jam" | "empty" | "off";
