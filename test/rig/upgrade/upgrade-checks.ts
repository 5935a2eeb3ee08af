// Checks what every box shows during a rolling upgrade: which boxes are not upgraded yet, the new features
// once all are, and that a downgrade is then impossible. Each check returns the problems that it found.
import { type Site, until } from "../site.ts";
import { printerName } from "../workload.ts";
import type { NextVersion } from "./next-version.ts";

const [path, place] = [`places/${printerName}`, "by the stairs"];

const sendNewCommand = (site: Site, i: number) => site.sendRequest(i, "PUT", path, { body: { place } });

/**
 * Checks that, while versions are mixed, new features are refused and the boxes that still need the upgrade
 * are listed.
 */
export async function checkMixedVersions(
  site: Site,
  upgraded: number,
  { version }: NextVersion,
): Promise<string[]> {
  const wrong: string[] = [];
  const { outcome, code } = await sendNewCommand(site, upgraded);
  if (code !== "upgrade-under-way")
    wrong.push(`a new command should be refused while old boxes are there; it was ${outcome} (${code})`);
  for (const [i, { name }] of site.stations.entries()) {
    let message = "";
    // Poll, because a box that has just started reports its version a moment later.
    const waits = async (): Promise<boolean> => {
      const view = await site.view(i);
      const late = view?.boxes.filter((box) => box.late).map((box) => box.name) ?? [];
      const old = view?.boxes.filter((box) => box.version !== version).map((box) => box.name) ?? [];
      message = `${name} should say that the upgrade waits for ${old.join(", ")}; it says ${late.join(", ")}: ${view?.upgrade}`;
      return late.length > 0 && late.join() === old.join() && view?.upgrade !== undefined;
    };
    await until(waits, "the upgrade waits").catch(() => wrong.push(message));
  }
  return wrong;
}

/**
 * Checks that the command added by the next version succeeds, and that every box shows the field that it
 * sets.
 */
export async function checkNewFeatures(site: Site): Promise<string[]> {
  const { outcome, code } = await sendNewCommand(site, 1);
  if (outcome !== "done") return [`a new command should be done once all can; it was ${outcome} (${code})`];
  const read = site.stations.map((_, i) =>
    until(
      async () => (await site.sendRequest(i, "GET", path)).body?.["place"] === place,
      "the new field is there",
    ),
  );
  await Promise.all(read);
  return [];
}

/** Checks that the old version does not touch data that the new one wrote. */
export async function checkNoDowngrade(site: Site, { program }: NextVersion): Promise<string[]> {
  await site.stop(0);
  const message = await site.restart(0).then(() => "it starts", String);
  if (site.at(0).box === undefined) await site.restart(0, program);
  return /written by a newer version/.test(message)
    ? []
    : [`the former version should refuse the ledger with a sentence; ${message}`];
}
