// Interprets the PCL 5 commands that end a page or affect its price (HP, PCL 5 Printer Language Technical
// Reference Manual).
import type { Sides } from "#domain/jobs/document.ts";
import { isSameSize, type PaperSize } from "#domain/jobs/paper/paper-size.ts";
import type { PclPages } from "./pcl-pages.ts";
import { Pcl5Text, unitsPerInch } from "./pcl5-text.ts";

/** Paper sizes in points, by their number in ESC & l # A. */
const paperSizes: Readonly<Record<number, PaperSize>> = {
  1: [522, 756],
  2: [612, 792],
  3: [612, 1008],
  6: [792, 1224],
  24: [297.64, 419.53],
  25: [419.53, 595.28],
  26: [595.28, 841.89],
  27: [841.89, 1190.55],
  45: [515.91, 728.5],
  46: [728.5, 1031.81],
  80: [279, 540],
  81: [297, 684],
  90: [311.81, 623.62],
  91: [459.21, 649.13],
  100: [498.9, 708.66],
};

const customPaper = 101;

/** The duplex modes, by their number in ESC & l # S. */
export const pclSides: readonly Sides[] = ["one-sided", "two-sided-long-edge", "two-sided-short-edge"];

/** The PCL 5 number of this paper size, if it has one. */
export function toPclPaperNumber(size: PaperSize): number | undefined {
  const [number] = Object.entries(paperSizes).find(([, each]) => isSameSize(size, each)) ?? [];
  return number === undefined ? undefined : Number(number);
}

/** The paper size for a PCL 5 paper number; undefined if the number is unknown. */
export const fromPclPaperNumber = (number: number): PaperSize | undefined => paperSizes[number];

/** The unprintable left and right margin of a portrait page and of a landscape page. */
const portraitMargin = unitsPerInch / 4;
const landscapeMargin = unitsPerInch / 5;

const defaultRowHeight = unitsPerInch / 75;

/** The current page of a PCL 5 document: its paper, its orientation, and whether it has marks or colour. */
export class Pcl5Page {
  readonly #pages: PclPages;
  readonly text: Pcl5Text;
  #paper: PaperSize;
  /** The custom paper size, set by ESC & f # I and J. */
  #custom: PaperSize;
  #orientation = 0;
  #color = false;
  /** True if a colour palette was set up since the last reset. The document can return to it at any time. */
  #hadColor = false;
  #hasColorMarks = false;
  /**
   * True once something is drawn on the page. Only then does a command that needs a new sheet end the page.
   */
  #isMarked = false;
  /**
   * The line termination mode (ESC & k # G). Bit 1: CR also feeds a line. Bit 2: LF and FF also return the
   * carriage.
   */
  #lineTermination = 0;
  #rowHeight = defaultRowHeight;

