// Tests the name of the entry with which a copier binds for somebody whose login needs its domain.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { User } from "#domain/people/user.ts";
import { buildPersonEntry } from "#features/copiers/panel/ldap/entries.ts";
import { parseName } from "#features/copiers/panel/ldap/names.ts";
import { CopierClient } from "#features/copiers/panel/panel-client.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";

test("a user's LDAP entry keeps the domain when the bare login is ambiguous", async () => {
  const adam = { id: "u-adam", login: "adam", name: "Adam" } as User;
  const lea = { id: "u-lea", login: "lea", name: "Léa" } as User;
  const byName: Record<string, User> = {
    "SCHOOL\\adam": adam,
    "adam@school.example": adam,
    "SCHOOL\\lea": lea,
    lea,
  };
  const client = new CopierClient(
    "127.0.0.1",
    partial({
      accounting: partial({ query: answerQueries({ "user-by-name": ({ typed }) => byName[typed] }) }),
      known: partial({ slowDown: async () => undefined }),
    }),
  );
  for (const [typed, user] of Object.entries(byName)) {
    const person = await client.findPerson(typed);
    assert.ok(person);
    assert.deepEqual(parseName(buildPersonEntry(person).name), {
      kind: "person",
      login: user === adam ? typed : "lea",
    });
  }
});
