// Tests how a suspension is set and ends, who may set it, and what it leaves alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { addDays, dateAt } from "#domain/calendar.ts";
import type { PrinterName } from "#domain/ids.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { createSignIn } from "#features/sign-in/credential-check.ts";
import { password, signInBrowser } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

const reason = "Flyers on the stairs";

async function startSchool() {
  const site = await startWithTwoAdministrators();
  const { deps } = site.it.box;
  const { id } = await must(site.it.web, "GET /users/ann");
  const job = site.it.box.hold("Essay", id);
  return Object.assign(site, {
    id,
    job,
    today: dateAt(deps.clock.now(), deps.zone),
    suspend: (suspension: object | null, login = "ann") =>
      must(site.it.web, `PATCH /users/${login}`, { suspension }),
    findRefusal: () => {
      const quote = deps.accounting.query({ name: "quote", job: job.id, printer: "hall" as PrinterName });
      return isRefusal(quote) ? quote.refused : undefined;
    },
  });
}

test("a suspension holds to the end of its last day in the site's time zone", () => {
  const user = { suspension: { reason, lastDay: "2027-01-15", zone: "Europe/Paris", since: 0 } };
  assert.ok(suspensionOf(user, Date.parse("2027-01-15T22:59:59Z")));
  assert.equal(suspensionOf(user, Date.parse("2027-01-15T23:00:00Z")), undefined);
});

test("a suspended person reads why on their page, keeps everything, and prints again after the last day", async () => {
  await using site = await startSchool();
  const ann = await signInBrowser(site.it, "ann");
  await must(site.it.web, "POST /users/ann/cards", { number: "C0FFEE" });
  const { version: _, standing, ...before } = await must(site.it.web, "GET /users/ann");
  const suspension = { reason, lastDay: addDays(site.today, 1) };
  await site.suspend(suspension);
  const { version: __, ...after } = await must(site.it.web, "GET /users/ann");
  assert.deepEqual(after, { ...before, suspension, standing: { ...standing, obstacle: "suspension" } });
  assert.equal(
    (await must(ann, "GET /me")).suspension,
    `This account is suspended up to and including 23 November 2026. Reason: ${reason}`,
  );
  site.skip(dayMs);
  assert.equal(site.findRefusal(), "account-suspended");
  site.skip(dayMs);
  assert.deepEqual(
    [site.findRefusal(), (await must(site.it.web, "GET /users/ann")).suspension],
    [undefined, undefined],
  );
});

test("a suspension needs a reason, and a last day that has not passed", async () => {
  await using site = await startSchool();
  for (const suspension of [
    {},
    { reason: " " },
    { reason, lastDay: addDays(site.today, -1) },
    { reason, lastDay: "2027-02-30" },
  ])
    assert.equal((await ask(site.it.web, "PATCH /users/ann", { suspension })).json.code, "bad-input");
  assert.equal(site.findRefusal(), undefined);
});

test("several people are suspended and lifted at once, with a preview", async () => {
  await using site = await startSchool();
  const users = [site.id, (await must(site.it.web, "POST /users", { login: "lea" })).id];
  const act = (what: object, path = "") => must(site.boss, `POST /users/acts${path}`, { users, what });
  assert.equal((await act({ act: "suspend", reason }, "/preview")).changed.length, 2);
  assert.equal(site.findRefusal(), undefined);
  assert.deepEqual((await act({ act: "suspend", reason })).done, users);
  site.skip(400 * dayMs);
  assert.equal(site.findRefusal(), "account-suspended");
  await site.suspend(null, "lea");
  const lifting = { users, what: { act: "lift-suspension" } };
  assert.equal((await must(site.it.web, "POST /users/acts/preview", lifting)).unchanged[0].name, "lea");
  await must(site.it.web, "POST /users/acts", lifting);
  assert.equal(site.findRefusal(), undefined);
});

test("a secretary suspends a pupil, but no administrator, and cannot lift her own suspension", async () => {
  await using site = await startSchool();
  const secretary = await signInBrowser(site.it, "sylvie", ["secretary"]);
  await site.suspend({ reason }, "sylvie");
  const change = async (login: string, suspension: object | null) =>
    (await ask(secretary, `PATCH /users/${login}`, { suspension })).status;
  assert.deepEqual(
    [await change("ann", { reason }), await change("boss", { reason }), await change("sylvie", null)],
    [200, 403, 403],
  );
});

test("a suspension follows its person into a joined account", async () => {
  await using site = await startSchool();
  await must(site.it.web, "POST /users", { login: "ann2" });
  await site.suspend({ reason }, "ann2");
  await must(site.it.web, "POST /users/ann2/join", { into: "ann" });
  assert.equal(site.findRefusal(), "account-suspended");
});

test("the reason is not shown for a card without its PIN, nor to a delegate, and is in no ledger row", async () => {
  await using site = await startSchool();
  const { deps, world } = site.it.box;
  const [ann, hugo] = [await signInBrowser(site.it, "ann"), await signInBrowser(site.it, "hugo")];
  await must(ann, "PUT /me/delegations/hugo", {});
  await must(site.it.web, "POST /users/ann/cards", { number: "C0FFEE" });
  await must(site.it.web, "PUT /users/ann/pin", { pin: "4815" });
  const { id: delegate } = await must(site.it.web, "GET /users/hugo");
  const countShared = () =>
    deps.accounting.query({ name: "shared-jobs", user: delegate, operates: false }).length;
  assert.equal(countShared(), 1);
  await site.suspend({ reason });
  assert.equal(countShared(), 0);
  assert.ok(!JSON.stringify(await must(hugo, "GET /me/delegations")).includes(reason));

  const doors = createSignIn({
    ...deps,
    secrets: { ...deps.secrets, codeIndexes: () => [], bucket: () => "00" },
  });
  const holder = await doors.byCard("C0FFEE", "hall");
  assert.ok(!isRefusal(holder));
  const refusal = { refused: "account-suspended", with: { grounds: reason } } as const;
  assert.deepEqual(await doors.checkPin(holder, "4815", "hall"), refusal);
  assert.ok(!isRefusal(await doors.byPassword("ann", password, { at: "ipp", address: "10.0.0.1" })));

  world.must({
    name: "tell-refusal",
    by: { kind: "box", name: deps.box },
    user: site.id,
    title: "Essay",
    refusal,
    strength: "proven",
  });
  assert.match(JSON.stringify(world.rows), /account-suspended/);
  assert.ok(!JSON.stringify(world.rows).includes(reason));
});

test("a technician reads in a job that its owner is suspended, but not why", async () => {
  await using site = await startSchool();
  await site.suspend({ reason });
  const technician = await signInBrowser(site.it, "theo", ["technician"]);
  for (const path of ["jobs", `jobs/${site.job.id}`]) {
    const shown = JSON.stringify(await must(technician, `GET /${path}`));
    assert.match(shown, /account is suspended/, path);
    assert.ok(!shown.includes(reason), path);
  }
});
