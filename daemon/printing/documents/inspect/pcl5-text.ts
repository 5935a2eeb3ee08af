// Follows the position of text on a page of PCL 5, and finds where the next page begins (HP, PCL 5 Printer Language Technical Reference
// Manual, chapters 5 and 6). Pure.

/** Units of an inch: 1/7200 inch divides all units of the language. */
export const inch = 7200;

/** Above and below the text, unless the document says otherwise. */
const usualMargin = inch / 2;
/** Six lines to the inch, ten characters. */
const usualSpacing = inch / 6;
const usualPitch = inch / 10;
const tabColumns = 8;

/** ESC & p # X takes no more. */
const mostCharacters = 32_767;

/** Settings that a macro may change for itself only. */
interface Layout {
  readonly width: number;
  readonly height: number;
  readonly top: number;
  readonly length: number;
  readonly left: number;
  readonly right: number;
  readonly spacing: number;
  readonly pitch: number;
  /** Text leaves out what lies between the last line of a page and the first of the next. */
  readonly skips: boolean;
  readonly wraps: boolean;
}

/** The cursor and the margins of a PCL 5 page. */
export class Pcl5Text {
  readonly #eject: () => void;
  #layout: Layout;
  #x = 0;
  #y = 0;
  readonly #kept: [x: number, y: number][] = [];

  /** `eject`: called where text goes on, on the next page. */
  constructor([width, height]: readonly [number, number], eject: () => void) {
    this.#eject = eject;
    this.#layout = layoutOf(width, height);
    this.home();
  }

  /** A printer reset, or another page: nothing that was set before holds. */
  reset([width, height]: readonly [number, number]): void {
    this.#layout = layoutOf(width, height);
    this.home();
  }

  /** Another size or orientation keeps how lines follow each other. */
  resize([width, height]: readonly [number, number]): void {
    const { spacing, pitch, skips, wraps } = this.#layout;
    this.#layout = { ...layoutOf(width, height), spacing, pitch, skips, wraps };
    this.home();
  }

  /** Across or upright: lines follow each other as at first. */
  turn(size: readonly [number, number]): void {
    this.resize(size);
    this.#set({ spacing: usualSpacing, pitch: usualPitch });
    this.home();
  }

  home(): void {
    const { left, top } = this.#layout;
    this.#x = left;
    this.#y = top + this.#firstLine;
  }

  get layout(): Layout {
    return this.#layout;
  }

  restore(layout: Layout): void {
    this.#layout = layout;
  }

  /** `characters` that take room, printed or not. */
  write(characters: number): void {
    const { wraps, right, pitch, left } = this.#layout;
    if (!wraps || pitch <= 0) return;
    for (let i = 0; i < Math.min(characters, mostCharacters); i++) {
      if (this.#x + pitch > right && this.#x > left) {
        this.return();
        this.lineFeed();
      }
      this.#x += pitch;
    }
  }

  return(): void {
    this.#x = this.#layout.left;
  }

  tab(): void {
    const { left, pitch } = this.#layout;
    if (pitch > 0)
      this.#x = left + (Math.floor((this.#x - left) / (tabColumns * pitch)) + 1) * tabColumns * pitch;
  }

  /** Moves down by lines. A line below the text is the first of the next page; without the skip, one below the page. */
  lineFeed(lines = 1): void {
    const { top, length, height, skips, spacing } = this.#layout;
    this.#y += lines * spacing;
    if (this.#y <= (skips ? top + length : height)) return;
    this.#eject();
    this.#y = (skips ? top : 0) + this.#firstLine;
  }

  formFeed(): void {
    this.#eject();
    this.#y = this.#layout.top + this.#firstLine;
  }

  /** Moves the cursor by rows; it may leave the page, to the next one at most. */
  moveRows(rows: number, isRelative: boolean): void {
    const { top, spacing, height } = this.#layout;
    this.#y = (isRelative ? this.#y : top + this.#firstLine) + rows * spacing;
    if (isRelative && this.#y > height) {
      this.#eject();
      this.#y = Math.min(height, this.#y - height + this.#firstLine);
    }
    this.#keepOnPage();
  }

  moveDown(distance: number, isRelative: boolean): void {
    this.#y = (isRelative ? this.#y : this.#layout.top) + distance;
    this.#keepOnPage();
  }

  moveAcross(distance: number, isRelative: boolean): void {
    this.#x = Math.max(0, Math.min(this.#layout.width, (isRelative ? this.#x : 0) + distance));
  }

  moveColumns(columns: number, isRelative: boolean): void {
    this.moveAcross(columns * this.#layout.pitch, isRelative);
  }

  /** The manual: twenty positions are kept. */
  pushCursor(): void {
    if (this.#kept.length < 20) this.#kept.push([this.#x, this.#y]);
  }

  popCursor(): void {
    [this.#x, this.#y] = this.#kept.pop() ?? [this.#x, this.#y];
  }

  setSpacing(spacing: number): void {
    if (spacing > this.#layout.height) return;
    const { top } = this.#layout;
    const isFirstLine = this.#y === top + this.#firstLine;
    this.#set({ spacing });
    if (isFirstLine) this.#y = top + this.#firstLine;
  }

  setPitch(pitch: number): void {
    this.#set({ pitch });
  }

  setSkip(skips: boolean): void {
    this.#set({ skips });
  }

  setWrap(wraps: boolean): void {
    this.#set({ wraps });
  }

  /** Sets the top margin, and the length anew. `isBlank`: the page has no marks, so that the first line goes down with the margin. */
  setTop(lines: number, isBlank: boolean): void {
    const { spacing, height, top } = this.#layout;
    const wanted = lines * spacing;
    if (spacing === 0 || wanted > height) return;
    const isFirstLine = this.#y === top + this.#firstLine;
    this.#set({ top: wanted, length: lengthOf(height - wanted) });
    if (isBlank && isFirstLine) this.#y = wanted + this.#firstLine;
  }

  setLength(lines: number): void {
    const { spacing, height, top } = this.#layout;
    const length = lines === 0 ? lengthOf(height - top) : lines * spacing;
    if (top + length <= height) this.#set({ length });
  }

  setLeft(columns: number): void {
    const left = columns * this.#layout.pitch;
    if (left >= this.#layout.right) return;
    this.#set({ left });
    this.#x = Math.max(this.#x, left);
  }

  setRight(columns: number): void {
    const right = Math.min(this.#layout.width, (columns + 1) * this.#layout.pitch);
    if (right > this.#layout.left) this.#set({ right });
  }

  clearSides(): void {
    this.#set({ left: 0, right: this.#layout.width });
  }

  #set(change: Partial<Layout>): void {
    this.#layout = { ...this.#layout, ...change };
  }

  /** Offset of the first baseline: characters rest three quarters of the spacing below the line before. */
  get #firstLine(): number {
    return this.#layout.spacing * 0.75;
  }

  #keepOnPage(): void {
    this.#y = Math.max(0, Math.min(this.#layout.height, this.#y));
  }
}

const layoutOf = (width: number, height: number): Layout => ({
  width,
  height,
  top: usualMargin,
  length: lengthOf(height - usualMargin),
  left: 0,
  right: width,
  spacing: usualSpacing,
  pitch: usualPitch,
  skips: true,
  wraps: false,
});

const lengthOf = (below: number): number => (below > usualMargin ? below - usualMargin : below);
