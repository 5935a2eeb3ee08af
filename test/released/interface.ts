// Collects the interface of this code for programs and scripts: the API, the commands with their options, the settings.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { z } from "zod";
import { configSchema } from "../../config/schema.ts";
import type { ApiDocument, Schema } from "../../daemon/http/openapi-document.ts";
import { openapi } from "../../daemon/http/openapi.ts";
import { helpPage, wordsOf } from "../manual/commands.ts";
import { contract } from "../../daemon/contract.ts";

export interface Interface {
  readonly api: Pick<ApiDocument, "paths" | "components">;
  /** `queue add` → its options. */
  readonly commands: Readonly<Record<string, readonly string[]>>;
  readonly settings: Schema;
}

export async function currentInterface(): Promise<Interface> {
  const { paths, components } = openapi(contract, "");
  // A section that is left out has its defaults, and is listed as required all the same.
  const { required: _sections, ...settings } = z.toJSONSchema(configSchema, {
    io: "input",
    unrepresentable: "any",
  }) as Schema;
  return withoutText({
    api: { paths, components },
    commands: { run: runOptions(), ...(await commandsBelow([])) },
    settings,
  });
}

/** Sentences may change. */
const texts = new Set([
  "description",
  "summary",
  "what",
  "mustBe",
  "example",
  "entry",
  "tags",
  "security",
  "x-quoin-codes",
  "securitySchemes",
]);

const withoutText = (whole: Interface): Interface =>
  JSON.parse(
    JSON.stringify(whole, (name, value) => (texts.has(name) && !isSchema(value) ? undefined : value)),
  );

/** A field of that name, and no text beside a field. */
const isSchema = (value: unknown): boolean =>
  typeof value === "object" && value !== null && ("type" in value || "$ref" in value || "anyOf" in value);

/** `run` is no command of the command line's own parser. */
function runOptions(): string[] {
  const usage = execFileSync(
    process.execPath,
    [join(import.meta.dirname, "../../daemon/main.ts"), "run", "--help"],
    { encoding: "utf8" },
  );
  return usage.match(/--[a-z-]+/g) ?? [];
}

async function commandsBelow(words: readonly string[]): Promise<Record<string, readonly string[]>> {
  const { commands, options } = await helpPage("en", words);
  const below = commands
    .map(({ name }) => wordsOf(name))
    .filter((name) => name.length > words.length && name[0] !== "run");
  const found: Record<string, readonly string[]> = {};
  if (below.length === 0) found[words.join(" ")] = options.map(({ name }) => name);
  for (const name of below) Object.assign(found, await commandsBelow(name));
  return found;
}
