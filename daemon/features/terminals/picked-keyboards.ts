// Writes down which keyboard-like readers and pads the console picked, for the service that gives them to this box alone (image/debian/keyboards).
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Plan } from "../../../devices/index.ts";
import { replaceFile } from "../../runtime/files.ts";

/** Name of the file in the data directory. */
const fileName = "keyboards";

const four = (id: number): string => id.toString(16).padStart(4, "0");

/** USB ids, one a line. Those that a driver knows have a rule of their own from the start. */
export const pickedKeyboards = ({ devices }: Plan): string =>
  [
    ...new Set(
      devices.flatMap(({ driver, settings: { vendorId, productId } }) =>
        driver.over !== "hid" ||
        vendorId === undefined ||
        productId === undefined ||
        driver.fits.some((fit) => fit.vendorId === vendorId && fit.productId === productId)
          ? []
          : [`${four(vendorId)}:${four(productId)}\n`],
      ),
    ),
  ]
    .sort()
    .join("");

/** Writes the file of picked keyboards, only if its text has changed. */
export async function writePickedKeyboards(data: string, plan: Plan): Promise<void> {
  const file = join(data, fileName);
  const before = await readFile(file, "utf8").catch(() => "");
  const now = pickedKeyboards(plan);
  if (now !== before) await replaceFile(file, now);
}
