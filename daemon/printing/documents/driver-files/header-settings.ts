// Reads the settings in the header of a file produced by a printer driver: copies, duplex, paper and
// greyscale. It also reads the options that only the printer for which the driver was made can carry out.
import { defined } from "../../../domain/defined.ts";
import { type DocumentCommands, maxTicketCopies } from "../../../domain/jobs/document.ts";
import type { DriverOption, RemovedCommand } from "../../../domain/jobs/driver-file.ts";
import type { Finish } from "../../../domain/jobs/finishings.ts";
import { fromPjlPaper } from "../../printers/drivers/pjl-paper.ts";
import { finishOfOption, isDefaultChoice, paperTypeOf } from "./driver-choices.ts";
import {
  copiesRequestedBy,
  type HeaderCommand,
  isHoldCommand,
  parseHeaderCommands,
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
  #isLocked = false;
  #isHeld = false;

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
    const copies = copiesRequestedBy(command);
    if (copies !== undefined) this.#copies.set(name, Math.min(maxTicketCopies, Math.max(1, copies)));
    this.#isHeld ||= isHoldCommand(command);
    this.#isLocked ||= verb === "SECUREJOB" || verb === "PAUSEDJOB";
    if ((verb === "SET" || verb === prescribeVerb) && this.#values.size < maxSettings)
      this.#values.set(name, value);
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
    const duplex = value("DUPLEX");
    const twoSided = value("BINDING") === "SHORTEDGE" ? "two-sided-short-edge" : "two-sided-long-edge";
    return {
      ...defined({
        copies: this.#copies.size === 0 ? undefined : Math.max(...this.#copies.values()),
        sides: duplex === undefined ? undefined : duplex === "ON" ? twoSided : "one-sided",
        media: fromPjlPaper(value("FITTOPAGESIZE") ?? "") ?? fromPjlPaper(value("PAPER") ?? ""),
        gray: this.#isGray(),
        paperType: paperTypeOf(value("MEDIATYPE") ?? value("PAPERTYPE") ?? ""),
      }),
      options,
      finishes,
      removed: [...this.#removed, ...(this.#isHeld && !hasPin ? (["storing"] as const) : [])],
    };
  }

  /** Makers use different names for the colour mode. The job is grey only if none of them asks for colour. */
  #isGray(): boolean | undefined {
    const modes = ["RENDERMODE", "DATAMODE", "COLORMODE", "PLANESINUSE"].flatMap(
      (name) => this.#values.get(name) ?? [],
    );
    return modes.length === 0
      ? undefined
      : modes.every((mode) => /^(?:GR[AE]Y(?:SCALE)?|MONO(?:CHROME)?|BW|1)$/.test(mode));
  }
}
