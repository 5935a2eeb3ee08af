// Describes and tests the library system.
import { parseLibraryUrl } from "../../../../config/index.ts";
import { describeConnectionFailure } from "../../../words/connection-failure.ts";
import { type Language, say } from "../../../words/say.ts";
import type { LibraryProblem } from "../../sign-in/index.ts";
import { fail, pass, type ServiceEntry } from "./service-entry.ts";

export const describeLibraryProblem = (language: Language, problem: LibraryProblem): string =>
  typeof problem === "string"
    ? say(language, `patrons.problem.${problem}`)
    : describeConnectionFailure(language, problem);

export const library: ServiceEntry = {
  findings: /^library-/,
  isOn: ({ config }) => config.library.url !== undefined,
  listFacts({ config }, language) {
    const server = parseLibraryUrl(config.library.url);
    return [
      ["service.fact.server", server?.host ?? ""],
      ["service.fact.pins", say(language, server?.isEncrypted ? "patrons.encrypted" : "patrons.unencrypted")],
      ["service.fact.source", config.library.institution],
    ];
  },
  planTest: ({
    config: {
      library: { url, institution, user, password },
    },
    library: system,
  }) => ({
    setup: [url, institution, user, password],
    async run() {
      const problem = await system.test();
      return problem
        ? fail((language) => describeLibraryProblem(language, problem))
        : pass((language) => say(language, "service.test.library"));
    },
  }),
};
