// Commands `sources entra` and `sources google`: add a cloud as a source of people, or change its settings.
import {
  type Arguments,
  type Context,
  command,
  type Output,
  parsePairs,
  text,
  texts,
  usageError,
} from "#cli/declare.ts";
import { readFileArgument } from "#cli/list-files.ts";
import { defined } from "#domain/defined.ts";
import type { SourceView } from "../routes/sources.ts";
import type { CloudOptions } from "../sources/clouds/cloud-settings.ts";

/** `--field` takes pairs like `cards=employeeId`. */
export const mappingOptions = {
  groups: text("cli.option.source-groups"),
  field: texts("cli.option.source-field").parse(parsePairs),
};
export const scheduleOptions = {
  at: text("cli.option.at"),
  every: text("cli.option.every").parse(Number).as("everyHours"),
};
const commonOptions = {
  only: texts("cli.option.source-only"),
  except: texts("cli.option.source-except"),
  ...mappingOptions,
  ...scheduleOptions,
};

export const cloudVerbs = [
  command("entra <name>", {
    help: "cli.help.source.entra",
    options: {
      tenant: text("cli.option.source-tenant"),
      "client-id": text("cli.option.source-client"),
      "secret-file": text("cli.option.source-secret"),
      "secret-ends": text("cli.option.source-secret-ends"),
      ...commonOptions,
    },
    async run(context, args) {
      const saved = (await findSource(context, args.name))?.cloud;
      const before = saved?.preset === "entra" ? saved : undefined;
      // The end date belongs to the secret, so a new secret does not inherit it.
      const keptEnd = args.secretFile === undefined ? before?.secretEndsOn : undefined;
      return tryAndSave(context, args.name, args.secretFile, {
        preset: "entra",
        tenant: demand("tenant", args.tenant ?? before?.tenant),
        clientId: demand("client-id", args.clientId ?? before?.clientId),
        ...defined({ secretEndsOn: args.secretEnds ?? keptEnd }),
        ...mergeCommonOptions(args, before),
      });
    },
  }),
  command("google <name>", {
    help: "cli.help.source.google",
    options: {
      "key-file": text("cli.option.source-key"),
      administrator: text("cli.option.source-administrator"),
      ...commonOptions,
    },
    async run(context, args) {
      const saved = (await findSource(context, args.name))?.cloud;
      const before = saved?.preset === "google" ? saved : undefined;
      return tryAndSave(context, args.name, args.keyFile, {
        preset: "google",
        administrator: demand("administrator", args.administrator ?? before?.administrator),
        ...mergeCommonOptions(args, before),
      });
    },
  }),
];

export const findSource = async ({ client }: Context, name: string): Promise<SourceView | undefined> =>
  (await client.call("GET /api/v1/sources")).sources.find((source) => source.name === name);

function demand(option: string, value: string | undefined): string {
  if (value === undefined) throw usageError("cli.usage.source-missing", { option });
  return value;
}

/** What is not given stays as it is. A new source is read every night and every hour. */
function mergeCommonOptions(
  { only, except, groups, field, at, everyHours }: Arguments<typeof commonOptions>,
  before: CloudOptions | undefined,
): Pick<CloudOptions, "only" | "except" | "attributes" | "groupNames" | "schedule"> {
  return {
    only: (only ?? before?.only ?? []).filter(Boolean),
    except: (except ?? before?.except ?? []).filter(Boolean),
    attributes: { ...before?.attributes, ...field },
    ...defined({ groupNames: groups ?? before?.groupNames }),
    schedule: {
      ...(before?.schedule ?? { at: "02:00", everyHours: 1 }),
      ...defined({ at, everyHours }),
    },
  };
}

/** Settings with which the cloud cannot be read are not saved. */
async function tryAndSave(
  { client, say }: Context,
  source: string,
  secretFile: string | undefined,
  cloud: CloudOptions,
): Promise<Output> {
  const file = secretFile === undefined ? undefined : await readFileArgument(secretFile);
  const body = { cloud, password: file?.toString().trim() };
  const trial = await client.call("POST /api/v1/sources/trial", { body: { ...body, source } });
  if (trial.problem) return { value: trial, lines: trial.problem.sentence, code: 1 };
  const value = await client.call("PUT /api/v1/sources/{source}", { params: { source }, body });
  return { value, lines: say("cli.source.added", { n: trial.people.length }) };
}
