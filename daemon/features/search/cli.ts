// The command `search`.
import { command } from "#cli/declare.ts";

export const searchCommand = command("search <words..>", {
  route: "POST /api/v1/search",
  input: ({ words }) => ({ search: words.join(" ") }),
  show: ({ say, list }, { results }) =>
    list(results, "admin.find.none", [
      ["cli.head.kind", ({ kind }) => say(`search.kind.${kind}`)],
      ["cli.head.name", "title"],
      ["search.detail", "detail"],
      ["cli.head.id", "id"],
    ]),
});
