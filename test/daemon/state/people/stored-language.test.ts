// Tests that a person's language is stored only once every box can handle it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keys } from "#state/storage/keys.ts";
import { amelie, asAmelie, createSchool } from "../school.ts";

test("beside an older box, only French and English are stored", () => {
  const world = createSchool();
  const store = (language: string): string | undefined => {
    world.execute({ name: "change-user", by: asAmelie, user: amelie, change: { language } });
    return world.reader.get(keys.user(amelie))?.language;
  };
  assert.equal(store("es"), "es");
  world.apply(new Map([[keys.meta, { ...world.reader.get(keys.meta), level: 3 }]]));
  assert.equal(store("fr"), "fr");
  assert.equal(store("de"), undefined);
});
