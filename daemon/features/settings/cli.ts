// The `establishment` command: shows or sets the establishment's name and logo.
import { command, flag, type Say, text, usageError } from "../../cli/declare.ts";
import { readFileArgument } from "../../cli/list-files.ts";
import { maxLogoUploadBytes } from "../../domain/boxes/establishment.ts";
import { defined } from "../../domain/defined.ts";
import type { EstablishmentView } from "./routes/establishment.ts";

export const establishmentCommand = command("establishment [name]", {
  options: {
    subtitle: text("cli.option.subtitle").bare(),
    logo: text("cli.option.logo").with({ conflicts: "remove-logo" }).parse(readLogo),
    "remove-logo": flag("cli.option.remove-logo"),
  },
  async run({ client, say }, args) {
    const before = await client.call("GET /api/v1/establishment");
    if (Object.keys(defined(args)).length === 0) return { value: before, lines: describe(say, before) };
    const { name = before.name, subtitle = before.subtitle, logo, removeLogo } = args;
    if (name === undefined) throw usageError("cli.usage.establishment");
    const body = { name, subtitle, logo: removeLogo ? null : logo, version: before.version };
    const value = await client.call("PUT /api/v1/establishment", { body });
    return { value, lines: describe(say, value) };
  },
});

async function readLogo(path: string): Promise<string> {
  const file = await readFileArgument(path);
  if (file.length > maxLogoUploadBytes) throw usageError("refused.logo-too-large");
  return file.toString("base64");
}

function describe(say: Say, { name, subtitle, logo }: EstablishmentView): string[] {
  if (name === undefined) return [say("establishment.unnamed")];
  const picture = logo
    ? say("establishment.logo.size", { width: logo.width, height: logo.height })
    : say("establishment.logo.none");
  return [name, ...(subtitle ? [subtitle] : []), picture];
}
