// Starts a box with a hundred thousand users, an administrator, a printer and a terminal.
import { join } from "node:path";
import { openEmbeddedStore } from "../../../cluster/index.ts";
import {
  type BoxProcess,
  furnishBox,
  hallConfig,
  newDirectory,
  startBoxProcess,
} from "../../e2e/box-process.ts";
import { addAdministrator } from "../../e2e/console.ts";
import { enrolPupils, maxPupils } from "../pupils.ts";

export const benchUserCount = maxPupils;
const settings = `${hallConfig}log:\n  level: warn\n`;

export async function startLargeSchool(printer: string): Promise<BoxProcess> {
  const data = await newDirectory();
  const box = await startBoxProcess({ data, config: settings });
  await furnishBox(box, printer);
  await addAdministrator(box);
  await box.stop();
  const store = await openEmbeddedStore({ directory: join(data, "store") });
  try {
    await enrolPupils(store, 0, benchUserCount);
  } finally {
    await store.close();
  }
  return startBoxProcess({ data, config: settings });
}
