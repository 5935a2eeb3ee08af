// Reads a web page as Chromium prints it.
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { takesPictures } from "./browser/shared-browser.ts";

const run = promisify(execFile);

/** Returns the text of the printed page, and saves an image of it under `name` with the other screenshots. */
export async function readPrintedText(page: Page, name: string): Promise<string> {
  const file = join(screenshotFolder, name);
  await writeFile(`${file}.pdf`, await page.pdf({ preferCSSPageSize: true }));
  if (takesPictures) await run("pdftoppm", ["-png", "-r", "60", `${file}.pdf`, file]);
  return (await run("pdftotext", ["-layout", `${file}.pdf`, "-"])).stdout;
}
