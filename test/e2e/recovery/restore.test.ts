// Tests restoring through a running box's API: the resulting data, refused backups, and a backup that cannot
// start.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { RestoreView } from "#features/backup/routes/restore.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  furnishBox,
  hallConfig,
  newDirectory,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
} from "../support/box-process.ts";
import { addAdministrator, params, password } from "../support/browser/console.ts";
import { fetchUser, restartBoxProcess, startHall, startHallInOwnProcess } from "../support/hall.ts";

interface Answer {
  readonly status: number;
  readonly body: { readonly code?: string; readonly detail?: string } & RestoreView;
}

interface Backup {
  readonly bytes: Buffer;
  readonly key: string;
}

async function uploadBackup(
  box: TestBox,
  { bytes, key }: { readonly bytes: Uint8Array | string; readonly key?: string },
): Promise<Answer> {
  const token = (await readFile(join(box.data, "secrets", "api-token"), "utf8")).trim();
  const answer = await fetch(new URL("/api/v1/restore", box.ready.http), {
    method: "POST",
    headers: {
      authorization: `Bearer ${token}`,
      "accept-language": "en",
      ...defined({ "quoin-passphrase": key }),
    },
    body: bytes,
  });
  return { status: answer.status, body: (await answer.json()) as Answer["body"] };
}

async function backup(t: TestContext, box: TestBox): Promise<Backup> {
  const directory = await newDirectory();
  t.after(() => removeDirectory(directory));
  const file = join(directory, "monday.backup");
  await box.quoin("backup", file);
  return { bytes: await readFile(file), key: (await readFile(`${file}.key`, "utf8")).trim() };
}

const startedAt = async (box: TestBox): Promise<number> =>
  (await box.client.call("GET /api/v1/status", {})).startedAt;

/** Starts the restore over the socket, which needs no password, and resolves once the box has restarted. */
async function restore(box: TestBox, { id, confirm }: RestoreView): Promise<void> {
  const response = await box.client.call("POST /api/v1/restore/start", { body: { id, name: confirm } });
  await until("the box to start again", async () => {
    const now = await startedAt(box).catch(() => undefined);
    return (now !== undefined && now !== response.startedAt) || undefined;
  });
}

