// Tests a box against a real Active Directory of Samba, read by an ordinary account over TLS.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { Attribute, Change, type Client } from "ldapts";
import type { Contract } from "#contract.ts";
import type { ClientInput } from "#http/route.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { type TestBox, until } from "#test/e2e/support/box-process.ts";
import {
  checkRemadeEntries,
  checkRenamedUnits,
  type EditedDirectory,
} from "#test/e2e/support/directory-doubts.ts";
import { fetchUser, startHall, waitForPricedJobs } from "#test/e2e/support/hall.ts";
import { startCupsd } from "#test/fakes/cupsd.ts";
import {
  domainBase,
  domainPassword,
  needsSambaDomain,
  startSambaDomain,
} from "#test/fakes/directories/samba-domain.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("root", "openssl", "socat", "ip", "unshare", "ipptool", "cupsd") || needsSambaDomain();
const people = `OU=People,${domainBase}`;
const dnOf = (name: string): string => `CN=${name},${people}`;
const groupDn = (name: string): string => `CN=${name},CN=Users,${domainBase}`;
const classes = Array.from({ length: 60 }, (_, n) => `Class ${n}`);
const params = { source: "school" };

const change = (
  client: Client,
  dn: string,
  operation: "add" | "replace" | "delete",
  type: string,
  value: string,
) => client.modify(dn, new Change({ operation, modification: new Attribute({ type, values: [value] }) }));

const addPerson = (
  client: Client,
  login: string,
  more: Record<string, string | string[]> = {},
  password = domainPassword,
): Promise<void> =>
  client.add(dnOf(login), [
    ...Object.entries({ objectClass: "user", sAMAccountName: login, userAccountControl: "512", ...more }).map(
      ([type, values]) => new Attribute({ type, values: [values].flat() }),
    ),
    new Attribute({ type: "unicodePwd", values: [Buffer.from(`"${password}"`, "utf16le")] }),
  ]);

async function fillDomain(client: Client): Promise<void> {
  await client.add(people, { objectClass: "organizationalUnit" });
  for (const login of ["reader", "jean dupont", "_svc", "fresh", "locked"]) await addPerson(client, login);
  await addPerson(client, "ended", { accountExpires: "133485408000000000" });
  await addPerson(client, "amartin", {
    displayName: "Chloé Martin",
    userPrincipalName: "amelie.martin@school.example",
    mail: "amelie@lycee.example",
    proxyAddresses: [
      "X500:/o=School/cn=amartin",
      ...classes.slice(0, 12).map((_, n) => `smtp:a${n}@old.example`),
    ],
  });
  for (let n = 0; n < 12; n++)
    await client.add(dnOf(`off${n}`), { objectClass: "user", sAMAccountName: `off${n}` });
  const addGroup = (name: string, member: string) =>
    client.add(groupDn(name), { objectClass: "group", sAMAccountName: name, member });
  for (const name of [...classes, "Teachers"]) await addGroup(name, dnOf("amartin"));
  await addGroup("Staff", groupDn("Teachers"));
  await addGroup("Colour", dnOf("_svc"));
  const { searchEntries } = await client.search(groupDn("Teachers"), { attributes: ["primaryGroupToken"] });
  await change(
    client,
    dnOf("amartin"),
    "replace",
    "primaryGroupID",
    String(searchEntries[0]?.["primaryGroupToken"]),
  );
  await change(client, dnOf("fresh"), "replace", "pwdLastSet", "0");
  await change(client, domainBase, "replace", "lockoutThreshold", "2");
}

/** Reads the changes, and returns how many people were read. */
async function readChanges({ client }: TestBox): Promise<number | undefined> {
  await client.call("POST /api/v1/sources/{source}/runs", { params, body: { full: false } });
  const run = await until("the run's end", async () => {
    const { source } = await client.call("GET /api/v1/sources/{source}", { params });
    return source.run?.endedAt === undefined ? undefined : source.run;
  });
  assert.equal(run.problem, undefined);
  return run.counts?.read;
}

/** Returns "in", or the code of the refusal. */
async function signIn({ ready }: TestBox, login: string, password = domainPassword): Promise<string> {
  const answer = await fetch(`${ready.http}/api/v1/session`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ login, password }),
  });
  const { code } = (await answer.json()) as { readonly code: string };
  return answer.ok ? "in" : code;
}

/** Sends a job under each name with ipptool, and again through a CUPS server. */
async function printUnderNames(t: TestContext, box: TestBox, names: readonly string[]): Promise<void> {
  const { uri } = await box.client.call("PUT /api/v1/queues/{queue}", {
    params: { queue: "names" },
    body: { mode: "pull", printers: ["hall"], makeDefault: false },
  });
  const cups = await startCupsd(`${uri}?waitjob=false&waitprinter=false&snmp=false`);
  t.after(() => cups.close());
  const [document, script] = [join(box.data, "page.pdf"), join(box.data, "job.test")];
  await writeFile(document, buildCalibrationPdf("Page"));
  await writeFile(
    script,
    `{ OPERATION Print-Job GROUP operation
ATTR charset attributes-charset utf-8 ATTR language attributes-natural-language en ATTR uri printer-uri $uri
ATTR name requesting-user-name $sender ATTR name job-name $title FILE $filename STATUS successful-ok }`,
  );
  const run = promisify(execFile);
  for (const [at, name] of names.entries()) {
    await run("ipptool", ["-d", `sender=${name}`, "-d", `title=${at}`, "-f", document, uri, script]);
    await run("lp", ["-U", name, "-h", new URL(cups.uri).host, "-d", "queue", "-t", `${at}`, document]);
  }
}

