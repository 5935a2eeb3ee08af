// Command `sources scim`: adds a source that pushes by SCIM, changes its mapping, or replaces its token.
import { command, flag, usageError } from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { findSource, mappingOptions } from "#features/directories/cli.ts";
import { scimPath } from "./rules/scim.ts";

/** What is not given stays as it is. A new source gets a token. */
export const scimVerb = command("scim <name>", {
  help: "cli.help.source.scim",
  options: {
    ...mappingOptions,
    "new-token": flag("cli.option.scim-new-token"),
    "end-token": flag("cli.option.scim-end-token").with({ conflicts: "new-token" }),
  },
  async run(context, { name, groups, field, newToken, endToken }) {
    const { client, say } = context;
    const params = { source: name };
    const before = await findSource(context, name);
    if (before && !before.scim) throw usageError("cli.usage.not-scim", { name });
    const scim = {
      attributes: { ...before?.scim?.attributes, ...field },
      ...defined({ groupNames: groups ?? before?.scim?.groupNames }),
    };
    const isChanged = !before || groups !== undefined || field !== undefined;
    const source = isChanged
      ? await client.call("PUT /api/v1/sources/{source}", { params, body: { scim } })
      : before;
    if (endToken) {
      const value = await client.call("DELETE /api/v1/sources/{source}/token", { params });
      return { value, lines: say("source.scim.token.none") };
    }
    const made =
      newToken || !before ? await client.call("POST /api/v1/sources/{source}/token", { params }) : undefined;
    const { unused } = await client.call("POST /api/v1/sources/{source}/sample", { params, body: {} });
    const address = source.pushing?.address;
    const lines = [
      say("cli.scim.address", { address: address ?? `https://…${scimPath}` }),
      !address && say("source.scim.no-name"),
      made && [say("cli.scim.token", made), say("source.scim.token.once")],
      unused.length > 0 && say("source.scim.unused", { names: unused.join(", ") }),
    ];
    return { value: { address, ...made, unused }, lines };
  },
});