  readonly #commands: Readonly<Record<string, (value: number) => void>> = {
    text: () => this.#mark(),
    drawn: () => this.#mark(),
    return: () => this.#return(),
    lineFeed: () => this.#feed(false),
    formFeed: () => this.#feed(true),
    "&kG": (mode) => (this.#lineTermination = mode),
    "&lA": (number) => this.#setPaper(number),
    "&fI": (width) => (this.#custom = [width / 10, this.#custom[1]]),
    "&fJ": (height) => (this.#custom = [this.#custom[0], height / 10]),
    "&lO": (orientation) => this.#setOrientation(orientation),
    "&lH": () => this.#endPage(),
    "&lM": () => this.#endPage(),
    "*oQ": () => this.#endPage(),
    "&aG": () => this.#endPage(),
    "&lS": (number) => {
      this.#endPage();
      this.#pages.sides(pclSides[number] ?? "one-sided");
    },
    "&lX": (copies) => this.#pages.copies(copies),
    "&lE": (lines) => this.text.setTop(lines, !this.#isMarked),
    "&pX": (length) => this.#mark(length),
    "*cP": () => this.#mark(),
    "*tR": (rowsPerInch) => {
      if (rowsPerInch > 0) this.#rowHeight = unitsPerInch / rowsPerInch;
    },
    "*bY": (rows) => this.text.moveDown(rows * this.#rowHeight, true),
    "*bV": (length) => this.#mark(length),
    "*bW": (length) => {
      this.#mark(length);
      this.text.moveDown(this.#rowHeight, true);
    },
    // sets the number of colour planes; a single plane means monochrome
    "*rU": (planes) => this.setColor(planes !== 1),
    "*vW": () => this.setColor(true), // this command configures a colour space, so assume colour
    // Inkjets describe their raster with this command. Black alone takes 8 bytes.
    "*gW": (length) => {
      if (length > 8) this.setColor(true);
    },
    // These two recall a palette.
    "*pP": () => this.setColor(this.#hadColor),
    "&pS": () => this.setColor(this.#hadColor),
    colorPen: () => this.setColor(true),
  };

  constructor(pages: PclPages) {
    this.#pages = pages;
    this.#paper = pages.paper;
    this.#custom = pages.paper;
    this.text = new Pcl5Text(this.#area, () => this.#eject());
  }

  /** Applies a command or a character. Most have no effect on page counting. */
  do(command: string, value: number, isRelative: boolean): void {
    this.#commands[command]?.(value);
    cursorCommands[command]?.(this.text, value, isRelative);
  }

  handles(command: string): boolean {
    return Object.hasOwn(this.#commands, command) || Object.hasOwn(cursorCommands, command);
  }

  reset(): void {
    this.#endPage();
    this.#paper = this.#pages.paper;
    this.#orientation = 0;
    this.#color = false;
    this.#hadColor = false;
    this.#lineTermination = 0;
    this.#rowHeight = defaultRowHeight;
    this.text.reset(this.#area);
  }

  /** Ends the page if anything is drawn on it, so that further output goes on the next side. */
  #endPage(): void {
    if (this.#isMarked) this.#eject();
    this.text.home();
  }

  #mark(value = 1): void {
    this.#isMarked ||= value > 0;
    this.#hasColorMarks ||= value > 0 && this.#color;
  }

  #setPaper(number: number): void {
    this.#endPage();
    this.#paper = number === customPaper ? this.#custom : (paperSizes[number] ?? this.#paper);
    this.text.resize(this.#area);
  }

  #setOrientation(orientation: number): void {
    if (orientation > 3 || orientation === this.#orientation) return;
    this.#endPage();
    this.#orientation = orientation;
    this.text.turn(this.#area);
  }

  setColor(color: boolean): void {
    this.#color = color;
    this.#hadColor ||= color;
  }

  #return(): void {
    this.text.return();
    if (this.#lineTermination & 1) this.text.lineFeed();
  }

  #feed(isForm: boolean): void {
    if (this.#lineTermination & 2) this.text.return();
    if (isForm) this.text.formFeed();
    else this.text.lineFeed();
  }

  get #area(): PaperSize {
    const [width, height] = this.#paper.map((points) => (points * unitsPerInch) / 72) as [number, number];
    return this.#orientation % 2 === 1
      ? [height - 2 * landscapeMargin, width]
      : [width - 2 * portraitMargin, height];
  }

  #eject(): void {
    this.#pages.add({ color: this.#color || this.#hasColorMarks, size: this.#pages.classOf(...this.#paper) });
    this.#isMarked = false;
    this.#hasColorMarks = false;
  }
}

const cursorCommands: Readonly<Record<string, (text: Pcl5Text, value: number, isRelative: boolean) => void>> =
  {
    text: (text, characters) => text.write(characters),
    space: (text) => text.write(1),
    "&pX": (text, characters) => text.write(characters),
    tab: (text) => text.tab(),
    "=": (text) => text.lineFeed(0.5),
    "9": (text) => text.clearSides(),
    "&lC": (text, value) => text.setSpacing((value * unitsPerInch) / 48),
    "&lD": (text, value) => {
      if (48 % (value || 12) === 0) text.setSpacing(unitsPerInch / (value || 12));
    },
    "&lF": (text, value) => text.setLength(value),
    "&lL": (text, value) => text.setSkip(value === 1),
    "&sC": (text, value) => text.setWrap(value === 0),
    "&kH": (text, value) => text.setPitch((value * unitsPerInch) / 120),
    "&kS": (text, value) => text.setPitch(unitsPerInch / (value === 2 ? 16.67 : value === 4 ? 12 : 10)),
    "(sH": (text, value) => {
      if (value > 0) text.setPitch(unitsPerInch / value);
    },
    "&aL": (text, value) => text.setLeft(value),
    "&aM": (text, value) => text.setRight(value),
    "&aR": (text, value, isRelative) => text.moveRows(value, isRelative),
    "&aV": (text, value, isRelative) => text.moveDown((value * unitsPerInch) / 720, isRelative),
    "*pY": (text, value, isRelative) => text.moveDown((value * unitsPerInch) / 300, isRelative),
    "&aC": (text, value, isRelative) => text.moveColumns(value, isRelative),
    "&aH": (text, value, isRelative) => text.moveAcross((value * unitsPerInch) / 720, isRelative),
    "*pX": (text, value, isRelative) => text.moveAcross((value * unitsPerInch) / 300, isRelative),
    "&fS": (text, value) => (value === 0 ? text.pushCursor() : text.popCursor()),
  };