type TrialRequest = NonNullable<ClientInput<Contract["POST /api/v1/sources/trial"]>["body"]>;

test("users synced from a Samba Active Directory get their groups and sign in with their domain passwords", {
  skip,
  timeout: 480_000,
}, async (t) => {
  const { client, certificate, openDoor } = await startSambaDomain(t);
  await fillDomain(client);
  const { box } = await startHall(t);
  const [first, second] = [await openDoor(), await openDoor()];
  const [password, authority] = [join(box.data, "reader.txt"), join(box.data, "authority.pem")];
  await writeFile(password, domainPassword);
  await writeFile(authority, certificate);
  const { directory } = await box.quoin(
    ...[
      "sources",
      "add",
      "school",
      "--url",
      first.address,
      "--url",
      second.address,
      "--preset",
      "ad",
      "--base",
      people,
    ],
    ...["--bind", "reader@school.example", "--password-file", password, "--authority", authority],
  );
  await box.quoin("sources", "run", "school");
  const groupsOf = async (login: string): Promise<readonly string[]> =>
    (await fetchUser(box, login)).groups ?? [];

  await t.test("the connection test shows ten users although Samba ignores the size limit", async () => {
    const trial = await box.client.call("POST /api/v1/sources/trial", {
      body: { directory, source: "school" } as TrialRequest,
    });
    assert.deepEqual([trial.people.length, trial.failures], [10, undefined]);
  });
  await t.test("a user gets all sixty direct groups, the primary group and their parent groups", async () => {
    assert.deepEqual(
      await groupsOf("amartin"),
      [...classes, "Domain Users", "Staff", "Teachers", "Users"].sort(),
    );
  });
  await t.test(
    "an incremental sync sees a new group member, a deleted group and a removed expiry date",
    async () => {
      assert.ok(((await readChanges(box)) ?? 99) <= 1, "nothing has changed");
      await change(client, groupDn("Colour"), "add", "member", dnOf("jean dupont"));
      await readChanges(box);
      assert.deepEqual(await groupsOf("jean dupont"), ["Colour", "Domain Users", "Users"]);
      await client.del(groupDn("Colour"));
      await readChanges(box);
      assert.deepEqual(await groupsOf("_svc"), ["Domain Users", "Users"]);
      assert.notEqual(await signIn(box, "ended"), "in");
      await change(client, dnOf("ended"), "replace", "accountExpires", "0");
      await readChanges(box);
      assert.equal(await signIn(box, "ended"), "in");
    },
  );
  await t.test("users can sign in with each of their directory names", async () => {
    const names = [
      "Jean Dupont",
      "SCHOOL\\jean dupont",
      "_svc",
      "amelie@lycee.example",
      "amelie.martin@school.example",
      "a11@old.example",
    ];
    for (const name of names) assert.equal(await signIn(box, name), "in", name);
  });
  await t.test("jobs from ipptool and CUPS find their owner by each form of a Windows name", async (t) => {
    assert.equal((await fetchUser(box, "amartin")).windowsNames, "SCHOOL\\amartin, amartin@school.example");
    await box.quoin("user", "change", "amelie", "--windows-names", "DESKTOP-4F7\\amartin");
    const owners = {
      "SCHOOL\\amartin": "amartin",
      "amartin@school.example": "amartin",
      "amelie.martin@school.example": "amartin",
      "AzureAD\\ChloéMartin": "amartin",
      "AzureAD\\ChloeMartin": "amartin",
      "SCHOOL\\jean dupont": "jean dupont",
      "DESKTOP-4F7\\amartin": "amelie",
    };
    await printUnderNames(t, box, Object.keys(owners));
    const expected = Object.values(owners).flatMap((login) => [login, login]);
    const jobs = await waitForPricedJobs(box, expected.length);
    assert.deepEqual(jobs.map(({ login }) => login).sort(), expected.sort());
  });
  await t.test("a forced password change and a locked account are reported at sign-in", async () => {
    assert.equal(await signIn(box, "fresh"), "directory-must-change");
    assert.equal(await signIn(box, "fresh", "wrong"), "sign-in-failed");
    for (const guess of ["one", "two"]) await signIn(box, "locked", guess);
    assert.equal(await signIn(box, "locked"), "directory-locked");
  });
  await t.test(
    "while the first directory server is down, a new user is synced from the second and signs in",
    async () => {
      first.close();
      await addPerson(client, "late");
      await readChanges(box);
      assert.equal(await signIn(box, "late"), "in");
    },
  );
  const edited: EditedDirectory = {
    client,
    personDn: dnOf,
    groupDn,
    departmentAttribute: "department",
    addPerson: (login, password, more) => addPerson(client, login, more, password),
    addGroup: (name, member) =>
      client.add(groupDn(name), { objectClass: "group", sAMAccountName: name, member }),
  };
  await checkRenamedUnits(t, box, edited);
  await checkRemadeEntries(t, box, edited);
  await client.unbind();
});
