// Asks the directories that know a person whether a password is theirs.
import type { Accounting } from "../../accounting.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { PasswordDirectories } from "../sign-in/index.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { directoryOptions } from "./sources/directory-options.ts";
import { isSourceProblem } from "./sources/source-problem.ts";

interface Parts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "unseal">;
  readonly clock: Clock;
  readonly log: Log;
}

/** A directory that did not answer is not asked again for this long: each person would wait in vain, and others behind them. */
const silenceMs = 30_000;

/** Asks directories in the order of the person's sources; the first that knows the password decides. */
export const sourceDirectories = ({ accounting, secrets, clock, log }: Parts): PasswordDirectories => {
  const silentSince = new Map<string, number>();
  const isSilent = (name: string): boolean =>
    Math.abs(clock.now() - (silentSince.get(name) ?? Number.NEGATIVE_INFINITY)) < silenceMs;
  return {
    async check({ sources = [] }, password) {
      let found: "none" | "wrong" | "away" = "none";
      for (const { name, id } of sources) {
        const source = accounting.query({ name: "source", source: name });
        const options = source?.kind === "directory" ? directoryOptions.safeParse(source.options) : undefined;
        if (!options?.success) continue;
        if (isSilent(name)) {
          found = found === "wrong" ? "wrong" : "away";
          continue;
        }
        const readerPassword = source?.secret === undefined ? undefined : secrets.unseal(source.secret);
        const { checkPassword } = await import("./sources/ldap-connection.ts");
        const entry = await checkPassword(options.data, { id, password, readerPassword }, clock);
        if (!isSourceProblem(entry)) return "right";
        if (entry.problem === "silent") silentSince.set(name, clock.now());
        // A closed account is refused by the directory itself, whatever the password.
        if (entry.problem !== "password-wrong")
          log.warn("a directory could not check a password", { source: name, problem: entry.problem });
        found = entry.problem === "password-wrong" ? "wrong" : found === "wrong" ? "wrong" : "away";
      }
      return found;
    },
  };
};
