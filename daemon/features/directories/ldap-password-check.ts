// Checks a user's password against the directories that they are synchronised from.
import type { Accounting } from "../../accounting.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { PasswordDirectories } from "../sign-in/index.ts";
import { directoryOptions } from "./sources/ldap-settings.ts";
import { isSourceProblem } from "./sources/source-problem.ts";

interface DirectoryCheckParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "unseal">;
  readonly clock: Clock;
  readonly log: Log;
}

/** An unresponsive directory is skipped for this long, so that not every sign-in waits for its timeout. */
const silenceMs = 30_000;

/** Tries the user's directories in order, until one accepts the password. */
export const createPasswordDirectories = ({
  accounting,
  secrets,
  clock,
  log,
}: DirectoryCheckParts): PasswordDirectories => {
  const silentSince = new Map<string, number>();
  const isSilent = (name: string): boolean =>
    Math.abs(clock.now() - (silentSince.get(name) ?? Number.NEGATIVE_INFINITY)) < silenceMs;
  return {
    async check({ sources = [] }, password) {
      let verdict: "none" | "wrong" | "away" = "none";
      for (const { name, id } of sources) {
        const source = accounting.query({ name: "source", source: name });
        const options = source?.kind === "directory" ? directoryOptions.safeParse(source.options) : undefined;
        if (!options?.success) continue;
        if (isSilent(name)) {
          verdict = verdict === "wrong" ? "wrong" : "away";
          continue;
        }
        const readerPassword = source?.secret === undefined ? undefined : secrets.unseal(source.secret);
        const { checkDirectoryPassword } = await import("./sources/ldap-connection.ts");
        const entry = await checkDirectoryPassword(options.data, { id, password, readerPassword }, clock);
        if (!isSourceProblem(entry)) return "right";
        if (entry.problem === "silent") silentSince.set(name, clock.now());
        // A closed account is refused by the directory itself, whatever the password.
        if (entry.problem !== "password-wrong")
          log.warn("a directory could not check a password", { source: name, problem: entry.problem });
        verdict = entry.problem === "password-wrong" ? "wrong" : verdict === "wrong" ? "wrong" : "away";
      }
      return verdict;
    },
  };
};
