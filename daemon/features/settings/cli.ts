// The commands `undo`, and `establishment`, which shows or sets the establishment's name, logo and description.

import type { Context } from "#cli/context.ts";
import { choice, command, flag, numeric, type Say, text, usageError } from "#cli/declare.ts";
import { readFileArgument } from "#cli/list-files.ts";
import { maxLogoUploadBytes } from "#domain/boxes/establishment.ts";
import { placeKinds, tabTopics } from "#domain/boxes/place-kind.ts";
import { officePapers } from "#domain/boxes/region.ts";
import { defined } from "#domain/defined.ts";
import { allLanguages } from "#words/index.ts";
import { describeKindChange } from "#words/place-kinds.ts";
import { say } from "#words/say.ts";
import { calendarOptions, listCalendarLines } from "./cli/calendar.ts";
import type { EstablishmentView } from "./routes/establishment.ts";

export { settingsCommand } from "./cli/settings.ts";

export const undoCommand = command("undo", { route: "POST /api/v1/undo", done: "cli.undo.done" });

export const establishmentCommand = command("establishment [name]", {
  options: {
    subtitle: text("cli.option.subtitle").bare(),
    logo: text("cli.option.logo").with({ conflicts: "remove-logo" }).parse(readLogo),
    "remove-logo": flag("cli.option.remove-logo"),
    "public-address": text("cli.option.public-address").bare(),
    "outside-print-port": numeric("cli.option.outside-print-port"),
    kind: choice(placeKinds, "cli.option.place-kind"),
    vocabulary: choice(placeKinds, "cli.option.vocabulary"),
    languages: text("cli.option.languages").parse((typed) => parseList(typed, allLanguages)),
    tabs: text("cli.option.tabs")
      .bare()
      .parse((typed) => parseList(typed, tabTopics)),
    region: text("cli.option.region").parse((typed) => typed.toUpperCase()),
    paper: choice(officePapers, "audit.field.usualPaper"),
    "charges-nothing": choice(["on", "off"], "cli.option.charges-nothing").parse((state) => state === "on"),
    ...calendarOptions,
    "dry-run": flag("cli.option.kind-dry-run").with({ implies: "kind" }),
  },
  async run(context, { dryRun, ...args }) {
    const { client, language } = context;
    const before = await client.call("GET /api/v1/establishment");
    if (Object.keys(defined(args)).length === 0) return { value: before, lines: describe(context, before) };
    const { name = before.name, subtitle = before.subtitle, logo, removeLogo, ...described } = args;
    if (name === undefined && (subtitle || logo)) throw usageError("cli.usage.establishment");
    const { kind = before.kind } = described;
    const differences = kind === before.kind ? [] : describeKindChange(language, before, kind);
    if (differences.length > 0 && !before.tabs) differences.push(say(language, "cli.place.first-choice"));
    if (dryRun) return { value: { differences }, lines: differences };
    const body = { ...described, name, subtitle, logo: removeLogo ? null : logo, version: before.version };
    const value = await client.call("PUT /api/v1/establishment", { body });
    return { value, lines: [...(before.version > 0 ? differences : []), ...describe(context, value)] };
  },
});

function parseList<Word extends string>(typed: string, known: readonly Word[]): Word[] {
  return typed
    .split(/[\s,]+/)
    .filter(Boolean)
    .map((word) => {
      const found = known.find((each) => each === word);
      if (!found) throw usageError("cli.usage.not-among", { text: word, known: known.join(", ") });
      return found;
    });
}

async function readLogo(path: string): Promise<string> {
  const file = await readFileArgument(path);
  if (file.length > maxLogoUploadBytes) throw usageError("refused.logo-too-large");
  return file.toString("base64");
}

const describe = (context: Context, place: EstablishmentView): string[] => [
  ...describePlace(context.say, place),
  ...listCalendarLines(context, place),
];

const describePlace = (say: Say, place: EstablishmentView): string[] => [
  ...describeName(say, place),
  say("place.summary", {
    kind: say(`place.kind.${place.kind}`),
    people: say(`place.people.${place.vocabulary}`),
  }),
  say("place.languages.list", { languages: (place.languages ?? allLanguages).join(", ") }),
  ...(place.region || place.paper
    ? [[place.region, say(`place.paper.${place.paper ?? "a4"}`)].filter(Boolean).join(" · ")]
    : []),
  ...(place.chargesNothing ? [say("place.charges.nothing")] : []),
  ...(place.publicAddress ? [place.publicAddress] : []),
  ...(place.publicAddress && place.outsidePrintPort
    ? [say("public-address.outside.on", { port: String(place.outsidePrintPort) })]
    : []),
];

function describeName(say: Say, { name, subtitle, logo }: EstablishmentView): string[] {
  if (name === undefined) return [say("establishment.unnamed")];
  const picture = logo
    ? say("establishment.logo.size", { width: logo.width, height: logo.height })
    : say("establishment.logo.none");
  return [name, ...(subtitle ? [subtitle] : []), picture];
}
