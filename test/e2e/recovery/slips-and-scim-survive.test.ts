// Tests slips and people pushed by SCIM across kill -9, an erasure and a restore.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { ask } from "#test/daemon/http/safeguards-fixture.ts";
import { needs } from "#test/setup/tools.ts";
import { newDirectory, removeDirectory } from "../support/box-process.ts";
import { until } from "../support/boxes.ts";
import { restartBoxProcess, startHallInOwnProcess } from "../support/hall.ts";
import { pushUser } from "../support/scim-push.ts";
import { readQrCode, readText } from "../support/slip-reader.ts";

test("initial passwords from printed handouts still sign users in after a crash, and a restore revives no replaced one", {
  skip: needs("pdftoppm", "zbarimg"),
}, async (t) => {
  let { box } = await startHallInOwnProcess(t);
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  const list = join(folder, "list.csv");
  const pdf = join(folder, "slips.pdf");
  const backup = join(folder, "monday.backup");
  await writeFile(list, "Nom;Prénom;Classe\nMARTIN;Léa;6A\nMARTIN;Léa;6A\nROUX;Paul;6B");
  await box.quoin("school-year", list, "--group", "pupils", "--leave", "2099-09-30", "--slips", pdf);
  const text = readText(pdf);
  assert.deepEqual(text.match(/Same name: . of 2/g)?.sort(), ["Same name: 1 of 2", "Same name: 2 of 2"]);
  const passwords = new Map(
    [...text.matchAll(/Login\s+(\S+)\s+First password\s+(\S+)/g)].map(([, login, password]) => [
      login,
      password,
    ]),
  );
  assert.equal(passwords.size, 3);
  const link = new URL(readQrCode(pdf)).hash.slice(1);
  const enter = async (login: string) =>
    (await ask({ url: box.ready.http }, "POST /session", { login, password: passwords.get(login) })).status;
  const follow = async () => (await ask({ url: box.ready.http }, "POST /session/link", { link })).status;
  const { token } = await box.quoin("sources", "scim", "cloud");
  const push = async (name: string) => (await pushUser(box, token, name)).status;
  assert.equal(await follow(), 200);
  assert.equal(await push("nora"), 201);

  await box.kill();
  box = await restartBoxProcess(t, box.data);
  assert.deepEqual([await follow(), await enter("paul.roux"), await push("nora")], [401, 200, 409]);
  await box
    .quoin("sources", "run", "cloud")
    .catch((error: Error) => assert.match(error.message, /run-under-way/));
  await until(() => box.quoin("user", "show", "nora"), "the pushed user to become a person");

  await box.client.call("DELETE /api/v1/users/{login}/data", { params: { login: "paul.roux" } });
  assert.equal(await enter("paul.roux"), 401);
  await box.quoin("user", "add", "paul.roux");
  assert.equal(
    await enter("paul.roux"),
    401,
    "the slip of an erased person does not open the next one's account",
  );

  await box.quoin("backup", backup);
  await box.quoin("slips", "lea.martin", "--again", "--pdf", join(folder, "again.pdf"));
  assert.deepEqual([await enter("lea.martin"), await push("omar")], [401, 201]);
  await box.stop();
  const restored = await runQuoin(["restore", backup, "--data", box.data, "--json"]);
  assert.equal(restored.code, 0, restored.stdout + restored.stderr);
  box = await restartBoxProcess(t, box.data);
  assert.deepEqual([await enter("lea.martin"), await enter("paul.roux"), await follow()], [401, 401, 401]);
  assert.deepEqual([await push("nora"), await push("omar")], [409, 201]);
});
