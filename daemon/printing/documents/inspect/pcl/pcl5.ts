// Counts PCL 5 pages the way a printer ends them (HP, PCL 5 Printer Language Technical Reference Manual): at
// form feeds, at lines that no longer fit, and at commands that need a new sheet. Nothing is rendered; a page
// counts as colour if it selects colour.
import type { PclPages, PclReader } from "./pcl-pages.ts";
import { Pcl5Page } from "./pcl5-page.ts";
import { escapeByte, Pcl5Syntax, type Pcl5Token } from "./pcl5-syntax.ts";

type Step = Pick<Pcl5Token, "what" | "value" | "isRelative">;

export function createPcl5Reader(pages: PclPages): PclReader {
  const page = new Pcl5Page(pages);
  const syntax = new Pcl5Syntax();
  const macros = new Macros(page);
  let plotter: Plotter | undefined;
  let showsControls = false;

  const reset = (): void => {
    page.reset();
    macros.reset();
    plotter = undefined;
    showsControls = false;
  };

  const handleToken = (token: Pcl5Token): void => {
    const { what, length } = token;
    if (what === "E") reset();
    else if (what === "%A" || what === "%B") plotter = what === "%B" ? new Plotter() : undefined;
    else if (what === "Y" || what === "Z") showsControls = what === "Y";
    else macros.take(showsControls && length === 1 && what !== "return" ? { ...token, what: "text" } : token);
  };

  return {
    take(bytes, at) {
      if (plotter !== undefined && bytes[at] !== escapeByte && !syntax.isWithin) {
        if (plotter.picksColor(bytes[at] ?? 0))
          macros.take({ what: "colorPen", value: 1, isRelative: false });
        if (plotter.draws(bytes[at] ?? 0)) macros.take({ what: "drawn", value: 1, isRelative: false });
        return 1;
      }
      const token = syntax.next(bytes, at);
      if (token === undefined) return 0;
      handleToken(token);
      return token.length + token.data;
    },
    end: reset,
  };
}

/** Limits on the macro steps stored and executed. Only a malicious document exceeds them. */
const maxRemembered = 100_000;
const maxExecutedSteps = 1_000_000;
/** The manual allows macro calls to nest three deep. */
const maxCallDepth = 3;

/** Records and runs PCL macros (ESC & f # X). While a macro is being defined, commands are only stored. */
class Macros {
  readonly #page: Pcl5Page;
  readonly #macros = new Map<number, Step[]>();
  #defining: Step[] | undefined;
  #id = 0;
  #storedSteps = 0;
  #executedSteps = 0;

  constructor(page: Pcl5Page) {
    this.#page = page;
  }

  reset(): void {
    this.#macros.clear();
    this.#defining = undefined;
  }

  take({ what, value, isRelative }: Step): void {
    // Page-control commands take a size or a count, so ignore any sign.
    const step = { what, value: what.startsWith("&l") ? Math.abs(value) : value, isRelative };
    if (this.#defining === undefined) this.#execute(step, 0);
    else if (what === "&fX" && value === 1) {
      this.#macros.set(this.#id, this.#defining);
      this.#defining = undefined;
    } else if ((isMacroCommand(what) || this.#page.handles(what)) && this.#storedSteps++ < maxRemembered)
      this.#defining.push(step);
  }

  #execute({ what, value, isRelative }: Step, depth: number): void {
    if (what === "&fY") this.#id = value;
    else if (what !== "&fX") this.#page.do(what, value, isRelative);
    else if (value === 2 || value === 3) this.#call(depth + 1, value === 3);
    else if (value === 4) this.#overlay();
    else if (depth === 0 && value === 0) this.#defining = [];
    else if (depth === 0 && (value === 6 || value === 7)) this.#macros.clear();
  }

  /** An overlay, such as a letterhead, is drawn on every page. Only its colour matters here. */
  #overlay(): void {
    for (const { what, value } of this.#macros.get(this.#id) ?? []) {
      if (this.#executedSteps++ >= maxExecutedSteps) return;
      if (what === "*vW" || what === "colorPen" || (what === "*rU" && value !== 1)) this.#page.setColor(true);
    }
  }

  /** Runs the current macro. If `restoresLayout`, its layout changes last only until it ends. */
  #call(depth: number, restoresLayout: boolean): void {
    if (depth > maxCallDepth) return;
    const { text } = this.#page;
    const { layout } = text;
    for (const step of this.#macros.get(this.#id) ?? [])
      if (this.#executedSteps++ < maxExecutedSteps) this.#execute(step, depth);
    if (restoresLayout) text.restore(layout);
  }
}

const isMacroCommand = (command: string): boolean => command === "&fX" || command === "&fY";

/** The HP-GL/2 instructions that draw on the page. */
const drawingInstructions = /^(?:A[ART]|BR|BZ|CI|E[APRW]|FP|LB|P[DE]|R[AR]|RT|WG)$/;

/**
 * Scans HP-GL/2 embedded in PCL. Its instructions have two letters, and control characters in it end neither
 * a line nor a page.
 */
class Plotter {
  #letters = "";
  /** The terminator byte of the label text (LB) or encoded polyline (PE) being skipped. */
  #terminator: number | undefined;

  /** Says whether the next byte selects a pen other than white and black (SP), or gives a pen a colour (PC). */
  picksColor(byte: number): boolean {
    const character = String.fromCharCode(byte);
    return this.#letters === "SP" ? /[2-9]/.test(character) : this.#letters === "PC" && character === ",";
  }

  /** Consumes one byte, and says whether it completes the name of a drawing instruction. */
  draws(byte: number): boolean {
    if (this.#terminator !== undefined) {
      if (byte === this.#terminator) this.#terminator = undefined;
      return false;
    }
    const letter = String.fromCharCode(byte).toUpperCase();
    if (letter < "A" || letter > "Z") return false;
    this.#letters = this.#letters.length === 2 ? letter : this.#letters + letter;
    if (this.#letters === "LB") this.#terminator = 0x03;
    if (this.#letters === "PE") this.#terminator = 0x3b;
    return drawingInstructions.test(this.#letters);
  }
}
