// Tests which spellings of an erased person leave a text, and which stay because they may mean something else.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ErasedPeople, type TextKind } from "#books/index.ts";
import type { UserId } from "#domain/ids.ts";
import { eraseUser } from "#features/privacy/erasing.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";

const by = { kind: "operator", name: "api" } as const;

/** Adds people by login and name, erases the first, and returns what then becomes of a text. */
async function eraseFirst(
  people: Record<string, string>,
): Promise<(text: string, kind?: TextKind) => string> {
  const { accounting } = fakeBox().deps;
  for (const [login, displayName] of Object.entries(people))
    await accounting.execute({
      name: "add-user",
      by,
      user: login as UserId,
      login,
      displayName,
      limited: true,
    });
  const user = accounting.query({ name: "user", id: Object.keys(people)[0] as UserId }) ?? assert.fail();
  assert.deepEqual(await eraseUser(accounting, { user, by, formerLogins: [], salt: "box", now: 0 }), {
    done: true,
  });
  const erased = new ErasedPeople(accounting.query({ name: "erasures" }));
  return (text, kind = "typed") => erased.cutOutOf(text, 0, kind);
}

test("a full name or a coined login is found in any order, and inside file names and paths", async () => {
  const cut = await eraseFirst({ lmartin: "Léa Martin" });
  for (const name of ["Lea_Martin", "MARTIN Léa", "Martin, Léa", "LeaMartin", "lmartin"])
    assert.equal(cut(`C:\\CV-${name}.pdf`, "label"), "C:\\CV-….pdf", name);
  for (const text of ["Paul Martin, Léa Roy", "Léa Martinez", "lmartin2", "Martin Luther King"])
    assert.equal(cut(text), text);
});

test("a namesake keeps their name, while the erased person's login goes", async () => {
  const cut = await eraseFirst({ "lea.martin": "Léa Martin", lmartin2: "Lea MARTIN" });
  assert.equal(cut("Léa Martin, not lea.martin"), "Léa Martin, not …");
  assert.equal(cut("Martin_Lea.pdf"), "Martin_Lea.pdf");
  assert.equal(cut("Club of Léa Martin", "own-label"), "Club of …");
});

test("a login that is short, an everyday word or another's first name stays in typed texts only", async () => {
  const text = "Paul Roy paid cash for art";
  for (const login of ["art", "cash", "paul"]) {
    const cut = await eraseFirst({ [login]: "John Cash", proy: "Paul Roy" });
    assert.deepEqual([cut(text), cut("For John Cash"), cut(login, "record")], [text, "For …", "…"]);
  }
});
