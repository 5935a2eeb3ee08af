// Describes and tests the library system.

import { type Config, parseLibraryUrl } from "#config/index.ts";
import type { Core } from "#core.ts";
import { noonOf } from "#domain/calendar.ts";
import {
  fail,
  pass,
  type ServiceEntry,
  type ServiceFact,
  type TestOutcome,
} from "#features/diagnosis/index.ts";
import { formatDay } from "#words/format.ts";
import { describeConnectionFailure } from "#words/problems/connection-failure.ts";
import { fill, type Language, say } from "#words/say.ts";
import type { Library, LibraryProblem, LibraryTrial } from "./library-system.ts";

/** The TLS alerts of a server that misses the client's certificate, or refuses it. */
const certificateAlert = /ALERT_(.*CERTIFICATE|UNKNOWN_CA|HANDSHAKE_FAILURE)/;

export function describeLibraryProblem(language: Language, problem: LibraryProblem): string {
  if (typeof problem === "string") return say(language, `patrons.problem.${problem}`);
  return certificateAlert.test(problem.detail)
    ? say(language, "patrons.problem.certificate")
    : describeConnectionFailure(language, problem);
}

function judgeTrial({ problem, card, hasChecksums }: LibraryTrial, settings: Config["library"]): TestOutcome {
  if (problem) return fail((language) => describeLibraryProblem(language, problem));
  if (!card) return pass((language) => say(language, "service.test.library"));
  if (typeof card === "string") return fail((language) => say(language, `patrons.card.${card}`));
  const isStopped = card.blocks.some((block) => settings[`stop${block}`]);
  const checked = card.isPinRight ? "right" : "unchecked";
  const listRead = (language: Language): ServiceFact[] => {
    const unsent = say(language, "patrons.unsent");
    const blocks = card.blocks.map((block) => say(language, `patrons.block.${block}`));
    const expiry = card.expires && noonOf(card.expires.replace(/(....)(..)/, "$1-$2-"), "UTC");
    return [
      ["service.fact.patron", card.name || unsent],
      ["service.fact.category", card.category || unsent],
      [
        "service.fact.expiry",
        expiry ? formatDay(language, expiry, "UTC") : say(language, "patrons.no-expiry"),
      ],
      ["service.fact.blocks", blocks.join(", ") || say(language, "patrons.no-blocks")],
      ["service.fact.checksums", say(language, hasChecksums ? "patrons.used" : "patrons.unused")],
      ["service.fact.charset", card.charset?.toUpperCase() ?? say(language, "patrons.no-accents")],
    ];
  };
  return {
    ...pass((language) => say(language, `patrons.card.${isStopped ? "blocked" : checked}`)),
    listRead,
  };
}

export const describeLibrary = (system: Pick<Library, "test" | "lastProblem">): ServiceEntry<Core> => ({
  findings: ["library-*"],
  *check(language) {
    const problem = system.lastProblem();
    if (problem)
      yield { level: "needs", code: "library-away", remedy: describeLibraryProblem(language, problem) };
  },
  isOn: ({ config }) => config.library.url !== undefined,
  listFacts({ config }, language) {
    const server = parseLibraryUrl(config.library.url);
    const how = say(language, server?.isEncrypted ? "patrons.encrypted" : "patrons.unencrypted");
    return [
      ["service.fact.server", server?.host ?? ""],
      ["service.fact.pins", config.library.cardAlone ? fill(language, "patrons.card-alone", { how }) : how],
      ["service.fact.source", config.library.institution],
    ];
  },
  planTest: ({ config: { library: settings } }) => ({
    setup: (["url", "institution", "user", "password", "location", "certificate", "cardAlone"] as const).map(
      (name) => settings[name],
    ),
    run: async (_login, card) => judgeTrial(await system.test(card), settings),
  }),
});
