// Simulated printers, available if the settings enable them. They are folder printers that print slowly,
// remember their printed sides, and can be told to jam, run out of paper or switch off.
import { createReadStream } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { defined } from "#domain/defined.ts";
import type { ReservationId } from "#domain/ids.ts";
import type { PaperLevel } from "#domain/printers/paper-level.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { lowSupplyPercent, type Supply } from "#domain/printers/printer-supply.ts";
import type { Conversion } from "#printing/documents/convert/conversion.ts";
import type { Clock } from "#runtime/clock.ts";
import { printerFault } from "#runtime/faults.ts";
import { replaceFile } from "#runtime/files.ts";
import type { PrinterDevice, PrinterStatus } from "./driver-interface.ts";
import { createFolderPrinter, type PrintedSide as FolderSide } from "./folder.ts";

export type SimulatedTrouble = "jam" | "empty" | "off";

/** A printed side, with what is needed to show a picture of it. */
export interface PrintedSide {
  /** The reservation id of the print attempt that produced this side. */
  readonly reference: ReservationId;
  readonly impression: number;
  readonly file: string;
  readonly format: string;
  /** The page of `file` that is on this side, numbered from 1. */
  readonly page: number;
  readonly monochrome: boolean;
  readonly at: number;
}

export interface SimulatedPrinters {
  open(uri: URL): PrinterDevice;
  /** Finds the simulated printer with this URI, if there is one. */
  find(uri: string): SimulatedPrinter | undefined;
}

export interface SimulatedPrinter {
  readonly trouble: SimulatedTrouble | undefined;
  /** The most recently printed sides, newest last. */
  readonly sides: readonly PrintedSide[];
  setTrouble(trouble: SimulatedTrouble | undefined): void;
}

/** Time per side: slow enough to watch, but quick enough to wait for. */
const sideMs = 400;
/** How many printed sides are remembered: as many as the web page of the simulated terminal can show. */
const maxSides = 24;

const reasons: Readonly<Record<SimulatedTrouble, string>> = {
  jam: "media-jam",
  empty: "media-empty",
  off: "connecting-to-device",
};

/**
 * The URI scheme of simulated printers. The query turns features off and sets toner and paper levels in percent:
 * `simulated:/directory?color=no&duplex=no&a3=no&black=8&trays=75,0`.
 */
export const simulatedScheme = "simulated:";
const abilities: readonly string[] = ["color", "duplex", "a3"];
const toners = {
  black: ["#000000", 72],
  cyan: ["#00ffff", 58],
  magenta: ["#ff00ff", 64],
  yellow: ["#ffff00", 41],
} as const;
/** Says whether a query holds only levels from 0 to 100, and abilities set to yes or no. */
export const isSimulatedQuery = (query: URLSearchParams): boolean =>
  [...query].every(([name, value]) =>
    name in toners
      ? /^(?:100|[1-9]?\d)$/.test(value)
      : name === "trays"
        ? /^(?:100|[1-9]?\d)(?:,(?:100|[1-9]?\d)){0,3}$/.test(value)
        : abilities.includes(name) && (value === "no" || value === "yes"),
  );

/** Creates a box's simulated printers. Each directory has one shared state, however often it is opened. */
export function createSimulatedPrinters(
  clock: Clock,
  conversion: Pick<Conversion, "make">,
): SimulatedPrinters {
  const printersByDirectory = new Map<string, SimulatedPrinterState>();
  return {
    open(uri) {
      const directory = directoryOf(uri);
      const printer = printersByDirectory.get(directory) ?? new SimulatedPrinterState(clock);
      printersByDirectory.set(directory, printer);
      const device = createFolderPrinter(directory, { clock, controls: printer });
      return {
        ...device,
        async capabilities(signal) {
          printer.status();
          return applyUriFeatures(await device.capabilities(signal), uri.searchParams);
        },
        status: async (signal) => ({
          ...(await device.status(signal)),
          supplies: suppliesOf(uri.searchParams),
          ...defined({ paperLevels: paperLevelsOf(uri.searchParams, printer.trouble) }),
        }),
        async print(order, watcher) {
          const evidence = await device.print(order, watcher);
          const last = printer.sides.findLast(({ reference }) => reference === order.reference);
          // If shortening fails, the file stays whole. Throwing here would lose the count of printed sides.
          if (last?.format === "application/pdf" && last.impression < order.expected.impressions)
            await dropSidesAfter(last, conversion).catch(() => undefined);
          return evidence;
        },
      };
    },
    find: (uri) =>
      uri.startsWith(simulatedScheme) ? printersByDirectory.get(directoryOf(new URL(uri))) : undefined,
  };
}

