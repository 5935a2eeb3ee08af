// Reads a list of components after validating it against the schema that CycloneDX ships in its own library.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Ajv } from "ajv";
import formats from "ajv-formats";
import { digestOf } from "#image/build-command.ts";
import type { Component } from "#image/components/cyclonedx.ts";

interface ComponentList {
  readonly metadata: { readonly component: { readonly hashes?: readonly { readonly content: string }[] } };
  readonly components: readonly Component[];
}

const require = createRequire(import.meta.url);
const library = dirname(require.resolve("@cyclonedx/cyclonedx-library/package.json"));
const readSchema = (name: string): object =>
  require(join(library, `res/schema/${name}.SNAPSHOT.schema.json`));

// Ajv does not know these two formats, and no field of Quoin's lists has them.
const ajv = new Ajv({ strict: false, formats: { "iri-reference": () => false, "idn-email": () => false } });
formats.default(ajv);
for (const name of ["spdx", "jsf-0.82"])
  ajv.addSchema(readSchema(name), `http://cyclonedx.org/schema/${name}.SNAPSHOT.schema.json`);
const validate = ajv.compile<ComponentList>(readSchema("bom-1.6"));

export function parseComponentList(text: string): ComponentList {
  const list: unknown = JSON.parse(text);
  if (!validate(list)) assert.fail(ajv.errorsText(validate.errors));
  return list;
}

/** Reads the list beside a built file, and checks that it describes this very file and names these packages. */
export async function checkListOf(file: string, names: readonly string[]): Promise<readonly Component[]> {
  const { metadata, components } = parseComponentList(await readFile(`${file}.cdx.json`, "utf8"));
  assert.equal(metadata.component.hashes?.[0]?.content, await digestOf(file));
  const listed = new Set(components.flatMap(({ name, version }) => [name, `${name} ${version}`]));
  const expected = ["node", "etcd", "fastify", "react", "ghostscript", "tesseract-ocr-fra", ...names];
  assert.deepEqual(
    expected.filter((name) => !listed.has(name)),
    [],
  );
  return components;
}
