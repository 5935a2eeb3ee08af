// Tests signing in with a password from a user directory. The directory checks the password, and the box
// caches it for a week. The passwords of users who have a role, such as administrators, are not cached.

import assert from "node:assert/strict";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { createPasswordDirectories } from "#features/directories/ldap-password-check.ts";
import { createSignIn, type SignIn } from "#features/sign-in/credential-check.ts";
import {
  DirectoryPasswords,
  type PasswordVerdict,
  passwordCacheMs,
} from "#features/sign-in/directory-passwords.ts";
import type { TryOrigin } from "#features/sign-in/known-browsers.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { AccountingDouble } from "../people/accounting-double.ts";

const from = (address: string): TryOrigin => ({ at: "sign-in-page", address });
const hashOf = (text: string): string => `hash of ${[...text].reverse().join("")}`;
const secrets = {
  hashSecret: async (text: string) => hashOf(text),
  verifySecret: async (text: string, hash: string | undefined) => hash === hashOf(text),
  tokenHash: hashOf,
  cardIndexes: () => [],
  codeIndexes: () => [],
  bucket: () => "00",
};

interface Fixture {
  readonly clock: ManualClock;
  readonly state: AccountingDouble;
  readonly directory: { password: string; isAway: boolean; asked: string[]; verdict?: PasswordVerdict };
  readonly data: string;
  readonly start: () => Promise<{ readonly signIn: SignIn; readonly passwords: DirectoryPasswords }>;
}

async function setUp(t: TestContext): Promise<Fixture> {
  const data = await mkdtemp(join(tmpdir(), "quoin-passwords-"));
  const written: DirectoryPasswords[] = [];
  t.after(async () => {
    for (const passwords of written) await passwords.written;
    await rm(data, { recursive: true, force: true });
  });
  const clock = new ManualClock();
  const state = new AccountingDouble(clock);
  const directory: Fixture["directory"] = { password: "right horse", isAway: false, asked: [] };
  const directories = {
    check: async ({ login }: User, password: string) => {
      directory.asked.push(login);
      if (directory.verdict) return directory.verdict;
      return directory.isAway ? "away" : password === directory.password ? "right" : "wrong";
    },
  } as const;
  const start = async () => {
    const passwords = await DirectoryPasswords.open({
      directories,
      secrets,
      clock,
      random: systemRandom,
      data,
    });
    written.push(passwords);
    const signIn = createSignIn({
      accounting: state.accounting,
      secrets: { ...secrets, mac: (text) => text },
      recordSecurityEvent: () => undefined,
      clock,
      box: "box-1" as BoxId,
      directories: passwords,
    });
    return { signIn, passwords };
  };
  return { clock, state, directory, data, start };
}

const describeOutcome = (found: User | Refusal): string => (isRefusal(found) ? found.refused : found.login);

test("a directory password works in the portal and for printing, but a local password takes precedence", async (t) => {
  const { state, directory, start } = await setUp(t);
  state.add({ login: "amelie", pin: hashOf("2580") });
  state.add({ login: "guest", password: hashOf("own password") });
  const { signIn } = await start();
  assert.equal(describeOutcome(await signIn.byPassword("amelie", "right horse", from("10.0.0.2"))), "amelie");
  assert.equal(describeOutcome(await signIn.byPasswordOrPin("amelie", "right horse", "hall")), "amelie");
  assert.equal(
    describeOutcome(await signIn.byPassword("amelie", "wrong", from("10.0.0.2"))),
    "sign-in-failed",
  );
  assert.equal(describeOutcome(await signIn.byPassword("guest", "own password", from("10.0.0.2"))), "guest");
  assert.equal(
    describeOutcome(await signIn.byPassword("guest", "right horse", from("10.0.0.2"))),
    "sign-in-failed",
  );
  directory.asked = [];
  assert.equal(describeOutcome(await signIn.byPasswordOrPin("amelie", "2580", "hall")), "amelie");
  assert.equal(describeOutcome(await signIn.byPasswordOrPin("amelie", "2581", "hall")), "sign-in-failed");
  assert.deepEqual(directory.asked, [], "a PIN is not shown to a directory, nor a mistyped one");
});

