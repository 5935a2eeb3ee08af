// Reads a driver's options in the text of a PostScript file, and disarms the commands that must not reach a printer. This knows how drivers
// write (the PPD files in Debian's openprinting-ppds); a program that hides its commands is not caught here. Pure.
import type { DriverOption, RemovedCommand } from "../../../domain/driver-file.ts";
import type { Finish } from "../../../domain/finishes.ts";
import { finishOfOption, isDefaultChoice, paperTypeOf } from "./driver-choices.ts";
import type { FileSettings } from "./header-settings.ts";

interface Disarming {
  readonly removal: RemovedCommand;
  readonly command: RegExp;
  /** Takes the same operands. Padded to the command's length, since the line may lie in data whose length is announced. */
  readonly instead: string;
  /** The line has to match this, too. */
  readonly within?: RegExp;
  readonly unless?: RegExp;
}

const operator = (name: string): RegExp => new RegExp(`(?<![^\\s{})>\\]])${name}(?![^\\s{}(</%\\[])`, "g");
const lookedUp = (name: string): RegExp => new RegExp(`/${name}(?=\\s+(?:get|load)\\b)`, "g");

const disarmings: readonly Disarming[] = [
  { removal: "permanent", command: operator("exitserver"), instead: "pop end" },
  { removal: "permanent", command: lookedUp("exitserver"), instead: "/pop" },
  // A boolean never equals a password, so this answers false as a printer does that refuses.
  { removal: "permanent", command: operator("startjob"), instead: "eq" },
  { removal: "permanent", command: lookedUp("startjob"), instead: "/eq" },
  { removal: "permanent", command: operator("setdevparams"), instead: "pop pop" },
  // Some of Ricoh's drivers order covers and two-colour printing this way.
  {
    removal: "permanent",
    command: operator("setsystemparams"),
    instead: "pop",
    unless: /^\s*<<\s*\/(?:FrontCover|TwoColorPrint)\w+ \w+\s*>>/,
  },
  { removal: "storing", command: /(?<=\{)(?:storedprint|proofprint)(?=\})/g, instead: "" },
  { removal: "storing", command: /(?<=^\s*\/JobType )[24](?=\s*$)/g, instead: "0" },
  { removal: "storing", command: /(?<=\/JobAttr << \/Save )[1-9]/g, instead: "0" },
  { removal: "storing", command: /(?<=\/Hold )[1-3](?= put)/g, instead: "0", unless: /\/HoldType 1/ },
  { removal: "storing", command: /(?<=\/Mode )[28](?= put)/g, instead: "0", within: /UICollateDetails/ },
  { removal: "storing", command: /(?<=\(DSSC PRINT PRINTMODE=)(?:PROOF\w*|BOX)\)/g, instead: "NORMAL)" },
  { removal: "extra-pages", command: /(?<=\/BannerPageMode )true/g, instead: "false" },
];

const mayNeedDisarming =
  /exitserver|startjob|set(?:dev|system)params|(?:stored|proof)print|\/JobType [24]|\/JobAttr|\/Hold [1-3]|UICollateDetails|PRINTMODE=|BannerPageMode true/;

/** Says whether a place in a line is in a comment or in a string, where a command is only a word of the document. */
function isText(line: string, at: number, { removal }: Disarming): boolean {
  const before = line
    .slice(0, at)
    .replaceAll(/\\./g, "")
    .replaceAll(/\([^()]*\)/g, "");
  return before.includes("%") || (removal === "permanent" && before.includes("("));
}

/** Returns the lines with their commands disarmed. `found` hears the kind of each. */
export function disarm(lines: string, found: (removal: RemovedCommand) => void = () => undefined): string {
  if (!mayNeedDisarming.test(lines)) return lines;
  return lines.replaceAll(/[^\r\n]+/g, (line) =>
    mayNeedDisarming.test(line) ? disarmLine(line, found) : line,
  );
}

/** A longer line is data; looking at each of its words would take quadratic time. */
const maxCommandLine = 2_000;

