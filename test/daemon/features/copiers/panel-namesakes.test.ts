// Tests the name of the entry with which a copier binds for somebody whose login needs its domain.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildPersonEntry } from "../../../../daemon/features/copiers/panel/ldap/entries.ts";
import { parseName } from "../../../../daemon/features/copiers/panel/ldap/names.ts";
import { CopierClient } from "../../../../daemon/features/copiers/panel/panel-client.ts";

test("a user's LDAP entry keeps the domain when the bare login is ambiguous", async () => {
  const adam = { id: "u-adam", login: "adam", name: "Adam" };
  const lea = { id: "u-lea", login: "lea", name: "Léa" };
  const byName = { "SCHOOL\\adam": adam, "adam@school.example": adam, "SCHOOL\\lea": lea, lea };
  const client = new CopierClient("127.0.0.1", {
    accounting: { query: ({ typed }: { typed: keyof typeof byName }) => byName[typed] },
    known: { slowDown: async () => undefined },
  } as never);
  for (const [typed, user] of Object.entries(byName)) {
    const person = await client.findPerson(typed);
    assert.ok(person);
    assert.deepEqual(parseName(buildPersonEntry(person).name), {
      kind: "person",
      login: user === adam ? typed : "lea",
    });
  }
});