test("restoring on a running box brings back credit, users and certificate, and is audited", {
  skip: needs("pdftoppm"),
}, async (t) => {
  const { box } = await startHallInOwnProcess(t, { box: { args: ["--https", "127.0.0.1:0"] } });
  await addAdministrator(box);
  const authority = await readFile(join(box.data, "secrets/tls/authority.pem"), "utf8");
  await box.client.call("PATCH /api/v1/settings", { body: { values: { "mail.password": "sealed" } } });
  const logo = execFileSync("pdftoppm", ["-png", "-r", "20", "-singlefile", "-"], {
    input: buildCalibrationPdf("Logo"),
  });
  await box.client.call("PUT /api/v1/establishment", {
    body: { name: "Lycée Curie", logo: logo.toString("base64") },
  });
  const readLogo = async () => (await fetch(new URL("/api/v1/establishment/logo", box.ready.http))).bytes();
  const storedLogo = await readLogo();
  const file = await backup(t, box);
  // As on a new machine, the key of the encrypted settings is not the one in the backup.
  await writeFile(join(box.data, "secrets/files.key"), Buffer.alloc(32));
  const before = { person: await fetchUser(box), rows: await box.rows() };
  await box.quoin("topup", "amelie", "1.00", "--reason", "after the backup");
  await box.client.call("POST /api/v1/users", { body: { login: "late", name: "Came Later" } });
  await box.quoin("establishment", "Renamed", "--remove-logo");
  await writeFile(join(box.data, "first-run.json"), '{"step":"printer"}');

  const { status, body } = await uploadBackup(box, file);
  assert.equal(status, 200, JSON.stringify(body));
  assert.deepEqual(
    [body.box.same, body.users, body.credit, body.lost.paidIn, body.lost.goesOn, body.confirm, body.currency],
    [true, 2, 50_000, 10_000, true, "quoin", "EUR"],
  );
  assert.equal(body.lost.rows, 3, "the payment, the new person and the new name");
  assert.ok((body.madeAt ?? 0) > 1_700_000_000_000);
  assert.equal((await fetchUser(box)).balance, 60_000, "nothing was touched");
  const wrong = await box.client
    .call("POST /api/v1/restore/start", { body: { id: body.id, name: "another" } })
    .catch((error: { problem?: { detail: string } }) => String(error.problem?.detail ?? error));
  assert.match(String(wrong), /type quoin/);

  await restore(box, body);
  assert.deepEqual(await fetchUser(box), before.person);
  assert.deepEqual(await readLogo(), storedLogo);
  const pdf = join(box.data, "costs.pdf");
  await box.quoin("report", "costs", "--out", pdf);
  assert.match(execFileSync("pdftotext", [pdf, "-"]).toString(), /Lycée Curie/);
  assert.match(execFileSync("pdfimages", ["-list", pdf]).toString(), / image /);
  const { settings } = await box.client.call("GET /api/v1/settings", {});
  assert.equal(settings.find(({ name }) => name === "mail.password")?.source, "box");
  assert.deepEqual(await box.client.call("GET /api/v1/restore", {}), {});
  assert.equal((await box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
  const rows = await box.rows();
  assert.deepEqual(rows.slice(0, before.rows.length), before.rows);
  assert.deepEqual(
    rows.slice(before.rows.length).map((row) => row.kind === "audit" && [row.act, row.detail]),
    [["backup restored", "rows not in it: 3"]],
  );
  assert.equal(
    await readFile(join(box.data, "secrets/tls/authority.pem"), "utf8"),
    authority,
    "whoever trusts the box goes on doing so",
  );
  const names = await until("the prepared data to be gone", async () => {
    const now = await readdir(box.data);
    return now.includes("restoring") ? undefined : now;
  });
  assert.deepEqual(
    ["replaced-1", "restore.unfinished", "first-run.json"].map((name) => names.includes(name)),
    [true, false, false],
  );
  assert.match(box.log(), /a backup was restored/);
  assert.equal(
    (await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall"))["state"],
    "list",
    "the card opens",
  );
  assert.equal(await box.stop(), 0);
});

test("each kind of invalid backup is refused with its own message, and no data changes", async (t) => {
  const { box } = await startHall(t);
  const unclaimed = await backup(t, box);
  await addAdministrator(box);
  const whole = await backup(t, box);
  const { bytes, key } = whole;
  const half = bytes.length >> 1;
  const flipped = Buffer.from(bytes).fill((bytes[half] ?? 0) ^ 1, half, half + 1);
  const newer = Buffer.from(bytes.toString("latin1").replace('"format":1', '"format":2'), "latin1");
  for (const [file, sentence] of [
    [{ bytes: "" }, /it is empty/],
    [{ bytes: "%PDF-1.7 not at all" }, /it isn't a box's backup/],
    [{ bytes: bytes.subarray(0, 300), key }, /it is incomplete/],
    [{ bytes: bytes.subarray(0, bytes.length - 40), key }, /it is incomplete/],
    [{ bytes: flipped, key }, /it is damaged/],
    [{ bytes: Buffer.concat([bytes, bytes]), key }, /it is damaged/],
    [{ bytes: newer, key }, /a newer version of Quoin made it/],
    [{ bytes }, /it is encrypted. Give its passphrase/],
    [{ bytes, key: unclaimed.key }, /wrong passphrase or key/],
    [unclaimed, /nobody could sign in/],
  ] as const) {
    const { status, body } = await uploadBackup(box, file);
    assert.deepEqual(
      [status, body.code, sentence.test(body.detail ?? "")],
      [422, "backup-unusable", true],
      `${sentence}: ${body.detail}`,
    );
    assert.ok(!existsSync(join(box.data, "restoring")), "nothing of it stays");
  }
  assert.deepEqual(await box.client.call("GET /api/v1/restore", {}), {});
  assert.equal((await fetchUser(box)).balance, 50_000);
});

test("if a restored backup cannot start, the old data returns and the reason is shown and logged", async (t) => {
  const other = await startBoxProcess({ config: `${hallConfig}currency: CHF\n` });
  t.after(async () => {
    await other.kill();
    await removeDirectory(other.data);
  });
  await furnishBox(other, `folder:${await newDirectory()}`);
  await addAdministrator(other);
  const file = await backup(t, other);

  // A backup contains its currency, so only a file that names another keeps it from starting.
  const { box } = await startHallInOwnProcess(t, { box: { config: `${hallConfig}currency: EUR\n` } });
  await addAdministrator(box);
  await box.quoin("topup", "amelie", "1.00", "--reason", "here");
  const { body } = await uploadBackup(box, file);
  assert.deepEqual([body.box.same, body.currency, body.lost.goesOn], [false, "CHF", false]);
  const before = await box.rows();
  await restore(box, body);
  assert.equal((await fetchUser(box)).balance, 60_000);
  assert.deepEqual(await box.rows(), before);
  const { failure } = await box.client.call("GET /api/v1/restore", {});
  assert.match(failure ?? "", /currency: EUR.*CHF/);
  assert.match(box.log(), /the restore failed, and the data from before is in force/);
  const names = await readdir(box.data);
  assert.ok(!names.some((name) => name.startsWith("replaced-") || name.startsWith("restor")), String(names));
  assert.equal(
    (await box.quoin("sim", "card", "C0FFEE", "--terminal", "hall"))["state"],
    "list",
    "with its own keys",
  );
});

test("a restore from the console requires the administrator's password again", async (t) => {
  const { box } = await startHall(t);
  await addAdministrator(box);
  const { body } = await uploadBackup(box, await backup(t, box));
  const page = new URL(box.ready.http);
  const headers = { "content-type": "application/json", origin: page.origin };
  const session = await fetch(new URL("/api/v1/session", page), {
    method: "POST",
    headers,
    body: JSON.stringify({ login: params.login, password }),
  });
  const { csrf } = (await session.json()) as { csrf: string };
  const cookie = session.headers
    .getSetCookie()
    .map((each) => each.split(";")[0])
    .join("; ");
  const start = (more: object) =>
    fetch(new URL("/api/v1/restore/start", page), {
      method: "POST",
      headers: { ...headers, cookie, "quoin-csrf": csrf },
      body: JSON.stringify({ id: body.id, name: body.confirm, ...more }),
    });
  assert.equal((await start({})).status, 401);
  assert.equal((await start({ password: "something else" })).status, 401);
  assert.equal((await start({ password })).status, 200);
  await untilEqual(
    "the session to be over",
    async () => {
      const now = await fetch(new URL("/api/v1/session", page), { headers: { cookie } }).catch(
        () => undefined,
      );
      return now?.status;
    },
    401,
  );
});

test("a box killed just after a restore is confirmed starts with all the old or all the new data", async (t) => {
  const { box } = await startHallInOwnProcess(t);
  await addAdministrator(box);
  const { body } = await uploadBackup(box, await backup(t, box));
  await box.quoin("topup", "amelie", "1.00", "--reason", "after the backup");
  await box.client.call("POST /api/v1/restore/start", { body: { id: body.id, name: body.confirm } });
  await box.kill();
  const life = await restartBoxProcess(t, box.data);
  const { balance } = await fetchUser(life);
  assert.ok(balance === 60_000 || balance === 50_000, String(balance));
  assert.ok(!existsSync(join(box.data, "restore.unfinished")));
});
