// Tests whose folder the test of the scan service writes to.
import assert from "node:assert/strict";
import { test } from "node:test";
import { actorOfUser } from "#domain/access/actor.ts";
import type { UserId } from "#domain/ids.ts";
import { noScanning } from "#domain/jobs/scans/scan.ts";
import type { User } from "#domain/people/user.ts";
import { scans } from "#features/diagnosis/services/document-services.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { partial } from "#test/fakes/partial.ts";

test("the scan folder is tested as the person who asks, and the command line is no person with the login cli", async () => {
  const { world, deps } = fakeBox();
  const by = { kind: "operator", name: "cli" } as const;
  const user = world.must({
    name: "add-user",
    by,
    user: "u-cli" as UserId,
    login: "cli",
    displayName: "Clio",
    limited: false,
  });
  const folder = { path: "//server/home/{login}", user: "scans" };
  world.must({ name: "set-scanning", by, scanning: { ...noScanning, folder } });
  const recipients: UserId[] = [];
  const trial = async ({ id }: User) => ({ name: `trial-${recipients.push(id)}.pdf` });
  const plan = scans.planTest(
    partial({ accounting: deps.accounting, scans: partial({ trial }), currency: deps.currency }),
  );
  assert.equal((await plan?.run(by))?.passed, false);
  assert.equal((await plan?.run(actorOfUser("operator", user)))?.passed, true);
  assert.deepEqual(recipients, [user.id]);
});
