// Tests printing from Nextcloud: granting the box access on Nextcloud's own page, browsing folders, fetching
// a document, and revoking the access either on the box or in Nextcloud.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { Clouds } from "#features/jobs/clouds/clouds.ts";
import { maxCloudFiles } from "#features/jobs/clouds/nextcloud.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import {
  type Endpoint,
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";
import { type Nextcloud, startNextcloud } from "#test/fakes/nextcloud.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("apache2");
const cloudPath = "/api/v1/me/clouds/nextcloud";

function withCloud({ box }: ServedBox, address: string, guard = new Guard()): void {
  const { accounting, secrets } = box.deps;
  Object.assign(box.deps, {
    clouds: new Clouds({
      accounting,
      secrets,
      http: testHttpClient({}, guard),
      log: { warn: () => undefined },
      addressOf: () => address,
    }),
  });
}

/** Grants the box access to Amélie's files, as she would in her browser. */
async function permit(person: Endpoint, cloud: Nextcloud): Promise<void> {
  const { json: begun } = await requestApi(person, "POST", `${cloudPath}/sign-in`, { body: {} });
  const asks = () =>
    requestApi(person, "POST", `${cloudPath}/permission`, { body: { ticket: begun.ticket } });
  assert.deepEqual((await asks()).json, { given: false });
  assert.ok(begun.page.startsWith(cloud.address));
  cloud.allow(begun.page);
  assert.deepEqual((await asks()).json, { given: true });
}

test("a Nextcloud file becomes a held job, and revoking access on either side works at once", {
  skip,
}, async () => {
  await using cloud = await startNextcloud();
  await using it = await startFurnishedApi();
  withCloud(it, `${cloud.address}/`);
  await mkdir(join(cloud.files, "Cours & TD", "été"), { recursive: true });
  await writeFile(join(cloud.files, "Cours & TD", "100 % prêt #2.pdf"), "%PDF-1.7 essay");
  const ann = await signInBrowser(it, "ann");
  const folder = (...path: string[]) => requestApi(ann, "POST", `${cloudPath}/folder`, { body: { path } });
  assert.equal((await folder()).json.code, "cloud-access-ended", "nothing is read before she says yes");
  await permit(ann, cloud);
  assert.equal(
    (await requestApi(ann, "GET", "/api/v1/me/clouds")).json.clouds[0].login,
    "amelie@school.example",
  );
  assert.doesNotMatch(
    JSON.stringify([...it.box.world.records]),
    new RegExp([...cloud.passwords].join("|")),
    "its password is stored sealed",
  );

  assert.deepEqual((await folder()).json.files, [{ name: "Cours & TD", folder: true }]);
  const file = { name: "100 % prêt #2.pdf", folder: false, bytes: 14 };
  assert.deepEqual((await folder("Cours & TD")).json.files, [{ name: "été", folder: true }, file]);
  const { json: job } = await requestApi(ann, "POST", `${cloudPath}/documents`, {
    body: { path: ["Cours & TD", file.name] },
  });
  assert.deepEqual([job.title, job.held], ["100 % prêt #2", true]);
  assert.equal(
    (await requestApi(ann, "POST", `${cloudPath}/documents`, { body: { path: ["gone.pdf"] } })).json.code,
    "cloud-file-missing",
  );
  for (const path of [[".."], ["a/b"], [""]]) assert.equal((await folder(...path)).status, 400, `${path}`);

  const [given = ""] = cloud.passwords;
  cloud.passwords.clear();
  assert.equal((await folder()).json.code, "cloud-access-ended", "taken back at the cloud");
  cloud.passwords.add(given);
  assert.equal((await requestApi(ann, "DELETE", `${cloudPath}/permission`)).status, 200);
  assert.deepEqual([...cloud.passwords], [], "taken back here, it is worth nothing there either");
  assert.equal((await requestApi(ann, "GET", "/api/v1/me/clouds")).json.clouds[0].login, undefined);
});

test("a Nextcloud folder of 50,000 files is refused without being read in full", { skip }, async () => {
  await using cloud = await startNextcloud();
  await using it = await startFurnishedApi();
  withCloud(it, cloud.address);
  execFileSync("sh", ["-c", "seq -f scan-%06.0f.pdf 50000 | xargs touch"], { cwd: cloud.files });
  const ann = await signInBrowser(it, "ann");
  await permit(ann, cloud);
  const { json } = await requestApi(ann, "POST", `${cloudPath}/folder`, { body: { path: [] } });
  assert.equal(json.code, "cloud-folder-too-large");
  assert.match(json.detail, new RegExp(maxCloudFiles.toLocaleString("en")));
  assert.ok(cloud.sent.bytes < 20_000_000, `${cloud.sent.bytes} bytes of some 30 million`);
});

test("the box refuses a Nextcloud URL that points at itself, and reports an unreachable server", {
  skip,
}, async () => {
  const cloud = await startNextcloud();
  await using it = await startFurnishedApi();
  const guard = new Guard();
  guard.addOwnPorts([Number(new URL(cloud.address).port)]);
  withCloud(it, cloud.address, guard);
  const ann = await signInBrowser(it, "ann");
  const begin = async () => (await requestApi(ann, "POST", `${cloudPath}/sign-in`, { body: {} })).json.code;
  assert.equal(await begin(), "cloud-address");
  withCloud(it, cloud.address);
  assert.equal(await begin(), undefined);
  await cloud[Symbol.asyncDispose]();
  assert.equal(await begin(), "cloud-silent");
});
