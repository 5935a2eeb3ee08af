// Checks what people see of an upgrade, at every box: the boxes it waits for, new features once all have it, and no way back then. Each
// check answers its problems.
import { type Site, until } from "../site.ts";
import { printerName } from "../workload.ts";
import type { NextVersion } from "./newer.ts";

const place = (site: Site, i: number, where: string) =>
  site.sendRequest(i, "PUT", `places/${printerName}`, { body: { place: where } });

/** Checks that new features are refused, and that the awaited boxes are shown. */
export async function mixture(site: Site, upgraded: number, { version }: NextVersion): Promise<string[]> {
  const wrong: string[] = [];
  const { fate, code } = await place(site, upgraded, "too early");
  if (code !== "upgrade-under-way")
    wrong.push(`a new command should be refused while old boxes are there; it was ${fate} (${code})`);
  for (const [i, { name }] of site.stations.entries()) {
    let said = "";
    // A box that has just started says its version a moment later.
    const waits = async (): Promise<boolean> => {
      const view = await site.view(i);
      const late = view?.boxes.filter((box) => box.late).map((box) => box.name) ?? [];
      const old = view?.boxes.filter((box) => box.version !== version).map((box) => box.name) ?? [];
      said = `${name} should say that the upgrade waits for ${old.join(", ")}; it says ${late.join(", ")}: ${view?.upgrade}`;
      return late.length > 0 && late.join() === old.join() && view?.upgrade !== undefined;
    };
    await until(waits, "the upgrade waits").catch(() => wrong.push(said));
  }
  return wrong;
}

/** The new command is done, and its field is read at every box. */
export async function begun(site: Site): Promise<string[]> {
  const { fate, code } = await place(site, 1, "by the stairs");
  if (fate !== "done") return [`a new command should be done once all can; it was ${fate} (${code})`];
  const read = site.stations.map((_, i) =>
    until(
      async () => (await site.sendRequest(i, "GET", `places/${printerName}`)).body?.["place"] === "by the stairs",
      "the new field is there",
    ),
  );
  await Promise.all(read);
  return [];
}

/** The old version does not touch what the new one wrote. */
export async function noWayBack(site: Site, { program }: NextVersion): Promise<string[]> {
  await site.stop(0);
  const said = await site.restart(0).then(() => "it starts", String);
  if (site.at(0).box === undefined) await site.restart(0, program);
  return /written by a newer version/.test(said)
    ? []
    : [`the former version should refuse the ledger with a sentence; ${said}`];
}