test("during a directory outage a cached password works for a week, and failed attempts cause no lockout", async (t) => {
  const { clock, state, directory, start, data } = await setUp(t);
  state.add({ login: "amelie" });
  state.add({ login: "bruno" });
  const first = await start();
  await first.signIn.byPassword("amelie", "right horse", from("10.0.0.2"));
  await first.passwords.written;
  const [file = ""] = await readdir(join(data, "remembered-passwords"));
  assert.ok(!(await readFile(join(data, "remembered-passwords", file), "utf8")).includes("right horse"));
  directory.isAway = true;
  const { signIn } = await start();
  assert.equal(describeOutcome(await signIn.byPassword("amelie", "right horse", from("10.0.0.2"))), "amelie");
  for (let tries = 0; tries < 6; tries++)
    assert.equal(
      describeOutcome(await signIn.byPassword("bruno", "right horse", from("10.0.0.2"))),
      "directory-away",
    );
  clock.advance(passwordCacheMs);
  assert.equal(
    describeOutcome(await signIn.byPassword("amelie", "right horse", from("10.0.0.2"))),
    "directory-away",
  );
});

test("directory passwords cached by an earlier version still sign users in during an outage, even with 6,000 cached", async (t) => {
  const { clock, state, directory, start, data } = await setUp(t);
  for (const login of ["amelie", "bruno"]) state.add({ login });
  const first = await start();
  await first.signIn.byPassword("amelie", "right horse", from("10.0.0.2"));
  await first.passwords.written;
  const folder = join(data, "remembered-passwords");
  const own = JSON.parse(await readFile(join(folder, (await readdir(folder))[0] ?? ""), "utf8"));
  const others = Array.from({ length: 6_000 }, (_, n) => [`user-${n}0`, { hash: "", at: clock.now() }]);
  await rm(folder, { recursive: true });
  await writeFile(`${folder}.json`, JSON.stringify({ ...own, ...Object.fromEntries(others) }));
  const second = await start();
  await second.signIn.byPassword("bruno", "right horse", from("10.0.0.2"));
  await second.passwords.written;
  await assert.rejects(readFile(`${folder}.json`), { code: "ENOENT" });
  directory.isAway = true;
  const { signIn } = await start();
  for (const login of ["amelie", "bruno"])
    assert.equal(describeOutcome(await signIn.byPassword(login, "right horse", from("10.0.0.2"))), login);
});

test("a locked directory account or forced password change is reported and clears the cached password", async (t) => {
  const { state, directory, start } = await setUp(t);
  state.add({ login: "amelie" });
  const { signIn } = await start();
  const enter = async (): Promise<string> =>
    describeOutcome(await signIn.byPassword("amelie", "right horse", from("10.0.0.2")));
  assert.equal(await enter(), "amelie");
  directory.verdict = "password-must-change";
  assert.equal(await enter(), "directory-must-change");
  directory.verdict = "account-locked";
  assert.equal(
    describeOutcome(await signIn.byPasswordOrPin("amelie", "right horse", "hall")),
    "directory-locked",
  );
  directory.verdict = "away";
  assert.equal(await enter(), "directory-away");
});

test("a cached password is dropped once the directory rejects it, and operators' are never cached", async (t) => {
  const { state, directory, start } = await setUp(t);
  state.add({ login: "amelie" });
  state.add({ login: "ann", roles: ["administrator"] });
  const { signIn } = await start();
  await signIn.byPassword("amelie", "right horse", from("10.0.0.2"));
  directory.password = "new horse";
  assert.equal(
    describeOutcome(await signIn.byPassword("amelie", "right horse", from("10.0.0.2"))),
    "sign-in-failed",
  );
  assert.equal(describeOutcome(await signIn.byPassword("ann", "new horse", from("10.0.0.2"))), "ann");
  directory.isAway = true;
  assert.equal(
    describeOutcome(await signIn.byPassword("amelie", "right horse", from("10.0.0.2"))),
    "directory-away",
  );
  assert.equal(
    describeOutcome(await signIn.byPassword("ann", "new horse", from("10.0.0.2"))),
    "directory-away",
  );
});

test("a directory that does not answer is not asked again for half a minute", async (t) => {
  const clock = new ManualClock();
  let connections = 0;
  const server = createServer(() => {
    connections += 1;
    // This directory server never answers, so advance the clock past the box's timeout for it.
    setImmediate(() => clock.advance(10_000));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const options = {
    address: `ldaps://127.0.0.1:${port}`,
    base: "dc=school",
    account: "cn=reader",
    preset: "supann",
  };
  const directories = createPasswordDirectories({
    clock,
    log: createLog({ level: "error" }),
    secrets: { decrypt: (text) => text },
    accounting: { query: () => ({ kind: "directory", options }) } as unknown as Parameters<
      typeof createPasswordDirectories
    >[0]["accounting"],
  });
  const user = { sources: [{ name: "school", id: "7", fields: [], digest: "" }] } as unknown as User;
  assert.equal(await directories.check(user, "right horse"), "away");
  assert.equal(await directories.check(user, "right horse"), "away");
  assert.equal(connections, 1);
  clock.advance(30_000);
  await directories.check(user, "right horse");
  assert.equal(connections, 2);
});
