// Tests what the state keeps of a person's scan preferences.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { noScanning } from "#domain/jobs/scans/scan.ts";
import { isRefusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { operator as by, createSchool } from "../school.ts";

const cloudServers = ["https://dav.example"];

test("a cloud scan folder must be on an allowed server, and its password is deleted with it or the account", () => {
  const world = createSchool();
  const user = "u-lea" as UserId;
  world.must({ name: "add-user", by, user, login: "lea", displayName: "Léa", limited: true });
  const cloud = { kind: "webdav", url: "https://dav.example/lea/", login: "lea", secret: "sealed" } as const;
  const command = { name: "set-scan-preferences", by, user } as const;
  assert.ok(isRefusal(world.execute({ ...command, cloud })));
  world.must({ name: "set-scanning", by, scanning: { ...noScanning, cloudServers } });
  world.must({ ...command, cloud });
  world.must({ ...command, choices: { turnsPages: true } });
  assert.partialDeepStrictEqual(world.get(keys.scanPreferences(user)), { cloud, turnsPages: true });
  world.must({ ...command, cloud: "none" });
  assert.doesNotMatch(JSON.stringify(world.get(keys.scanPreferences(user))), /sealed/);
  world.must({ ...command, cloud });
  world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
  assert.equal(world.get(keys.scanPreferences(user)), undefined);
});
