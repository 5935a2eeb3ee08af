// Arranges screenshots side by side on contact sheets, so that hundreds can be reviewed in minutes.
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { screenshotFolder } from "#test/setup/pictures.ts";

interface Picture {
  readonly name: string;
  readonly png: Buffer;
}

/**
 * Maximum number of columns that one tall screenshot may fill. The rest is cut off, because the end of a long
 * page shows nothing new.
 */
const maxColumns = 3;

/** A slice of a screenshot. A long page is split over several columns. */
interface Strip {
  readonly height: number;
  readonly html: string;
}

const sheet = { width: 1_560, height: 1_600 };
const folder = join(screenshotFolder, "sheets");
const captionPx = 18;
const gapPx = 6;

const sizeOf = (png: Buffer) => ({ width: png.readUInt32BE(16), height: png.readUInt32BE(20) });

function stripsOf({ name, png }: Picture, columnPx: number): Strip[] {
  const { width, height } = sizeOf(png);
  const shownPx = Math.min(width, columnPx);
  const wholePx = (height * shownPx) / width;
  const maxPx = sheet.height - captionPx;
  return Array.from({ length: Math.min(maxColumns, Math.ceil(wholePx / maxPx)) }, (_, part) => {
    const px = Math.min(maxPx, wholePx - part * maxPx);
    const picture = `url(data:image/png;base64,${png.toString("base64")}) 0 ${-part * maxPx}px/${shownPx}px auto no-repeat`;
    const html = `<b>${name}${part > 0 ? ` (${part + 1})` : ""}</b><div style="width:${shownPx}px;height:${px}px;background:${picture}"></div>`;
    return { height: px + captionPx, html };
  });
}

interface Column {
  readonly height: number;
  readonly html: string;
}

/** Adds a strip to the last column, or starts a new column if it does not fit. */
const withStrip = (columns: readonly Column[], { height, html }: Strip): Column[] => {
  const last = columns.at(-1);
  return last && last.height + height <= sheet.height
    ? [...columns.slice(0, -1), { height: last.height + height, html: last.html + html }]
    : [...columns, { height, html }];
};

const style = `body{margin:0;display:flex;gap:${gapPx}px;font:13px sans-serif}b{display:block;height:${captionPx}px;background:#fd5}`;

/**
 * Contact sheets for one kind of screenshot (one screen size and language). Each sheet is written as soon as
 * it is full.
 */
export class ContactSheets {
  readonly #page: Page;
  readonly #name: string;
  readonly #maxColumns: number;
  #columns: readonly Column[] = [];
  #written = 0;

  private constructor(page: Page, name: string, max: number) {
    this.#page = page;
    this.#name = name;
    this.#maxColumns = max;
  }

  /** Starts a series of sheets with `columns` screenshots side by side. */
  static async open(browser: Browser, name: string, columns: number): Promise<ContactSheets> {
    await mkdir(folder, { recursive: true });
    for (const file of await readdir(folder)) if (file.startsWith(`${name}-`)) await rm(join(folder, file));
    return new ContactSheets(await (await browser.newContext({ viewport: sheet })).newPage(), name, columns);
  }

  async add(name: string, png: Buffer): Promise<void> {
    this.#columns = stripsOf({ name, png }, sheet.width / this.#maxColumns - gapPx).reduce(
      withStrip,
      this.#columns,
    );
    while (this.#columns.length > this.#maxColumns) await this.#write();
  }

  /** Writes the last, partly filled sheet. */
  async close(): Promise<void> {
    while (this.#columns.length > 0) await this.#write();
    await this.#page.context().close();
  }

  async #write(): Promise<void> {
    const full = this.#columns.slice(0, this.#maxColumns).map(({ html }) => `<div>${html}</div>`);
    this.#columns = this.#columns.slice(this.#maxColumns);
    this.#written += 1;
    await this.#page.setContent(`<style>${style}</style>${full.join("")}`);
    await this.#page.screenshot({ path: join(folder, `${this.#name}-${this.#written}.png`) });
  }
}
