// Turns on sign-in on the panel of a box's copier "library".
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { PanelView } from "#features/copiers/routes.ts";
import { FakePanel } from "#test/fakes/copiers/copier-panel.ts";
import { hallConfig, type TestBox } from "./box-process.ts";

export const panelConfig = `${hallConfig}listen: { ldaps: "127.0.0.1:0", ldap: "127.0.0.1:0" }\n`;

export async function addCopier(box: TestBox, address = "simulated:library"): Promise<void> {
  const options = `--address ${address} --printer hall --terminal hall --interface counters --profile kyocera`;
  await box.quoin("copier", "set", "library", ...options.split(" "));
}

/** `knownSecret` is for a panel that is on already. */
export async function connectPanel(box: TestBox, knownSecret = "") {
  const view = (await box.quoin("copier", "panel", knownSecret ? "show" : "set", "library")) as PanelView;
  const { secret = knownSecret, ldapsPort = 0, startTlsPort = 0 } = view;
  const ca = await (await fetch(new URL("/trust/quoin.pem", box.ready.http))).text();
  const authorityFile = join(box.data, "authority-for-copier.pem");
  await writeFile(authorityFile, ca);
  const panel = new FakePanel({
    url: `ldaps://127.0.0.1:${ldapsPort}`,
    authorityFile,
    copier: "library",
    secret,
  });
  return {
    panel,
    plain: panel.with({ url: `ldap://127.0.0.1:${startTlsPort}` }),
    secret,
    ldapsPort,
    startTlsPort,
    ca,
  };
}