function disarmLine(original: string, found: (removal: RemovedCommand) => void): string {
  let line = original;
  for (const disarming of disarmings) {
    const { removal, command, instead, within, unless } = disarming;
    if (within?.test(line) === false || unless?.test(line)) continue;
    line = line.replaceAll(command, (text: string, at: number, whole: string) => {
      if (whole.length <= maxCommandLine && isText(whole, at, disarming)) return text;
      found(removal);
      return instead.padEnd(text.length);
    });
  }
  return line;
}

/** Limit of an unfinished line that is kept back. */
const maxLineLength = 64 * 1024;

/** Cuts a stream of text at line ends, so that no command is split. */
export class WholeLines {
  #rest = "";

  push(bytes: Buffer): string {
    const text = this.#rest + bytes.toString("latin1");
    const lineEnd = Math.max(text.lastIndexOf("\n"), text.lastIndexOf("\r")) + 1;
    const end = text.length - lineEnd > maxLineLength ? text.lastIndexOf(" ") + 1 || text.length : lineEnd;
    this.#rest = text.slice(end);
    return text.slice(0, end);
  }

  end(): string {
    const rest = this.#rest;
    this.#rest = "";
    return rest;
  }
}

const optionSigns: readonly (readonly [sign: RegExp, option: DriverOption])[] = [
  [/\/usrcode ?\([^)]|\/setmanagementnumber get|\(DSSC PRINT ACCESSCODE=/, "user-code"],
  [
    /\{secureprint\}|^\s*\/JobType [13]\s*$|\/BRHold 2|\/HoldType 1|PRINTMODE=PRIVATE|\/TrustPrint true/m,
    "locked-print",
  ],
  [/^%!\*Oce\s+jobtype interactive|^%!OCE\s+JOBTYPE INTERACTIVE/m, "locked-print"],
];

const optionNames: readonly (readonly [name: RegExp, option: DriverOption])[] = [
  [/^INPUTSLOT$/, "tray"],
  [/^MEDIATYPE$/, "paper-type"],
  [/^OUTPUTBIN$/, "output-bin"],
];

const featureComment = /^%%BeginFeature: \*(\w{1,40}) (\S{1,40})[^\r\n]{0,80}\s{0,80}(%%EndFeature|.?)/gms;

/** Collects the options of a PostScript file from its feature comments, and from commands that drivers write without one. */
export class PostScriptReader {
  readonly #lines = new WholeLines();
  readonly #options = new Set<DriverOption>();
  readonly #removed = new Set<RemovedCommand>();
  readonly #finishes = new Set<Finish>();
  #paperType: string | undefined;
  /** A feature comment whose code has not come yet. */
  #openFeature = "";
  /** A feature orders both sides, perhaps by commands that only the printer knows. */
  hasDuplexFeature = false;

  read(bytes: Buffer): void {
    this.#scan(this.#lines.push(bytes));
  }

  settings(): FileSettings {
    this.#scan(this.#lines.end());
    const paperType = this.#paperType === undefined ? {} : { paperType: this.#paperType };
    return {
      options: [...this.#options],
      removed: [...this.#removed],
      finishes: [...this.#finishes],
      ...paperType,
    };
  }

  #scan(lines: string): void {
    const text = disarm(lines, (removal) => this.#removed.add(removal));
    for (const [sign, option] of optionSigns) if (sign.test(text)) this.#options.add(option);
    const features = this.#openFeature + text;
    this.#openFeature = "";
    for (const [comment, name = "", choice = "", next] of features.matchAll(featureComment)) {
      if (next === "") this.#openFeature = comment;
      // A feature without code only describes the printer.
      else if (next !== "%%EndFeature") this.#readFeature(name.toUpperCase(), choice.toUpperCase());
    }
  }

  #readFeature(name: string, choice: string): void {
    if (isDefaultChoice(choice)) return;
    for (const [names, option] of optionNames) if (names.test(name)) this.#options.add(option);
    this.hasDuplexFeature ||= name.includes("DUPLEX");
    if (name === "MEDIATYPE") this.#paperType = paperTypeOf(choice);
    const finish = finishOfOption(name, choice);
    if (finish !== undefined) this.#finishes.add(finish);
  }
}
