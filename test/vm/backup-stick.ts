// Lets a box in a virtual machine back up to a USB stick that is plugged in while it runs.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { NightlyBackupView } from "#features/backup/routes/nightly-backup.ts";
import { makeStick } from "./machine.ts";
import { password, pollSlowly, type Site } from "./site.ts";

const label = "COPIES";

export async function backUpToStick({ box, machine, folder, say }: Site): Promise<void> {
  const read = () => box.sendRequest<NightlyBackupView>("GET /api/v1/nightly-backup");
  const findStick = async () => (await read()).disks.find(({ name }) => name.startsWith(`${label}-`));
  await makeStick({ folder, label, name: "notes.txt", text: "mine" });
  await machine.plugStick(label);
  const stick = await pollSlowly("the stick to be offered", findStick);
  await box.sendRequest("POST /api/v1/session/proof", { secret: password });
  await box.sendRequest("PUT /api/v1/nightly-backup", { folder: stick.folder });
  const { last, failure } = await pollSlowly("the first backup", async () => {
    const backup = await read();
    return backup.last || backup.failure ? backup : undefined;
  });
  assert.equal(failure, undefined);
  await machine.pull(label);
  await pollSlowly("the stick to be gone", async () => ((await findStick()) ? undefined : true));
  await box.sendRequest("DELETE /api/v1/nightly-backup");

  const onStick = (name: string): Buffer =>
    execFileSync("mtype", ["-i", join(folder, `${label}.img`), `::${name}`], { maxBuffer: 2 ** 24 });
  assert.equal(onStick(last?.name ?? "").length, last?.bytes);
  assert.equal(onStick("notes.txt").toString(), "mine");
  say("a stick that is plugged in is offered, gets a backup, and keeps its own file");
}
