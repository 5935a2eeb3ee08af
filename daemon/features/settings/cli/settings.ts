// The `settings` command: lists and changes the settings of the site and of any box.
import { text as readText } from "node:stream/consumers";
import { type Context, command, type Lines, noun, text, usageError } from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import type { SettingsView } from "../routes/settings.ts";

const options = { of: text("cli.option.settings-of") };

export const settingsCommand = noun("settings", [
  command("list", {
    route: "GET /api/v1/settings",
    options,
    input: ({ of }) => defined({ box: of }),
    show: (context, view) => showSettings(context, view),
  }),
  command("set <values..>", {
    route: "PATCH /api/v1/settings",
    options,
    input: async ({ values, of }, context) => ({
      values: await readPairs(values, context),
      ...defined({ box: of }),
    }),
    show: (context, view, { values }) =>
      showSettings(
        context,
        view,
        values.map((pair) => pair.replace(/=.*/s, "")),
      ),
  }),
  command("reset <names..>", {
    route: "PATCH /api/v1/settings",
    options,
    input: ({ names, of }) => ({
      values: Object.fromEntries(names.map((name) => [name, null])),
      ...defined({ box: of }),
    }),
    show: (context, view, { names }) => showSettings(context, view, names),
  }),
  command("choose <setting>", {
    route: "POST /api/v1/settings/choice",
    options,
    input: ({ setting, of }) => ({ setting, ...defined({ box: of }) }),
    show: (context, view, { setting }) => showSettings(context, view, [setting]),
  }),
]);

/** Reads `NAME=VALUE`. The value `-` comes from standard input, which keeps a password out of the history. */
async function readPairs(pairs: readonly string[], { io }: Context): Promise<Record<string, string>> {
  const values = new Map<string, string>();
  if (pairs.filter((pair) => /^[^=]+=-$/.test(pair)).length > 1) throw usageError("cli.usage.settings");
  for (const pair of pairs) {
    const [, name, value = ""] = /^([^=]+)=(.*)$/s.exec(pair) ?? [];
    if (name === undefined || values.has(name)) throw usageError("cli.usage.settings");
    values.set(name, value === "-" ? await readText(io.stdin) : value);
  }
  return Object.fromEntries(values);
}

function showSettings(
  { say, table }: Context,
  { settings, differences }: SettingsView,
  names?: readonly string[],
): Lines {
  return [
    table(
      settings.filter(({ name }) => names?.includes(name) ?? true),
      [
        ["settings.column.name", "name"],
        ["settings.column.scope", ({ scope }) => say(`settings.scope.${scope}`)],
        [
          "settings.column.value",
          ({ secret, source, value }) =>
            secret && source !== "default" ? "••••••••" : value.replaceAll(/\s+/g, " "),
        ],
        [
          "settings.column.note",
          ({ where, waits, override }) =>
            [override && say(`settings.override.${override}`), waits ? say("settings.waits") : where]
              .filter(Boolean)
              .join(" · "),
        ],
      ],
    ),
    ...differences.map(
      ({ setting, boxName, value, siteValue }) =>
        `${setting} · ${say("settings.difference", { name: boxName, value, site: siteValue })}`,
    ),
  ];
}
