// Tests that each command which a mail or a finding quotes can be pasted into a shell as it is written.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { helpPage } from "#test/daemon/cli/help-page.ts";
import { catalogues } from "#words/catalogues.ts";
import type { Key } from "#words/en.ts";
import { languages, say } from "#words/index.ts";
import { fill } from "#words/say.ts";

/** A command runs to the end of its line, or to the punctuation after it. */
const findCommands = (text: string): readonly string[] =>
  text.match(/\bquoin [a-z].*?(?=[.,)](?:\s|$)|$)/gm) ?? [];

const splitAsShell = (command: string): string[] =>
  execFileSync("sh", ["-c", `printf '%s\\n' ${command}`], { encoding: "utf8" })
    .trimEnd()
    .split("\n");

test("numbers and names in suggested commands are formatted for pasting into a shell", () => {
  const name = `L'école "B" $HOME`;
  for (const language of languages) {
    const [closing = ""] = findCommands(
      say(language, "doctor.source-awaits.remedy", { subject: name, n: 1_200 }),
    );
    assert.deepEqual(splitAsShell(closing), ["quoin", "sources", "run", name, "--leavers", "1200"]);
    const [converting = ""] = findCommands(say(language, "cli.budget.convertible", { who: name, left: "1" }));
    assert.deepEqual(splitAsShell(converting), ["quoin", "budget", "convert", name]);
  }
  assert.match(say("en", "doctor.source-awaits", { name, n: 1_200 }), /^1,200 people/);
});

/** Findings of `quoin doctor` whose sentences go on after the command. No mail is sent about them. */
const neverMailed = /^doctor\.(node-old|config-invalid)\./;

/** Says what keeps a command from running, by the command line's own help. */
async function findFault(
  command: string,
  nouns: readonly { readonly name: string }[],
): Promise<string | undefined> {
  if (command.includes("…")) return "it has a gap";
  const words = command.split(" ").slice(1);
  const given = words.slice(
    0,
    words.concat("--").findIndex((word) => word.startsWith("--")),
  );
  const usages = [...nouns, ...(await helpPage("en", given.slice(0, 1))).commands];
  const usage = usages
    .map(({ name }) => name.split(" ").slice(1))
    .findLast((parts) => parts.every((part, at) => /^[<[]/.test(part) || part === given[at]));
  if (!usage) return "there is no such command";
  const min = usage.filter((part) => !part.startsWith("[")).length;
  if (given.length < min || given.length > usage.length) return `it is written quoin ${usage.join(" ")}`;
  // The test fills in 1 for every value that the box knows. Any other name was made up by the text.
  const madeUp = words.find((word) => !usage.includes(word) && !/^(?:--.+|[\d.]+|default)$/.test(word));
  if (madeUp !== undefined) return `${madeUp} is a made-up value`;
  const { options } = await helpPage(
    "en",
    usage.filter((part) => !/^[<[]/.test(part)),
  );
  return words.find(
    (word) =>
      word.startsWith("--") && !options.some(({ name }) => [word, word.replace("no-", "")].includes(name)),
  );
}

test("every CLI command quoted in a mail or in troubleshooting advice exists, with its arguments and options", async () => {
  const values = new Proxy({}, { get: () => "1", getOwnPropertyDescriptor: () => ({ configurable: true }) });
  const commands = languages.flatMap((language) =>
    Object.keys(catalogues[language])
      .filter((key) => /^(mail|doctor)\.|\.remedy/.test(key) && !neverMailed.test(key))
      .flatMap((key) => findCommands(fill(language, key as Key, values))),
  );
  assert.ok(commands.length > 40, `${commands.length} commands`);
  const { commands: nouns } = await helpPage("en", []);
  const faults: string[] = [];
  for (const command of new Set(commands)) {
    const fault = await findFault(command, nouns);
    if (fault !== undefined) faults.push(`${command}: ${fault}`);
  }
  assert.deepEqual(faults, []);
});
