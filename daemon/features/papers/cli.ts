// The command `privacy paper`, which saves a paper as a page.
import { choice, command } from "#cli/declare.ts";
import { writeNewFile } from "#features/privacy/cli.ts";

export const paperVerb = command("paper <paper> <file>", {
  options: { paper: choice(["accessibility", "privacy-register"]) },
  async run({ client }, { paper, file }) {
    await writeNewFile(file, client.rawLines("GET /api/v1/papers/{paper}", { params: { paper } }));
    return { value: { paper, file }, lines: file };
  },
});
