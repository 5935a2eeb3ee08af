// Reads the settings in the header of a file produced by a printer driver: copies, duplex, paper and
// greyscale. It also reads the options that only the printer for which the driver was made can carry out.

import { defined } from "#domain/defined.ts";
import { type DocumentCommands, maxTicketCopies, type Sides } from "#domain/jobs/document.ts";
import type { DriverOption, RemovedCommand } from "#domain/jobs/driver-file.ts";
import type { Finish } from "#domain/jobs/options/finishings.ts";
import type { DriverCommand } from "#domain/printers/queue-driver.ts";
import { fromPjlPaper } from "#printing/printers/drivers/pjl/pjl-paper.ts";
import { finishOfOption, isDefaultChoice, paperTypeOf, trayOf } from "./driver-choices.ts";
import {
  copiesRequestedBy,
  type HeaderCommand,
  isHoldCommand,
  isLearnedName,
  type LearnedPjl,
  parseHeaderCommands,
  parseLearnedPjl,
  prescribeVerb,
  removalReasonOf,
} from "./pjl-command-filter.ts";
import type { CommandPiece } from "./splitter.ts";

/**
 * The print settings from one part of a driver's file: its header, its comments, or its PostScript program.
 */
export interface FileSettings extends DocumentCommands {
  /** True if greyscale is requested, false if colour is. */
  readonly gray?: boolean;
  readonly options?: readonly DriverOption[];
  readonly removed?: readonly RemovedCommand[];
  readonly finishes?: readonly Finish[];
  readonly paperType?: string;
  readonly tray?: string;
}

const optionNames: readonly (readonly [name: RegExp, option: DriverOption])[] = [
  [/^(?:USERCODE|ACCOUNT\w*|JOBACCT\w*|MJOBMANAGERCODE|KMSECTIONKEY2?|ACNT|CODE)$/, "user-code"],
  [/^(?:TRAY|MEDIASOURCE|SOURCETRAY|MINPUT|MANUALFEED|CASS)$/, "tray"],
  [/^(?:MEDIATYPE|PAPERTYPE|MTYP)$/, "paper-type"],
  [/^(?:M?OUTBIN|STAK|SSTK)$/, "output-bin"],
];

/** A real header has at most a few hundred settings. The cap bounds the reader's memory. */
const maxSettings = 2_000;

/** Collects the commands of a file. A later value replaces an earlier one. */
export class HeaderReader {
  readonly #values = new Map<string, string>();
  readonly #removed = new Set<RemovedCommand>();
  readonly #copies = new Map<string, number>();
  readonly #learned: readonly LearnedPjl[];
  #isLocked = false;
  #isHeld = false;

  constructor(commands: readonly DriverCommand[]) {
    this.#learned = parseLearnedPjl(commands);
  }

  read(piece: CommandPiece): void {
    for (const command of parseHeaderCommands(piece)) this.#readCommand(command);
  }

  #readCommand(command: HeaderCommand): void {
    const { verb, name, value } = command;
    const removal = removalReasonOf(command);
    // Do not report the removal of RDYMSG and USTATUS commands, because they are routine: CUPS clears the
    // printer's display after every job, and many drivers turn status reports on.
    if (removal !== undefined && !/^(?:RDYMSG|USTATUS)/.test(verb)) this.#removed.add(removal);
    if (removal !== undefined) return;
    const copies = copiesRequestedBy(command, this.#learned);
    if (copies !== undefined) this.#copies.set(name, Math.min(maxTicketCopies, Math.max(1, copies)));
    this.#isHeld ||= isHoldCommand(command);
    this.#isLocked ||= verb === "SECUREJOB" || verb === "PAUSEDJOB";
    const hasRoom = this.#values.size < maxSettings || this.#values.has(name);
    if ((verb === "SET" || verb === prescribeVerb) && hasRoom) this.#values.set(name, value);
  }

  /** Returns the settings read so far, which apply to the next document. */
  settings(): FileSettings {
    const value = (name: string): string | undefined => this.#values.get(name);
    const hasPin =
      value("HOLDTYPE") === "PRIVATE" || (value("HOLDTYPE") === undefined && Boolean(value("HOLDKEY")));
    const chosen = [...this.#values].filter(([, choice]) => !isDefaultChoice(choice));
    const finishes = chosen.flatMap(([name, choice]) => finishOfOption(name, choice) ?? []);
    const options = optionNames.flatMap(([names, option]) =>
      chosen.some(([name]) => names.test(name)) ? [option] : [],
    );
    if (this.#isLocked || (this.#isHeld && hasPin)) options.push("locked-print");
    return {
      ...defined({
        copies: this.#copies.size === 0 ? undefined : Math.max(...this.#copies.values()),
        sides: this.#sides(),
        media: fromPjlPaper(value("FITTOPAGESIZE") ?? "") ?? fromPjlPaper(value("PAPER") ?? ""),
        gray: this.#isGray(),
        paperType: paperTypeOf(value("MEDIATYPE") ?? value("PAPERTYPE") ?? ""),
        tray: trayOf(value("MEDIASOURCE") ?? value("TRAY") ?? value("SOURCETRAY") ?? ""),
      }),
      options,
      finishes,
      removed: [...this.#removed, ...(this.#isHeld && !hasPin ? (["storing"] as const) : [])],
    };
  }

  /** The meanings of the learned commands that are in force, beginning with the one that sets the most. */
  learnedMeanings(): readonly DriverCommand["means"][] {
    return this.#learned
      .filter(({ settings }) => settings.every(({ name, value }) => this.#values.get(name) === value))
      .toSorted((a, b) => b.settings.length - a.settings.length)
      .map(({ means }) => means);
  }

  #sides(): Sides | undefined {
    const learned = this.learnedMeanings().find(
      (means) => means !== "gray" && means !== "color" && means !== "copies",
    );
    const duplex = this.#values.get("DUPLEX");
    // Some drivers choose the edge by an option of its own.
    if (duplex === "ON" && this.#values.get("BINDING") === "SHORTEDGE") return "two-sided-short-edge";
    if (learned !== undefined || duplex === undefined) return learned;
    return duplex === "ON" ? "two-sided-long-edge" : "one-sided";
  }

  /**
   * Makers use different names for the colour mode. The job is grey only if none of them asks for colour. What
   * the driver's PPD says of a name goes before its usual meaning.
   */
  #isGray(): boolean | undefined {
    const learned = this.learnedMeanings().find((means) => means === "gray" || means === "color");
    if (learned === "color") return false;
    const modes = ["RENDERMODE", "DATAMODE", "COLORMODE", "PLANESINUSE"]
      .filter((name) => learned === undefined || !isLearnedName(this.#learned, "gray", name))
      .flatMap((name) => this.#values.get(name) ?? []);
    return modes.length === 0 && learned === undefined
      ? undefined
      : modes.every((mode) => /^(?:GR[AE]Y(?:SCALE)?|MONO(?:CHROME)?|BW|1)$/.test(mode));
  }
}
