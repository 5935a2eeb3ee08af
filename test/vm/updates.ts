// Tests software updates of a box in a virtual machine: a working update stays installed, a broken one is
// rolled back, and one signed with an untrusted key is refused.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { createHash, createPrivateKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { defined } from "#domain/defined.ts";
import about from "#package.json" with { type: "json" };
import { openBundle, parseUnverifiedHeader, type Release, signUpdateHeader } from "#update-format/bundle.ts";
import { guest } from "./guest.ts";
import { pollSlowly, type Site, vmTimeoutMs } from "./site.ts";

const work = join(import.meta.dirname, "../../.image");
const tree = join(work, `system${guest.architecture.fileSuffix}`);

interface UpdateAnswer {
  readonly last?: {
    readonly state: string;
    readonly sentence: string;
    readonly release?: { readonly built: number };
  };
}

/** Builds an update file from a system image: a signed header for `release`, followed by the image. */
function signSystem(
  system: Buffer,
  release: Release,
  key: KeyObject,
  architecture = guest.architecture.node,
): Buffer {
  const sha256 = createHash("sha256").update(system).digest("hex");
  return Buffer.concat([
    signUpdateHeader({ ...release, architecture, bytes: system.length, sha256 }, key),
    system,
  ]);
}

/** Reads the system and the key with which the image was built. */
async function readBuild(image: string) {
  const key = createPrivateKey(await readFile(join(work, "update-key.pem")));
  const bundle = await readFile(image.replace(/\.img$/, ".update"));
  const { built = 0, edition } = parseUnverifiedHeader(bundle) ?? {};
  /** Builds a release that is `seconds` newer than the image, or older if negative. */
  const later = (seconds: number): Release => ({
    version: about.version,
    built: built + seconds,
    ...defined({ edition }),
  });
  const opened = openBundle(bundle, []);
  assert.equal(opened, "unsigned");
  const system = await readFile(`${tree}.squashfs`);
  return { key, system, built, later };
}

/** Packs the image's system again as another release, without the paths below /usr that `lacking` names. */
async function repackSystem(
  { folder }: Site,
  release: Release,
  lacking: readonly string[] = [],
): Promise<Buffer> {
  const file = join(folder, "repacked.squashfs");
  const releaseFile = "usr/lib/quoin-system/release.json";
  const packing = ["-comp", "gzip", "-Xcompression-level", "1", "-no-xattrs", "-noappend", "-no-progress"];
  const added = ["-p", `${releaseFile} f 644 0 0 echo '${JSON.stringify(release)}'`];
  const excluded = ["-e", releaseFile, ...lacking.map((each) => `usr/${each}`)];
  await promisify(execFile)("nice", ["mksquashfs", tree, file, ...packing, ...added, ...excluded]);
  return readFile(file).finally(() => rm(file));
}

/** Makes the box a cluster of one, and updates it with the upload for all boxes. */
export async function updateCluster(site: Site): Promise<void> {
  const { image, box, say } = site;
  const { key, built, later } = await readBuild(image);
  const system = await repackSystem(site, later(3));
  const waitForRollout = (wanted: string) =>
    pollSlowly(`the rollout to be ${wanted}`, async () => {
      const rollout = await box
        .sendRequest<{ state: string; sentence: string }>("GET /api/v1/update/all")
        .catch(() => undefined);
      assert.notEqual(rollout?.state, "stopped", rollout?.sentence);
      return rollout?.state === wanted ? rollout.sentence : undefined;
    });
  await box.sendRequest("PATCH /api/v1/settings", { values: { "updates.trialMinutes": "8" } });
  await box.sendRequest("POST /api/v1/cluster", {});
  await waitForRollout("none");
  await box.sendRequest("POST /api/v1/update/all", signSystem(system, later(3), key));
  await waitForUpdateResult(site, built + 3, "installed");
  say(`a cluster takes the update for all its boxes: ${await waitForRollout("done")}`);
}

/** The bound for an update without LibreOffice or a browser. */
const maxUpdateBytes = 250e6;

export async function checkUpdateSize({ image, say }: Site): Promise<void> {
  const update = await readFile(image.replace(/\.img$/, ".update"));
  const sentence = `the update has ${Math.ceil(update.length / 1e6)} MB`;
  if (parseUnverifiedHeader(update)?.edition === undefined)
    assert.ok(update.length <= maxUpdateBytes, sentence);
  say(sentence);
}

export async function tryUpdates(site: Site): Promise<void> {
  const { image, box, say } = site;
  const { key, system, built, later } = await readBuild(image);
  await assert.rejects(
    box.sendRequest(
      "POST /api/v1/update",
      signSystem(system.subarray(0, 5000), later(1), generateKeyPairSync("ed25519").privateKey),
    ),
    /signature/,
  );
  await assert.rejects(
    box.sendRequest("POST /api/v1/update", signSystem(system.subarray(0, 5000), later(-1), key)),
    /older/,
  );
  const otherArchitecture = guest.architecture.node === "x64" ? "arm64" : "x64";
  await assert.rejects(
    box.sendRequest(
      "POST /api/v1/update",
      signSystem(system.subarray(0, 5000), later(1), key, otherArchitecture),
    ),
    /another type of computer/,
  );
  say("an unsigned update, an older one and one for another processor are refused");

  const trialMinutes = (minutes: string) =>
    box.sendRequest("PATCH /api/v1/settings", { values: { "updates.trialMinutes": minutes } });
  // A new update is rolled back unless it proves within a time limit that it works. Extend that limit,
  // because an emulated box takes a minute to start, or five on a busy host.
  await trialMinutes("8");
  await box.sendRequest("POST /api/v1/update", signSystem(system, later(1), key));
  await waitForUpdateResult(site, built + 1, "installed");
  say("an update runs in the other slot, and stays");

  await trialMinutes("1");
  // Build a system image that boots, but on which Quoin does not start because its program is missing. The
  // other paths listed here are left out of the image only for speed.
  const lacking = [
    "lib/quoin/daemon/main.js",
    "lib/quoin/node_modules",
    "lib/quoin/webui",
    "lib/quoin/bin/etcd",
    "share/fonts",
    "share/poppler",
    "share/tesseract-ocr",
    ...["samba", "gconv", "libgs.so.10.05", "libicudata.so.76.1"].map(
      (each) => `lib/${guest.architecture.gnu}/${each}`,
    ),
  ];
  const broken = await repackSystem(site, later(2), lacking);
  await box.sendRequest("POST /api/v1/update", signSystem(broken, later(2), key));
  say(`a broken one gives way: ${await waitForUpdateResult(site, built + 2, "went-back")}`);
}

/** Waits, across the machine's reboots, until the update has ended in `state`. */
function waitForUpdateResult({ box }: Site, built: number, state: string): Promise<string> {
  const look = async (): Promise<string | undefined> => {
    const { last } = await box
      .sendRequest<UpdateAnswer>("GET /api/v1/update")
      .catch((): UpdateAnswer => ({}));
    if (last?.release?.built !== built * 1000 || last.state === "writing" || last.state === "trying")
      return undefined;
    assert.equal(last.state, state, last.sentence);
    return last.sentence;
  };
  return pollSlowly(`the update to be ${state}`, look, 2 * vmTimeoutMs);
}
