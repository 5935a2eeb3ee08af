// Tests the setup code that is needed to create the first administrator. The code can be read only at the box
// itself and can be used only once. Wrong guesses are counted.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { userOfSession } from "#domain/access/session-lifetime.ts";
import type { UserId } from "#domain/ids.ts";
import { isAdministrator, type User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { openSetup } from "#features/first-run/setup-code.ts";
import { systemRandom } from "#runtime/random.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";

async function setUp(t: TestContext) {
  const data = await mkdtemp(join(tmpdir(), "quoin-setup-"));
  t.after(() => rm(data, { recursive: true, force: true }));
  const { deps, world } = fakeBox();
  const open = () =>
    openSetup({
      data,
      box,
      accounting: deps.accounting,
      clock: deps.clock,
      random: systemRandom,
      recordSecurityEvent: deps.recordSecurityEvent,
    });
  const claim = (login: string) =>
    world.execute({
      name: "claim-box",
      by: { kind: "operator", name: login },
      user: `u-${login}` as UserId,
      login,
      displayName: login,
      password: "hash",
    });
  return { file: join(data, "secrets/setup-code"), open, claim, world };
}

test("a new box keeps its setup code in an owner-only file across restarts", async (t) => {
  const { file, open } = await setUp(t);
  const first = (await open()).code();
  assert.match(first ?? "", /^[A-Z0-9]{5}-[A-Z0-9]{5}$/);
  assert.equal((await open()).code(), first);
  assert.equal((await stat(file)).mode & 0o077, 0);
  assert.ok((await readFile(file, "utf8")).trim() === first?.replace("-", ""));
  await writeFile(file, "torn");
  assert.notEqual((await open()).code(), first, "a damaged file is made anew");
});

test("the setup code is accepted as people type it, and throttled after twenty failed attempts", async (t) => {
  const { open } = await setUp(t);
  const setup = await open();
  const code = setup.code() ?? "";
  assert.equal(await setup.check(` ${code.toLowerCase().replace("-", " ")} `, "192.0.2.9"), undefined);
  for (let i = 0; i < 20; i++)
    assert.deepEqual(await setup.check("AAAAA-AAAAA", "192.0.2.9"), { refused: "setup-code-wrong" });
  assert.equal(
    (await setup.check(code, "192.0.2.9"))?.refused,
    "locked",
    "even the right one, even after a restart",
  );
  assert.equal(await (await open()).check(code, "192.0.2.10"), undefined, "one address stops nobody else");
  for (let i = 20; i < 100; i++) await setup.check("AAAAA-AAAAA", `192.0.2.${100 + i}`);
  assert.equal((await (await open()).check(code, "192.0.2.10"))?.refused, "locked", "a hundred in all");
});

test("creating an administrator from the CLI disables the first-run setup code", async (t) => {
  const { open, claim, world } = await setUp(t);
  const setup = await open();
  const code = setup.code() ?? "";
  const by = { kind: "operator", name: "cli" } as const;
  world.must({
    name: "add-user",
    by,
    user: "u-ann" as UserId,
    login: "ann",
    displayName: "Ann",
    limited: true,
  });
  world.must({ name: "change-user", by, user: "u-ann" as UserId, change: { roles: ["administrator"] } });
  assert.equal(setup.isOpen(), false);
  assert.equal((await setup.check(code, "192.0.2.9"))?.refused, "setup-code-wrong");
  assert.deepEqual(claim("mallory"), { refused: "already-claimed" });
});

test("the setup code works once and is then deleted for good", async (t) => {
  const { file, open, claim, world } = await setUp(t);
  const setup = await open();
  const code = setup.code() ?? "";
  const user = claim("bernard");
  assert.ok(!isRefusal(user) && user.roles?.includes("administrator"));
  await setup.done();
  assert.deepEqual(claim("mallory"), { refused: "already-claimed" });
  assert.equal(setup.isOpen(), false);
  assert.equal(setup.code(), undefined);
  assert.equal((await setup.check(code, "192.0.2.9"))?.refused, "setup-code-wrong");
  await assert.rejects(stat(file), { code: "ENOENT" });
  world.must({
    name: "close-user",
    by: { kind: "operator", name: "cli" },
    user: "u-bernard" as UserId,
    jobs: [],
    reason: "left",
  });
  assert.equal(
    (await open()).code(),
    undefined,
    "an administrator who leaves does not open the box to the next passer-by",
  );
});

test("whoever enters the setup code becomes administrator with the password that they chose", async (t) => {
  const { claim, world } = await setUp(t);
  claim("ann");
  const ann = world.get("/q/user/u-ann") as User;
  const session = { id: "s", user: ann.id, createdAt: world.now, seenAt: world.now, address: "", agent: "" };
  assert.ok(isAdministrator(userOfSession(session, ann, undefined)!));
});
