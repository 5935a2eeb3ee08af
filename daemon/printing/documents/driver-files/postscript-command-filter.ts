// Reads driver options from the text of a PostScript file, and replaces commands that must not reach a
// printer with harmless ones. It matches what real drivers write (the PPD files in Debian's
// openprinting-ppds), so it does not catch deliberately hidden commands. Pure.
import { defined } from "#domain/defined.ts";
import type { DriverOption, RemovedCommand } from "#domain/jobs/driver-file.ts";
import type { Finish } from "#domain/jobs/options/finishings.ts";
import { finishOfOption, isDefaultChoice, paperTypeOf, trayOf } from "./driver-choices.ts";
import type { FileSettings } from "./header-settings.ts";

interface DisarmRule {
  readonly removal: RemovedCommand;
  readonly command: RegExp;
  /**
   * A harmless PostScript replacement that consumes the same operands as the command. It is padded to the
   * command's length, because the command might be inside a block of data whose length is declared in the
   * file.
   */
  readonly instead: string;
  /** The rule applies only to lines that also match this pattern. */
  readonly within?: RegExp;
  readonly unless?: RegExp;
}

const operatorPattern = (name: string): RegExp =>
  new RegExp(`(?<![^\\s{})>\\]])${name}(?![^\\s{}(</%\\[])`, "g");
const lookupPattern = (name: string): RegExp => new RegExp(`/${name}(?=\\s+(?:get|load)\\b)`, "g");

const disarmRules: readonly DisarmRule[] = [
  { removal: "permanent", command: operatorPattern("exitserver"), instead: "pop end" },
  { removal: "permanent", command: lookupPattern("exitserver"), instead: "/pop" },
  // Replace `startjob` with `eq`. Its operands are a boolean and a password, which are never equal, so the
  // result is false. A printer that refuses `startjob` returns false too.
  { removal: "permanent", command: operatorPattern("startjob"), instead: "eq" },
  { removal: "permanent", command: lookupPattern("startjob"), instead: "/eq" },
  { removal: "permanent", command: operatorPattern("setdevparams"), instead: "pop pop" },
  // Exception: some Ricoh drivers use `setsystemparams` to request covers and two-colour printing.
  {
    removal: "permanent",
    command: operatorPattern("setsystemparams"),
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

/** Says whether an offset in a line is inside a comment or a string, where a command's name is only text. */
function isText(line: string, at: number, { removal }: DisarmRule): boolean {
  const before = line
    .slice(0, at)
    .replaceAll(/\\./g, "")
    .replaceAll(/\([^()]*\)/g, "");
  return before.includes("%") || (removal === "permanent" && before.includes("("));
}

/** Returns the lines with unsafe commands replaced. `onRemoval` is called with the kind of each. */
export function disarmPostScript(
  lines: string,
  onRemoval: (removal: RemovedCommand) => void = () => undefined,
): string {
  if (!mayNeedDisarming.test(lines)) return lines;
  return lines.replaceAll(/[^\r\n]+/g, (line) =>
    mayNeedDisarming.test(line) ? disarmLine(line, onRemoval) : line,
  );
}

/**
 * In a PostScript line longer than this, a matching command is replaced without checking whether it is inside
 * a comment or a string. Such a line is data, and checking each match would take quadratic time.
 */
const maxCommandLine = 2_000;

function disarmLine(original: string, onRemoval: (removal: RemovedCommand) => void): string {
  let line = original;
  for (const rule of disarmRules) {
    const { removal, command, instead, within, unless } = rule;
    if (within?.test(line) === false || unless?.test(line)) continue;
    line = line.replaceAll(command, (text: string, at: number, whole: string) => {
      if (whole.length <= maxCommandLine && isText(whole, at, rule)) return text;
      onRemoval(removal);
      return instead.padEnd(text.length);
    });
  }
  return line;
}

/** Limit on how much of an unfinished line is buffered. */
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

const optionPatterns: readonly (readonly [sign: RegExp, option: DriverOption])[] = [
  [/\/usrcode ?\([^)]|\/setmanagementnumber get|\(DSSC PRINT ACCESSCODE=/, "user-code"],
  [
    /\{secureprint\}|^[^\S\r\n]*\/JobType [13][^\S\r\n]*$|\/BRHold 2|\/HoldType 1|PRINTMODE=PRIVATE|\/TrustPrint true/m,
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

/**
 * Collects the options of a PostScript file from its feature comments, and from commands that drivers write
 * without such a comment.
 */
export class PostScriptReader {
  readonly #lines = new WholeLines();
  readonly #options = new Set<DriverOption>();
  readonly #removed = new Set<RemovedCommand>();
  readonly #finishes = new Set<Finish>();
  #paperType: string | undefined;
  #tray: string | undefined;
  /**
   * A PostScript comment that opens a printer feature and came at the end of the previous chunk, so that the
   * feature's code has not been read yet.
   */
  #openFeature = "";
  /**
   * True if a printer feature in the PostScript requests two-sided printing, possibly by commands that only
   * the printer understands.
   */
  hasDuplexFeature = false;

  read(bytes: Buffer): void {
    this.#scan(this.#lines.push(bytes));
  }

  settings(): FileSettings {
    this.#scan(this.#lines.end());
    return {
      options: [...this.#options],
      removed: [...this.#removed],
      finishes: [...this.#finishes],
      ...defined({ paperType: this.#paperType, tray: this.#tray }),
    };
  }

  #scan(lines: string): void {
    const text = disarmPostScript(lines, (removal) => this.#removed.add(removal));
    for (const [pattern, option] of optionPatterns) if (pattern.test(text)) this.#options.add(option);
    const features = this.#openFeature + text;
    this.#openFeature = "";
    for (const [comment, name = "", choice = "", next] of features.matchAll(featureComment)) {
      if (next === "") this.#openFeature = comment;
      // Skip a feature whose comment is followed directly by %%EndFeature. Without code, it only describes
      // the printer and requests nothing.
      else if (next !== "%%EndFeature") this.#readFeature(name.toUpperCase(), choice.toUpperCase());
    }
  }

  #readFeature(name: string, choice: string): void {
    if (isDefaultChoice(choice)) return;
    for (const [names, option] of optionNames) if (names.test(name)) this.#options.add(option);
    this.hasDuplexFeature ||= name.includes("DUPLEX");
    if (name === "MEDIATYPE") this.#paperType = paperTypeOf(choice);
    if (name === "INPUTSLOT") this.#tray = trayOf(choice);
    const finish = finishOfOption(name, choice);
    if (finish !== undefined) this.#finishes.add(finish);
  }
}
