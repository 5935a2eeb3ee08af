// Tests how an administrator gets back in: by the written code, or by a code on a USB stick.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { stickNetworkName } from "#domain/access/place-networks.ts";
import { hourMs } from "#domain/time-units.ts";
import { checkRecoveryCode } from "#features/diagnosis/findings/people.ts";
import { sendMailOrder } from "#features/notifications/index.ts";
import { keys } from "#state/storage/keys.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { signInBrowser } from "#test/daemon/http/api-fixture.ts";
import {
  ask,
  chosenPassword,
  must,
  startWithTwoAdministrators,
} from "#test/daemon/http/safeguards-fixture.ts";

async function startSite() {
  const site = await startWithTwoAdministrators();
  const { it } = site;
  return {
    ...site,
    makeCode: async (): Promise<string> => (await must(site.boss, "POST /me/recovery-code")).code,
    /** Returns the login that was signed in, or the refusal. */
    recover: async (code: string, password = chosenPassword): Promise<string> => {
      const { json } = await ask({ url: it.api.addresses.http }, "POST /session/recovery", {
        code,
        password,
      });
      return json.login ?? json.code;
    },
    plugStick: async (text: string): Promise<string> => {
      await writeFile(join(it.data, "quoin.yaml"), text);
      return (await runQuoinInProcess(["stick", it.data, "--data", it.data])).stdout;
    },
    listMails: (): string[] =>
      [...it.box.world.scan("/q/mail-order/mail/")]
        .flatMap((mail) => (mail.kind === "recovery" ? mail.step : []))
        .sort(),
    isAskedForCode: (): boolean => [...checkRecoveryCode(it.box.deps)].length > 0,
  };
}

test("a recovery code works once, replaces password and second factor, and is audited and mailed", async () => {
  await using site = await startSite();
  const { world } = site.it.box;
  assert.equal(site.isAskedForCode(), true);
  const code = await site.makeCode();
  assert.equal(site.isAskedForCode(), false);
  const user = world.reader.get(keys.recovery)?.written?.user ?? assert.fail("no code");
  world.must({
    name: "set-second-factor",
    by: { kind: "user", name: "boss" },
    user,
    secret: "s",
    recovery: [],
    period: 1,
  });

  assert.equal(await site.recover(code, "password1"), "password-common");
  const typed = code.toLowerCase().replaceAll("-", " ");
  assert.deepEqual((await Promise.all([site.recover(typed), site.recover(typed)])).sort(), [
    "boss",
    "recovery-code-wrong",
  ]);
  assert.equal((await ask(site.boss, "GET /session")).status, 401);
  assert.deepEqual((await must(await site.signIn("boss"), "GET /session")).roles, ["administrator"]);
  assert.deepEqual(site.listMails(), ["used"]);
  assert.ok(world.rows.some((row) => row.kind === "audit" && row.act === "account recovered"));
  assert.equal(site.isAskedForCode(), true);
});

test("a recovery code ends with the next one, and with its owner's role", async () => {
  await using site = await startSite();
  const [first, second] = [await site.makeCode(), await site.makeCode()];
  assert.equal(await site.recover(first), "recovery-code-wrong");
  await must(site.other, "PATCH /users/boss", { roles: [] });
  assert.equal(await site.recover(second), "recovery-code-wrong");
  assert.equal(site.isAskedForCode(), true);
});

test("only an administrator with re-authentication makes a recovery code", async () => {
  await using site = await startSite();
  const technician = await signInBrowser(site.it, "tess", ["technician"]);
  assert.equal((await ask(technician, "POST /me/recovery-code")).json.code, "recovery-no-administrator");
  site.skip(hourMs);
  assert.equal((await ask(site.boss, "POST /me/recovery-code")).json.code, "proof-needed");
});

test("five wrong recovery codes lock the address for a quarter of an hour", async () => {
  await using site = await startSite();
  const code = await site.makeCode();
  for (let tried = 0; tried < 5; tried++) assert.equal(await site.recover("guess"), "recovery-code-wrong");
  assert.equal(await site.recover(code), "locked");
  site.skip(hourMs / 3);
  assert.equal(await site.recover(code), "boss");
});

test("a stick's code changes nothing until it is typed, is valid for an hour, and is read only once", async () => {
  await using site = await startSite();
  const plug = (code: string) => site.plugStick(`recovery: { login: boss, code: ${code} }`);
  assert.match(await plug("six black swans sleep"), /switched off/);
  assert.equal(await site.recover("six black swans sleep"), "recovery-code-wrong");
  Object.assign(site.it.box.deps.config.people, { recoveryByStick: true });
  const written = await site.makeCode();
  await site.plugStick("code: ACDEF-GHJKM");
  assert.equal(await site.recover("ACDEF-GHJKM"), "recovery-code-wrong");
  assert.match(await plug("too short"), /16/);

  assert.match(await plug("seven grey herons wait"), /For one hour/);
  await must(site.boss, "GET /session");
  site.skip(hourMs * 1.1);
  assert.match(await plug("seven grey herons wait"), /read before/);
  assert.equal(await site.recover("seven grey herons wait"), "recovery-code-wrong");

  await plug("eight brown otters swim");
  assert.equal(await site.recover("eight brown otters swim"), "boss");
  assert.equal(await site.recover("eight brown otters swim"), "recovery-code-wrong");
  assert.deepEqual(site.listMails(), ["stick", "stick", "used"]);
  assert.equal(await site.recover(written), "boss");

  Object.assign(site.it.box.deps.config.people, { recoveryByStick: false });
  assert.match(await plug("nine white storks nest"), /switched off/);
});

test("a stick that opens the console is mailed once for each address", async () => {
  await using site = await startSite();
  const { deps, world } = site.it.box;
  for (const address of ["10.30.0.12", "10.30.0.12", "10.30.0.13"]) {
    const named = [{ name: stickNetworkName, ranges: [address], allows: "console", shared: false }];
    await must(site.boss, "PUT /establishment", { networks: { named, elsewhere: "print" } });
  }
  Object.assign(deps.config.mail, { anomalies: ["office@school.example"] });
  const subjects: string[] = [];
  deps.mailer.send = async ({ subject }) => subjects.push(subject) > 0;
  for (const order of world.scan("/q/mail-order/mail/")) await sendMailOrder(deps, order);
  assert.deepEqual(subjects.sort(), [
    "The console was opened to 10.30.0.12",
    "The console was opened to 10.30.0.13",
  ]);
});
