// The command `sources add`, which sets up an LDAP directory.
import { choice, command, text, textFile, texts, usageError } from "#cli/declare.ts";
import { splitWords } from "#cli/input.ts";
import { defined } from "#domain/defined.ts";
import { scheduleOptions } from "./cloud-sources.ts";

/** Adds a directory after a test connection. A directory that cannot be read is not saved. */
export const addDirectoryVerb = command("add <name>", {
  help: "cli.help.source.add",
  options: {
    url: texts("cli.option.url").with({ nargs: 1 }).required(),
    base: text("cli.option.base").required(),
    bind: text("cli.option.bind").as("account"),
    "password-file": textFile("cli.option.password-file").as("password"),
    preset: choice(["ad", "active-directory", "openldap", "supann"], "cli.option.preset").default("openldap"),
    filter: text("cli.option.filter"),
    authority: textFile("cli.option.ldap-authority"),
    ...scheduleOptions,
    "group-base": text("cli.option.group-base"),
    domains: text("cli.option.ldap-domains").parse(splitWords),
    certificate: textFile("cli.option.client-certificate").as("clientCertificate"),
    key: textFile("cli.option.client-key").as("clientKey"),
    map: texts("cli.option.ldap-map").bare().with({ nargs: 1 }),
  },
  async run({ client, say }, args) {
    const { name, url, base, preset, password, clientKey, at, everyHours, domains, map = [], ...rest } = args;
    const [address = "", ...others] = url.flatMap(splitWords);
    const directory = {
      address,
      ...(others.length > 0 && { fallbacks: others.map((each) => ({ address: each })) }),
      base,
      preset: preset === "ad" ? "active-directory" : preset,
      attributes: Object.fromEntries(map.map(parseMapping)),
      ...defined(rest),
      schedule: defined({ at, everyHours }),
    };
    const body = { directory, password: password?.replace(/\r?\n$/, ""), clientKey };
    const trial = await client.call("POST /api/v1/sources/trial", { body });
    if (trial.problem) return { value: trial, lines: trial.problem.sentence, code: 1 };
    const value = await client.call("PUT /api/v1/sources/{source}", {
      params: { source: name },
      body: { ...body, domains },
    });
    const warnings = trial.failures?.map(({ sentence }) => sentence);
    return { value, lines: [say("cli.source.added", { n: trial.people.length }), warnings] };
  },
});

function parseMapping(pair: string): readonly [field: string, attributes: string] {
  const [, field, attributes = ""] = /^(\w+)=(.*)$/.exec(pair) ?? [];
  if (field === undefined) throw usageError("cli.usage.ldap-map", { text: pair });
  return [field, attributes];
}
