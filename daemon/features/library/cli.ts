// The `library` command, which sets up and tests the library system.
import { command, noun, text, textFile, usageError } from "#cli/declare.ts";
import { promptLine } from "#cli/input.ts";

const blocks = new Map([
  ["lost", "stopLost"],
  ["expired", "stopExpired"],
  ["barred", "stopBarred"],
  ["overdue", "stopOverdue"],
  ["owing", "stopOwing"],
]);

/** Turns a list such as `lost,owing` into a value for each block's setting. */
function parseBlocks(typed: string): Record<string, string> {
  const words = typed.split(/[\s,]+/).filter((word) => word !== "" && word !== "none");
  const unknown = words.find((word) => !blocks.has(word));
  if (unknown)
    throw usageError("cli.usage.not-among", { text: unknown, known: [...blocks.keys(), "none"].join(", ") });
  return Object.fromEntries(Array.from(blocks, ([word, name]) => [name, String(words.includes(word))]));
}

const toChange = (values: Readonly<Record<string, string | null | undefined>>) => ({
  values: Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) =>
      value === undefined ? [] : [[`library.${name}`, value]],
    ),
  ),
});

export const libraryCommand = noun("library", [
  command("set", {
    options: {
      url: text("cli.option.library-url"),
      institution: text("cli.option.library-institution"),
      user: text("cli.option.library-user"),
      "password-file": textFile("cli.option.password-file"),
      location: text("cli.option.library-location"),
      "certificate-file": textFile("cli.option.library-certificate"),
      blocks: text("cli.option.library-blocks").parse(parseBlocks),
      grace: text("cli.option.library-grace"),
    },
    route: "PATCH /api/v1/settings",
    input: ({ url, institution, user, passwordFile, location, certificateFile, blocks: stops, grace }) =>
      toChange({
        url,
        institution,
        user,
        password: passwordFile?.replace(/[\r\n]+$/, ""),
        location,
        certificate: certificateFile,
        graceHours: grace,
        ...stops,
      }),
    done: "cli.library.set",
  }),
  command("show", {
    route: "GET /api/v1/settings",
    show: ({ table }, { settings }) =>
      table(
        settings.filter(({ name, secret }) => name.startsWith("library.") && !secret),
        [
          ["settings.column.name", "label"],
          ["settings.column.value", "value"],
        ],
      ),
  }),
  command("test", {
    options: { card: text("cli.option.library-card") },
    async run(context, { card: barcode }) {
      const body = barcode
        ? { card: { barcode, pin: await promptLine(context, `${context.say("patrons.pin")}: `) } }
        : {};
      const params = { name: "library" } as const;
      const value = await context.client.call("POST /api/v1/services/{name}/test", { params, body });
      const read = value.read?.map((fact) => context.say("cli.library.read", fact)) ?? [];
      return { value, lines: [value.test?.sentence ?? "", ...read], code: value.test?.passed ? 0 : 1 };
    },
  }),
  command("remove", {
    route: "PATCH /api/v1/settings",
    input: () =>
      toChange({
        url: null,
        institution: null,
        user: null,
        password: null,
        location: null,
        certificate: null,
      }),
    done: "cli.library.removed",
  }),
]);
