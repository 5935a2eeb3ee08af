// Keeps among a box's settings what its replacement needs: a certificate that the box has for itself alone, encrypted,
// and which certificates its CUPS computers have seen.

import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { StartupCore } from "#core.ts";
import type { BoxId } from "#domain/ids.ts";
import { certificateSetting } from "#settings/setting-secrets.ts";
import type { Command } from "#state/commands.ts";
import type { Certificates } from "./certificate-selection.ts";
import { type CupsComputers, type CupsPin, cupsPins } from "./cups-computers.ts";
import type { SharingCore } from "./site-certificate.ts";

type KeepingCore = Omit<SharingCore, "role">;

const pinsSetting = "certificate.seen";

/** Installs a certificate that was handed over, unless the box has one, and stores the box's if it changed. */
export async function keepCertificate(
  core: KeepingCore,
  certificates: Pick<Certificates, "exportExternal" | "importExternal">,
): Promise<void> {
  const { box, sharedSettings, secrets } = core;
  const kept = sharedSettings.state.find(box, certificateSetting);
  const isHandedOver = kept?.isSealed === true && kept.via !== box;
  if (isHandedOver && certificates.exportExternal() === undefined) {
    const handed = secrets.decrypt((await sharedSettings.fetchEncrypted(kept)) ?? "");
    if (handed === undefined) return;
    await certificates.importExternal(handed);
  }
  const own = certificates.exportExternal();
  const stored = own === undefined ? undefined : { value: hash("sha256", own), sealed: secrets.encrypt(own) };
  if (!isHandedOver && stored?.value === kept?.value) return;
  await store(core, { setting: certificateSetting, ...stored });
}

export const readKeptPins = (
  { state }: Pick<StartupCore["sharedSettings"], "state">,
  box: BoxId,
): CupsPin[] => cupsPins.parse(state.find(box, pinsSetting)?.value ?? []);

/** Learns what computers saw at the replaced box and at the others, and stores what they saw here. */
export async function keepCupsPins(core: KeepingCore, computers: CupsComputers): Promise<void> {
  const { box, sharedSettings } = core;
  const { state } = sharedSettings;
  // Boxes that outlasted each other's own certificates would never stop issuing new ones.
  computers.elsewhere = state.members
    .flatMap(({ id }) => (id === box ? [] : readKeptPins(sharedSettings, id)))
    .filter(({ isExternal }) => isExternal);
  const kept = readKeptPins(sharedSettings, box);
  const isHandedOver = kept.length > 0 && state.find(box, pinsSetting)?.via !== box;
  if (isHandedOver) for (const pin of kept) computers.add(pin);
  const value = computers.summarize();
  if (isHandedOver || !isDeepStrictEqual(value, kept)) await store(core, { setting: pinsSetting, value });
}

async function store(
  { box, accounting }: KeepingCore,
  ...ofBox: Command<"change-settings">["ofBox"]
): Promise<void> {
  await accounting.execute({
    name: "change-settings",
    by: { kind: "box", name: box },
    box,
    isOwn: true,
    ofSite: [],
    ofBox,
    checkedAt: 0,
    dependsOn: [],
  });
}
