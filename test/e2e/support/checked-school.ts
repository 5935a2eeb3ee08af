// Starts the school whose pages the checks of every page and every form go through. With `QUOIN_CHECKOUT=FOLDER`,
// it is the school of that checkout, whose pages must be built. That shows what a check finds in an earlier release.
import { existsSync, realpathSync } from "node:fs";
import { resolve } from "node:path";
import { openSchool, type School } from "#test/manual/school.ts";
import type { CleanupContext } from "./browser/browser.ts";

export async function openCheckedSchool(t: CleanupContext): Promise<School> {
  const checkout = process.env["QUOIN_CHECKOUT"];
  if (checkout === undefined) return openSchool(t);
  // Releases up to 0.6 bring the Node that their boxes need.
  const ownNode = resolve(checkout, "node_modules/.bin/node");
  if (existsSync(ownNode)) process.execPath = realpathSync(ownNode);
  const other: { openSchool: typeof openSchool } = await import(resolve(checkout, "test/manual/school.ts"));
  return other.openSchool(t);
}
