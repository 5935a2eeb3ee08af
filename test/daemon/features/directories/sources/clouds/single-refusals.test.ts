// Tests that a cloud's refusal for one mailbox, account or group is named, and ends nothing for the others.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { setUp, source } from "./cloud-fixture.ts";

const skip = needs("openssl");

async function setUpRefusals(t: TestContext, preset: "entra" | "google") {
  const site = await setUp(t, preset);
  return {
    ...site,
    /** Answers each request whose address holds one of these texts with its status. */
    refuse: (statuses: Readonly<Record<string, number>>): void => {
      site.gateway.statusOf = (address) =>
        Object.entries(statuses).find(([text]) => address.includes(text))?.[1];
    },
    listProblems: (): string[] =>
      site.runs
        .problems(source)
        .map(({ row, why }) => `${row}: ${why}`)
        .sort(),
  };
}

test("rooms are recognised after Microsoft has refused one mailbox and failed at another", {
  skip,
}, async (t) => {
  const { clouds, configure, read, logins, refuse, listProblems } = await setUpRefusals(t, "entra");
  const { directory, identity } = clouds.microsoft;
  refuse({ [directory.addUser("head")]: 403, [directory.addUser("nora")]: 503 });
  for (let n = 0; n < 20; n++) directory.mailboxPurposes.set(directory.addUser(`room${n}`), "room");
  const graphRoles = ["User.Read.All", "GroupMember.Read.All", "MailboxSettings.Read"];
  const { clientId, secret } = identity.register({ graphRoles });
  await configure({ clientId }, secret);
  await read();
  assert.deepEqual(logins(), ["admin", "head"]);
  assert.deepEqual(listProblems(), [
    "head@school.example: mailbox-refused",
    "nora@school.example: mailbox-failed",
  ]);
  refuse({});
  await read(false);
  assert.deepEqual([logins(), listProblems()], [["admin", "head", "nora"], []]);
});

test("a missing person about whom Microsoft refuses to answer stays, and others come", {
  skip,
}, async (t) => {
  const { tenant, read, logins, refuse, listProblems } = await setUpRefusals(t, "entra");
  const [nora, omar] = [tenant.add("nora"), tenant.add("omar")];
  await read();
  for (const id of [nora, omar]) tenant.directory.remove(id);
  tenant.add("zoe");
  refuse({ [nora]: 403 });
  await read();
  assert.deepEqual([logins(), listProblems()], [["admin", "nora", "zoe"], ["nora: leaver-unconfirmed"]]);
});

for (const preset of ["entra", "google"] as const)
  test(`${preset}: a person stays while the second lookup of their chosen group is refused`, {
    skip,
  }, async (t) => {
    const { tenant, configure, read, logins, refuse, listProblems } = await setUpRefusals(t, preset);
    await read();
    tenant.directory.addGroup("Staff", [tenant.add("nora")]);
    await configure({ only: ["Staff"] });
    refuse({ transitiveMembers: 403, userKey: 403 });
    await read();
    assert.deepEqual([logins(), listProblems()], [["admin", "nora"], ["admin: leaver-unconfirmed"]]);
    refuse({});
    await read();
    assert.deepEqual(logins(), ["nora"]);
  });

test("a group that Google refuses keeps its members, and nobody comes or leaves by it", {
  skip,
}, async (t) => {
  const { tenant, configure, read, logins, named, refuse, listProblems } = await setUpRefusals(t, "google");
  const { directory } = tenant;
  const nora = tenant.add("nora");
  const board = directory.addGroup("Board", [nora]);
  directory.addGroup("Staff", [board]);
  const choir = directory.addGroup("Choir");
  await configure({ only: ["Staff", "Choir"] });
  const refusal = { [`${board}/members`]: 403 };
  refuse(refusal);
  assert.partialDeepStrictEqual(await read(), { problem: "cloud-refused", detail: "Board (HTTP 403)" });
  refuse({});
  await read();
  refuse(refusal);
  directory.addMembers(choir, [tenant.add("omar")]);
  await read();
  assert.deepEqual([logins(), listProblems()], [["nora", "omar"], ["Board: group-refused"]]);
  assert.deepEqual([named("nora")?.groups, named("omar")?.groups], [["Board", "Staff"], ["Choir"]]);
  await configure({ except: ["Staff"] });
  tenant.disable(nora);
  await read();
  assert.deepEqual(
    [logins(), listProblems()],
    [["omar"], ["Board: group-refused", "admin@school.example: maybe-left-out"]],
  );
});
