// Tests the question "Is it the same?" against a real OpenLDAP, whose entries are renamed, deleted and made again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Client } from "ldapts";
import { baseOf, managerOf, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { needs } from "#test/setup/tools.ts";
import { checkRemadeEntries, checkRenamedUnits, type EditedDirectory } from "../support/directory-doubts.ts";
import { startHall } from "../support/hall.ts";

const realm = "school";
const personDn = (login: string): string => `uid=${login},ou=people,${baseOf(realm)}`;
const groupDn = (name: string): string => `cn=${name},ou=groups,${baseOf(realm)}`;

test("a box asks about what seems renamed or made again in OpenLDAP", {
  skip: needs("slapd", "openssl"),
}, async (t) => {
  const { box } = await startHall(t);
  await using server = await startSlapd({ [realm]: { people: [] } });
  const client = new Client({ url: server.plain });
  await client.bind(managerOf(realm), readerPassword);
  const directory = {
    preset: "openldap",
    address: server.secure,
    authority: server.certificate,
    account: readerOf(realm),
    base: baseOf(realm),
  } as const;
  const params = { source: "school" };
  await box.client.call("PUT /api/v1/sources/{source}", {
    params,
    body: { directory, password: readerPassword },
  });
  const edited: EditedDirectory = {
    client,
    personDn,
    groupDn,
    departmentAttribute: "departmentNumber",
    addPerson: (uid, userPassword, more) =>
      client.add(personDn(uid), {
        objectClass: "inetOrgPerson",
        uid,
        cn: uid,
        sn: uid,
        userPassword,
        ...more,
      }),
    addGroup: (cn, member) => client.add(groupDn(cn), { objectClass: "groupOfNames", cn, member }),
  };
  await checkRenamedUnits(t, box, edited);
  await checkRemadeEntries(t, box, edited);
  await client.unbind();

  await t.test("the removal of the directory names beforehand those who have no other password", async () => {
    const body = { password: "a long enough secret" };
    await box.client.call("PUT /api/v1/users/{login}/password", { params: { login: "marc" }, body });
    const { harms } = await box.quoin("sources", "remove", "school", "--dry-run");
    assert.partialDeepStrictEqual(harms, [{ kind: "password", count: 4 }]);
  });
});
