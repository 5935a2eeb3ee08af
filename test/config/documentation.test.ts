// Tests that the settings documentation matches the schema.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { z } from "zod";
import { exampleSettings } from "#config/documentation.ts";
import {
  commonSettings,
  generateSettingsDoc,
  liveSettingNames,
  loadConfig,
  readEnvironment,
} from "#config/index.ts";
import { configSchema } from "#config/schema.ts";
import { fieldsOf, findDescription, itemOf } from "#config/walk.ts";

test("config/SETTINGS.md matches the schema (regenerate it with npm run settings)", () => {
  const page = readFileSync(join(import.meta.dirname, "../../config/SETTINGS.md"), "utf8");
  assert.equal(page, generateSettingsDoc());
});

test("the settings reference lists exactly the settings that need no restart", () => {
  const [, section = ""] = /^## In effect at once$(.*?)^## /ms.exec(generateSettingsDoc()) ?? [];
  assert.deepEqual(new Set(Array.from(section.matchAll(/`(.+?)`/g), ([, name]) => name)), liveSettingNames);
});

test("the twelve settings listed as most common all exist", () => {
  const usual = listSettings(configSchema).filter(([name]) => commonSettings.includes(name));
  assert.deepEqual([usual.length, commonSettings.length], [12, 12]);
});

test("the example file in the settings reference loads", () => {
  const loaded = loadConfig(exampleSettings, "example");
  assert.ok(!Array.isArray(loaded), JSON.stringify(loaded));
  assert.ok(generateSettingsDoc().includes(exampleSettings));
});

/** Lists every setting with its path, descending into sections and lists. */
function listSettings(schema: z.ZodType, path = ""): [string, z.ZodType][] {
  const inner = fieldsOf(schema) ?? (itemOf(schema) && fieldsOf(itemOf(schema) as z.ZodType)) ?? {};
  return Object.entries(inner).flatMap(([name, field]) => [
    [`${path}${name}`, field] as [string, z.ZodType],
    ...listSettings(field, `${path}${name}.`),
  ]);
}

test("every setting has a description, a stated format and a valid example", () => {
  const leaves = listSettings(configSchema).filter(([, schema]) => fieldsOf(schema) === undefined);
  assert.ok(leaves.length > 20);
  for (const [path, schema] of leaves) {
    const about = findDescription(schema);
    assert.ok(
      about !== undefined && about.what.length > 5 && about.mustBe.length > 5,
      `${path} explains itself`,
    );
    assert.ok(generateSettingsDoc().includes(about.what), `${path} is in the documentation`);
    // Skip these settings, because a certificate is too long for an example.
    if (path === "network.authority" || path === "library.certificate") continue;
    const name = path.split(".").at(-1) ?? "";
    const text = path.startsWith("terminals.devices.")
      ? `terminals: [{ name: a, devices: [{ ${name === "driver" ? "" : "driver: x, "}${name}: ${about.example} }] }]`
      : path.startsWith("terminals.")
        ? `terminals: [{ ${name === "name" ? "" : "name: a, "}${name}: ${about.example} }]`
        : path.startsWith("devices.cards.")
          ? `devices: { cards: [{ ${name === "name" ? 'number: "1"' : "name: a"}, ${name}: ${about.example} }] }`
          : path
              .split(".")
              .reduceRight(
                (inner, step) => (inner === "" ? `{ ${step}: ${about.example} }` : `{ ${step}: ${inner} }`),
                "",
              );
    assert.ok(!Array.isArray(loadConfig(text, path)), `${text} → ${JSON.stringify(loadConfig(text, path))}`);
  }
});

test("an environment variable sets the data directory, unless it is empty", () => {
  assert.deepEqual(readEnvironment({ QUOIN_DATA: "box1", LANG: "fr_FR.UTF-8" }), {
    dataDirectory: "box1",
    path: "",
    locale: "fr_FR.UTF-8",
  });
  assert.deepEqual(readEnvironment({ QUOIN_DATA: "", LC_ALL: "", LC_MESSAGES: "en_GB", LANG: "fr" }), {
    dataDirectory: "data",
    path: "",
    locale: "en_GB",
  });
  assert.deepEqual(readEnvironment({}), { dataDirectory: "data", path: "", locale: "en" });
  assert.equal(readEnvironment({ QUOIN_ETCD: "/usr/bin/etcd" }).etcd, "/usr/bin/etcd");
  assert.equal("etcd" in readEnvironment({ QUOIN_ETCD: "" }), false);
});