/** Shortens the PDF of an unfinished print to the sides that came out. */
async function dropSidesAfter(
  { file, page }: PrintedSide,
  conversion: Pick<Conversion, "make">,
): Promise<void> {
  const shortened = await conversion.make(
    {
      target: "application/pdf",
      pageRanges: [[1, page]],
      impressions: page,
      gray: false,
      copies: 1,
      sides: "one-sided",
      back: "normal",
      dpi: 300,
    },
    { document: () => createReadStream(file) },
    new AbortController().signal,
  );
  await replaceFile(file, await buffer(shortened.read()).finally(shortened.close));
}

const directoryOf = (uri: URL): string => path.resolve(decodeURIComponent(uri.pathname));

/** The printer's file stands for its paper, so the box itself must select the pages, make the copies and remove colour. */
function applyUriFeatures(capabilities: Capabilities, query: URLSearchParams): Capabilities {
  const hasFeature = (ability: string): boolean => query.get(ability) !== "no";
  return {
    ...capabilities,
    makeModel: "Quoin Simulation",
    pageRanges: false,
    copies: 1,
    color: hasFeature("color"),
    colorModes: hasFeature("color") ? ["auto", "monochrome", "color"] : ["monochrome"],
    duplex: hasFeature("duplex"),
    media: capabilities.media.filter((name) => hasFeature("a3") || !name.includes("_a3_")),
  };
}

export const suppliesOf = (query: URLSearchParams): Supply[] =>
  Object.entries(toners)
    .filter(([name]) => name === "black" || query.get("color") !== "no")
    .map(([name, [color, defaultLevel]]) => {
      const level = Number(query.get(name) ?? defaultLevel);
      return {
        name: `${name[0]?.toUpperCase()}${name.slice(1)} toner`,
        level,
        ...(level <= lowSupplyPercent ? { low: true } : {}),
        colors: [color],
      };
    });

const paperLevelsOf = (
  query: URLSearchParams,
  trouble: SimulatedTrouble | undefined,
): PaperLevel[] | undefined =>
  query
    .get("trays")
    ?.split(",")
    .map((percent) => (trouble === "empty" ? 0 : Number(percent)))
    .map((level) => ({ name: "", state: level === 0 ? "empty" : "measured", level }));

class SimulatedPrinterState implements SimulatedPrinter {
  readonly #clock: Clock;
  readonly #sides: PrintedSide[] = [];
  readonly #waiting = new Set<() => void>();
  #trouble: SimulatedTrouble | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get trouble(): SimulatedTrouble | undefined {
    return this.#trouble;
  }

  get sides(): readonly PrintedSide[] {
    return this.#sides;
  }

  setTrouble(trouble: SimulatedTrouble | undefined): void {
    this.#trouble = trouble;
    for (const wake of this.#waiting) wake();
  }

  status(): PrinterStatus {
    if (this.#trouble === "off")
      throw printerFault("the simulated printer is switched off", "later", "printer-unreachable");
    return this.#trouble
      ? { state: "stopped", reasons: [reasons[this.#trouble]] }
      : { state: "idle", reasons: [] };
  }

  /** Waits until the next side may be printed, or the signal aborts. */
  async turn(stopped: (reasons: readonly string[]) => void, signal: AbortSignal): Promise<void> {
    await this.#clock.sleep(sideMs, signal).catch(() => undefined);
    while (this.#trouble && !signal.aborted) {
      // Subscribe before reporting the jam, because it may be cleared at once.
      const changed = this.#waitForChange(signal);
      stopped([reasons[this.#trouble]]);
      await changed;
    }
  }

  onSidePrinted(side: FolderSide): void {
    const { reference, impression, ticket, file, format, sides } = side;
    this.#sides.push({
      reference,
      impression,
      file,
      format,
      page: ((impression - 1) % sides) + 1,
      monochrome: ticket.color === "monochrome",
      at: this.#clock.now(),
    });
    if (this.#sides.length > maxSides) this.#sides.shift();
  }

  #waitForChange(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiting.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#waiting.add(wake);
      signal.addEventListener("abort", wake, { once: true });
    });
  }
}
