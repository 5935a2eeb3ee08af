// Counts the pages of PCL 5 as a printer ends them (HP, PCL 5 Printer Language Technical Reference Manual): by form feeds, by lines that no
// longer fit, and by commands that need a new sheet. Nothing is drawn; colour counts as used where a page asks for it.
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

  const see = (token: Pcl5Token): void => {
    const { what, length } = token;
    if (what === "E") reset();
    else if (what === "%A" || what === "%B") plotter = what === "%B" ? new Plotter() : undefined;
    else if (what === "Y" || what === "Z") showsControls = what === "Y";
    else macros.take(showsControls && length === 1 && what !== "return" ? { ...token, what: "text" } : token);
  };

  return {
    take(bytes, at) {
      if (plotter !== undefined && bytes[at] !== escapeByte && !syntax.isWithin) {
        if (plotter.draws(bytes[at] ?? 0)) macros.take({ what: "drawn", value: 1, isRelative: false });
        return 1;
      }
      const token = syntax.next(bytes, at);
      if (token === undefined) return 0;
      see(token);
      return token.length + token.data;
    },
    end() {
      reset();
      syntax.end();
    },
  };
}

/** Limits of macros: bytes that are kept, and steps when they are called. More is an attack. */
const mostKept = 100_000;
const mostCalled = 1_000_000;
/** The manual: a macro may call one that calls one. */
const deepestCall = 3;

/** ESC & f # X. While a macro is defined, nothing is done but to remember. */
class Macros {
  readonly #page: Pcl5Page;
  readonly #all = new Map<number, Step[]>();
  #defining: Step[] | undefined;
  #id = 0;
  #kept = 0;
  #called = 0;

  constructor(page: Pcl5Page) {
    this.#page = page;
  }

  reset(): void {
    this.#all.clear();
    this.#defining = undefined;
  }

  take({ what, value, isRelative }: Step): void {
    // Page commands take a size or a number: a sign there means nothing.
    const step = { what, value: what.startsWith("&l") ? Math.abs(value) : value, isRelative };
    if (this.#defining === undefined) this.#do(step, 0);
    else if (what === "&fX" && value === 1) {
      this.#all.set(this.#id, this.#defining);
      this.#defining = undefined;
    } else if ((isAboutMacros(what) || Pcl5Page.handles(what)) && this.#kept++ < mostKept)
      this.#defining.push(step);
  }

  #do({ what, value, isRelative }: Step, depth: number): void {
    if (what === "&fY") this.#id = value;
    else if (what !== "&fX") this.#page.do(what, value, isRelative);
    else if (value === 2 || value === 3) this.#call(depth + 1, value === 3);
    else if (depth === 0 && value === 0) this.#defining = [];
    else if (depth === 0 && (value === 6 || value === 7)) this.#all.clear();
  }

  /** `isForItself`: what it sets holds until its end. */
  #call(depth: number, isForItself: boolean): void {
    if (depth > deepestCall) return;
    const { text } = this.#page;
    const { layout } = text;
    for (const step of this.#all.get(this.#id) ?? []) if (this.#called++ < mostCalled) this.#do(step, depth);
    if (isForItself) text.restore(layout);
  }
}

const isAboutMacros = (what: string): boolean => what === "&fX" || what === "&fY";

/** Instructions of HP-GL/2 that leave something on the page. */
const drawing = /^(?:A[ART]|BR|BZ|CI|E[APRW]|FP|LB|P[DE]|R[AR]|RT|WG)$/;

/** HP-GL/2 within PCL: instructions of two letters, whose control characters end no line and no page. */
class Plotter {
  #letters = "";
  /** End of the text of a label, or of lines written in letters. */
  #until: number | undefined;

  /** Says whether an instruction that draws has just begun. */
  draws(byte: number): boolean {
    if (this.#until !== undefined) {
      if (byte === this.#until) this.#until = undefined;
      return false;
    }
    const letter = String.fromCharCode(byte).toUpperCase();
    if (letter < "A" || letter > "Z") return false;
    this.#letters = this.#letters.length === 2 ? letter : this.#letters + letter;
    if (this.#letters === "LB") this.#until = 0x03;
    if (this.#letters === "PE") this.#until = 0x3b;
    return drawing.test(this.#letters);
  }
}
