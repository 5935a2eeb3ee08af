// Writes the list of USB keyboard-like readers and keypads that were chosen in the console. A system service
// (image/debian/keyboards) reads it to give the box exclusive access to them.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Plan } from "#devices/index.ts";
import { replaceFile } from "#runtime/files.ts";

/** Name of the file in the data directory. */
const fileName = "keyboards";

export const toHexId = (id = 0): string => id.toString(16).padStart(4, "0");

/**
 * Lists the USB ids of the keyboard-like card readers and keypads, one per line. Ids that are built into a
 * driver are left out, because the appliance image already has a rule that gives the box access to those
 * devices.
 */
export const formatPickedKeyboards = ({ devices }: Plan): string =>
  [
    ...new Set(
      devices.flatMap(({ driver, settings: { vendorId, productId } }) =>
        driver.over !== "hid" ||
        vendorId === undefined ||
        productId === undefined ||
        driver.fits.some((fit) => fit.vendorId === vendorId && fit.productId === productId)
          ? []
          : [`${toHexId(vendorId)}:${toHexId(productId)}\n`],
      ),
    ),
  ]
    .sort()
    .join("");

/**
 * Writes the file that lists the keyboard-like USB readers and keypads chosen for terminals, if its text has
 * changed.
 */
export async function writePickedKeyboards(data: string, plan: Plan): Promise<void> {
  const file = join(data, fileName);
  const before = await readFile(file, "utf8").catch(() => "");
  const text = formatPickedKeyboards(plan);
  if (text !== before) await replaceFile(file, text);
}
