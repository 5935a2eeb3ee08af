// Tracks the text cursor on a PCL 5 page, to find where text overflows onto the next page (HP, PCL 5 Printer
// Language Technical Reference Manual, chapters 5 and 6). Pure.

/** Positions are in 1/7200 inch, of which every PCL unit is a multiple. */
export const unitsPerInch = 7200;

/** The default margin above and below the text. */
const defaultMargin = unitsPerInch / 2;
/** The defaults: six lines and ten characters per inch. */
const defaultSpacing = unitsPerInch / 6;
const defaultPitch = unitsPerInch / 10;
const tabColumns = 8;

/** The most characters that ESC & p # X accepts. */
const maxCharacters = 32_767;

/** The layout settings, which are restored after a called macro ends. */
interface Layout {
  readonly width: number;
  readonly height: number;
  readonly top: number;
  readonly length: number;
  readonly left: number;
  readonly right: number;
  readonly spacing: number;
  readonly pitch: number;
  /** Perforation skip: text jumps from the last line of the text area to the top margin of the next page. */
  readonly skips: boolean;
  readonly wraps: boolean;
}

/** The cursor and the margins of a PCL 5 page. */
export class Pcl5Text {
  readonly #eject: () => void;
  #layout: Layout;
  #x = 0;
  #y = 0;
  readonly #cursorStack: [x: number, y: number][] = [];

  /** `eject` is called when text overflows onto the next page. */
  constructor([width, height]: readonly [number, number], eject: () => void) {
    this.#eject = eject;
    this.#layout = defaultLayout(width, height);
    this.home();
  }

  /** Restores the default layout for this page size, as a printer reset does. */
  reset([width, height]: readonly [number, number]): void {
    this.#layout = defaultLayout(width, height);
    this.home();
  }

  /** Changes the page size, keeping line spacing, pitch, perforation skip and wrapping. */
  resize([width, height]: readonly [number, number]): void {
    const { spacing, pitch, skips, wraps } = this.#layout;
    this.#layout = { ...defaultLayout(width, height), spacing, pitch, skips, wraps };
    this.home();
  }

  /** Changes the orientation, which also resets line spacing and pitch. */
  turn(size: readonly [number, number]): void {
    this.resize(size);
    this.#set({ spacing: defaultSpacing, pitch: defaultPitch });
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

  /** Advances the cursor by this many characters, including spaces, and wraps if that is on. */
  write(characters: number): void {
    const { wraps, right, pitch, left } = this.#layout;
    if (!wraps || pitch <= 0) return;
    for (let i = 0; i < Math.min(characters, maxCharacters); i++) {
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

  /**
   * Moves the text cursor down by `lines`. Moving below the text area starts a new page. If PCL's
   * "perforation skip" setting is off, a new page starts only when the cursor moves below the page itself.
   */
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

  /** Moves the cursor by rows. A relative move may overflow onto the next page, but no further. */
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

  /** Pushes the cursor position. The manual limits the stack to twenty. */
  pushCursor(): void {
    if (this.#cursorStack.length < 20) this.#cursorStack.push([this.#x, this.#y]);
  }

  popCursor(): void {
    [this.#x, this.#y] = this.#cursorStack.pop() ?? [this.#x, this.#y];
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

  /**
   * Sets the top margin and resets the text length. If the page `isBlank`, a cursor on the first line moves
   * with the margin.
   */
  setTop(lines: number, isBlank: boolean): void {
    const { spacing, height, top } = this.#layout;
    const newTop = lines * spacing;
    if (spacing === 0 || newTop > height) return;
    const isFirstLine = this.#y === top + this.#firstLine;
    this.#set({ top: newTop, length: textLengthFor(height - newTop) });
    if (isBlank && isFirstLine) this.#y = newTop + this.#firstLine;
  }

  setLength(lines: number): void {
    const { spacing, height, top } = this.#layout;
    const length = lines === 0 ? textLengthFor(height - top) : lines * spacing;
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

  /** Offset of the first baseline from the top margin: three quarters of the line spacing. */
  get #firstLine(): number {
    return this.#layout.spacing * 0.75;
  }

  #keepOnPage(): void {
    this.#y = Math.max(0, Math.min(this.#layout.height, this.#y));
  }
}

const defaultLayout = (width: number, height: number): Layout => ({
  width,
  height,
  top: defaultMargin,
  length: textLengthFor(height - defaultMargin),
  left: 0,
  right: width,
  spacing: defaultSpacing,
  pitch: defaultPitch,
  skips: true,
  wraps: false,
});

const textLengthFor = (heightBelowTop: number): number =>
  heightBelowTop > defaultMargin ? heightBelowTop - defaultMargin : heightBelowTop;
