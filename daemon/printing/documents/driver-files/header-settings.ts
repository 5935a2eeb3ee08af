// Reads what the header of a driver's file asks for: copies, sides, paper and grey, and the options that only its printer carries out.
import { defined } from "../../../domain/defined.ts";
import { type DocumentCommands, mostCopies } from "../../../domain/document.ts";
import type { DriverOption, RemovedCommand } from "../../../domain/driver-file.ts";
import type { Finish } from "../../../domain/finishes.ts";
import { mediaOf } from "../../printers/drivers/pjl-paper.ts";
import { finishOfOption, isDefaultChoice, paperTypeOf } from "./driver-choices.ts";
import { commandsOf, copiesIn, type HeaderCommand, isHold, prescribe, removalOf } from "./header-commands.ts";
import type { CommandPiece } from "./splitter.ts";

/** Settings of one source in a file: its header, its comments, or its program. */
export interface FileSettings extends DocumentCommands {
  /** False: colour is asked for. */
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

/** The header has a few hundred different settings at most; a file with more does not make the reader grow. */
const maxSettings = 2_000;

/** Collects the commands of a file. A later value replaces an earlier one. */
export class HeaderReader {
  readonly #values = new Map<string, string>();
  readonly #removed = new Set<RemovedCommand>();
  readonly #copies = new Map<string, number>();
  #isLocked = false;
  #isHeld = false;

  read(piece: CommandPiece): void {
    for (const command of commandsOf(piece)) this.#readCommand(command);
  }

  #readCommand(command: HeaderCommand): void {
    const { verb, name, value } = command;
    const removal = removalOf(command);
    // CUPS ends each job by emptying the display, and many drivers switch reports on: neither is worth a word.
    if (removal !== undefined && !/^(?:RDYMSG|USTATUS)/.test(verb)) this.#removed.add(removal);
    if (removal !== undefined) return;
    const copies = copiesIn(command);
    if (copies !== undefined) this.#copies.set(name, Math.min(mostCopies, Math.max(1, copies)));
    this.#isHeld ||= isHold(command);
    this.#isLocked ||= verb === "SECUREJOB" || verb === "PAUSEDJOB";
    if ((verb === "SET" || verb === prescribe) && this.#values.size < maxSettings)
      this.#values.set(name, value);
  }

  /** The settings for a document that begins now. */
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
        media: mediaOf(value("FITTOPAGESIZE") ?? "") ?? mediaOf(value("PAPER") ?? ""),
        gray: this.#isGray(),
        paperType: paperTypeOf(value("MEDIATYPE") ?? value("PAPERTYPE") ?? ""),
      }),
      options,
      finishes,
      removed: [...this.#removed, ...(this.#isHeld && !hasPin ? (["storing"] as const) : [])],
    };
  }

  /** Makers name the colour mode differently; grey counts only where no line asks for colour. */
  #isGray(): boolean | undefined {
    const modes = ["RENDERMODE", "DATAMODE", "COLORMODE", "PLANESINUSE"].flatMap(
      (name) => this.#values.get(name) ?? [],
    );
    return modes.length === 0
      ? undefined
      : modes.every((mode) => /^(?:GR[AE]Y(?:SCALE)?|MONO(?:CHROME)?|BW|1)$/.test(mode));
  }
}
