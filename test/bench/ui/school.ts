// Starts a box with a hundred thousand users, an administrator, a printer and a terminal.
import { join } from "node:path";
import { openEmbeddedStore } from "../../../cluster/index.ts";
import {
  type BoxProcess,
  furnish,
  hallConfig,
  newDirectory,
  startBoxProcess,
} from "../../e2e/box-process.ts";
import { administrator } from "../../e2e/console.ts";
import { enrol, mostPupils } from "../pupils.ts";

export const people = mostPupils;
const settings = `${hallConfig}log:\n  level: warn\n`;

export async function school(printer: string): Promise<BoxProcess> {
  const data = await newDirectory();
  const box = await startBoxProcess({ data, config: settings });
  await furnish(box, printer);
  await administrator(box);
  await box.stop();
  const store = await openEmbeddedStore({ directory: join(data, "store") });
  try {
    await enrol(store, 0, people);
  } finally {
    await store.close();
  }
  return startBoxProcess({ data, config: settings });
}
