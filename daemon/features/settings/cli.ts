// The `establishment` command: shows or sets the establishment's name and logo.
import { type Cli, type Context, type RunCommand, UsageError } from "../../cli/context.ts";
import { readFileArgument } from "../../cli/list-files.ts";
import { defined } from "../../domain/defined.ts";
import { maxLogoUploadBytes } from "../../domain/boxes/establishment.ts";
import { type Language, say } from "../../words/index.ts";
import type { EstablishmentView } from "./routes/establishment.ts";

export const establishmentCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "establishment [name]",
    say(language, "cli.help.establishment"),
    (y) =>
      y
        .positional("name", { type: "string" })
        .option("subtitle", { type: "string", describe: say(language, "cli.option.subtitle") })
        .option("logo", { type: "string", requiresArg: true, describe: say(language, "cli.option.logo") })
        .option("remove-logo", { type: "boolean", describe: say(language, "cli.option.remove-logo") })
        .conflicts("logo", "remove-logo"),
    run(async (context, args) => {
      const before = await context.client.call("GET /api/v1/establishment", {});
      if ((args.name ?? args.subtitle ?? args.logo ?? args["remove-logo"]) === undefined)
        return { value: before, lines: describe(context, before) };
      const name = args.name ?? before.name;
      if (name === undefined) throw new UsageError(say(context.language, "cli.usage.establishment"));
      const logo = args.logo === undefined ? undefined : await readLogo(context, args.logo);
      const saved = await context.client.call("PUT /api/v1/establishment", {
        body: {
          name,
          ...defined({ subtitle: args.subtitle ?? before.subtitle, logo }),
          ...(args["remove-logo"] ? { logo: null } : {}),
          version: before.version,
        },
      });
      return { value: saved, lines: describe(context, saved) };
    }),
  );

async function readLogo(context: Context, path: string): Promise<string> {
  const file = await readFileArgument(context, path);
  if (file.length > maxLogoUploadBytes) throw new UsageError(say(context.language, "refused.logo-too-large"));
  return file.toString("base64");
}

function describe({ language }: Context, { name, subtitle, logo }: EstablishmentView): string[] {
  if (name === undefined) return [say(language, "establishment.unnamed")];
  const picture = logo
    ? say(language, "establishment.logo.size", { width: logo.width, height: logo.height })
    : say(language, "establishment.logo.none");
  return [name, ...(subtitle ? [subtitle] : []), picture];
}
