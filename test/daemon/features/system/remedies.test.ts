// Tests that the commands in remedies and mails can be pasted into a shell as they are.
import assert from "node:assert/strict";
import { test } from "node:test";
import { en } from "../../../../daemon/words/en.ts";
import { fr } from "../../../../daemon/words/fr.ts";

/** A noun and a verb, then only options, amounts and values that the box fills in, up to the end of the clause. */
const completeCommand =
  /^quoin(?: [a-z-]+){1,2}(?: (?:\{\w+\}|--[a-z-]+|\d+\.\d+|default))*(?:$|[,.](?: |$))/;

test("no remedy or mail quotes a command with a made-up name or a gap", () => {
  const commands = [en, fr]
    .flatMap((words) => Object.entries(words))
    .filter(([key]) => /^(?:doctor|mail)\.|remedy/.test(key))
    .flatMap(([, text]): string[] => (typeof text === "string" ? [text] : Object.values(text)))
    .flatMap((text) => [...text.matchAll(/(?<!npx )quoin [a-z]/g)].map(({ index }) => text.slice(index)));
  assert.ok(commands.length > 20);
  assert.deepEqual(
    commands.filter((command) => !completeCommand.test(command)),
    [],
  );
});
