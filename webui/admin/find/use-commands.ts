// Turns typed text into runnable commands: looks up the user or job that it names, and says what is missing.
import { useDebouncedValue } from "@mantine/hooks";
import type { JobPlace, JobView } from "#features/jobs/routes/jobs.ts";
import type { UserView } from "#features/people/routes/users.ts";
import { Problem } from "#shared/api.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { containsText, foldForSearch } from "#words/index.ts";
import { formatJobNumber, jobStateLabelOf } from "../jobs/job-words.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { usePrinterStateLabel } from "../printers/printer/printer-words.ts";
import {
  buildDeleteCommand,
  buildGiftCommand,
  buildReleaseCommand,
  buildTopUpCommand,
  type PaletteCommand,
  type PricedPlace,
} from "./commands.ts";
import { type CommandKind, type ParsedCommand, parseCommand, type Verbs } from "./parse.ts";

export interface CommandMatches {
  readonly commands: readonly PaletteCommand[];
  /**
   * For the search field's "why" command: the matching users, each of whom links to the timeline of their
   * jobs.
   */
  readonly people?: readonly UserView[];
  /** Hint that says what the command still lacks or why it cannot be run. */
  readonly hint?: string;
  /** Set if the text only begins like a command, and may be meant as words to search for. */
  readonly mayBeWords?: boolean;
}

export const commandKinds: readonly CommandKind[] = ["top-up", "grant", "release", "delete", "why"];

/** At most this many users are offered; typing more letters narrows the list. */
const maxUsers = 8;
/** Debounce delay between a keystroke and the request to the box. */
const debounceMs = 120;

/** A command needs the permission to act, and the one to look up the person or job that it names. */
const permissionsFor = {
  why: ["people.see"],
  "top-up": ["money.add", "people.see"],
  grant: ["money.correct", "people.see"],
  release: ["jobs.release", "jobs.see"],
  delete: ["jobs.change", "jobs.see"],
} as const;

/** Returns the verbs of the commands that the user is permitted to run. */
export function useVerbs(): Verbs {
  const { say } = useWords();
  const may = usePermissions();
  const verbsOf = (act: CommandKind): readonly string[] =>
    permissionsFor[act].every(may) ? say(`admin.find.${act}`).split(", ") : [];
  return {
    why: verbsOf("why"),
    "top-up": verbsOf("top-up"),
    grant: verbsOf("grant"),
    release: verbsOf("release"),
    delete: verbsOf("delete"),
  };
}

/** Finds the commands that match the typed text. Returns undefined if the text is not a command. */
export function useCommandMatches(typed: string): CommandMatches | undefined {
  const words = useWords();
  const describePrinterState = usePrinterStateLabel();
  const verbs = useVerbs();
  const parsed = parseCommand(verbs, typed);
  const [userSearch] = useDebouncedValue(parsed && "who" in parsed ? toSearch(parsed.who) : "", debounceMs);
  const [number] = useDebouncedValue(parsed && "number" in parsed ? parsed.number : "", debounceMs);
  const people = useApi("GET /api/v1/users", {
    query: { search: userSearch, limit: maxUsers },
    isAbortable: true,
    enabled: userSearch !== "",
    keepsPrevious: true,
  });
  const job = useApi("GET /api/v1/jobs/{job}", {
    params: { job: number },
    isAbortable: true,
    enabled: number !== "",
    retry: false,
  });
  if (parsed === undefined) return undefined;
  if ("lacks" in parsed)
    return {
      commands: [],
      hint: describeMissingPart(words, parsed),
      mayBeWords: parsed.lacks === "number-wrong",
    };
  if ("who" in parsed) {
    // Offer nothing until the results for this exact name arrive, so that a stale result cannot select the
    // wrong user.
    if (userSearch !== toSearch(parsed.who) || people.isPlaceholderData || !people.data)
      return { commands: [] };
    const found = people.data.users.toSorted(
      (a, b) => Number(b.login === foldForSearch(userSearch)) - Number(a.login === foldForSearch(userSearch)),
    );
    if (parsed.act === "why")
      return found.length > 0
        ? { commands: [], people: found }
        : { commands: [], hint: words.say("admin.find.nobody", { who: parsed.who }) };
    // A verb such as "top up" does not say whether the person paid, so the gift is listed too.
    const builders = [
      ...(parsed.act === "top-up" ? [buildTopUpCommand] : []),
      ...(verbs.grant.length > 0 ? [buildGiftCommand] : []),
    ];
    const commands = found.flatMap((user) =>
      builders.map((build) => build(words, user, parsed.amount, parsed.reason)),
    );
    return commands.length > 0
      ? { commands }
      : { commands, hint: words.say("admin.find.nobody", { who: parsed.who }) };
  }
  if (number !== parsed.number) return { commands: [] };
  if (job.error && !job.data)
    return { commands: [], hint: job.error instanceof Problem ? job.error.message : words.say("page.lost") };
  if (!job.data) return { commands: [] };
  if (!job.data.held)
    return {
      commands: [],
      hint: words.say("admin.find.over", { number, word: jobStateLabelOf(words, job.data).word }),
    };
  return parsed.act === "delete"
    ? { commands: [buildDeleteCommand(words, job.data, parsed.reason)] }
    : matchReleaseCommands(words, job.data, parsed.printer, describePrinterState);
}

type Job = JobView & { readonly places?: readonly JobPlace[] };

function matchReleaseCommands(
  words: Words,
  job: Job,
  printer: string,
  describePrinterState: (state: string) => string,
): CommandMatches {
  const { say, money, printerName } = words;
  const { login } = job;
  const number = formatJobNumber(job);
  const refuse = (hint: string): CommandMatches => ({ commands: [], hint });
  if (login === undefined) return refuse(say("admin.find.unclaimed", { number }));
  if (!job.places) return refuse(job.sentence ?? say("admin.find.checking", { number }));
  const matchingPlaces = job.places.filter((place) =>
    containsText(foldForSearch(`${place.printer} ${printerName(place.printer)}`), foldForSearch(printer)),
  );
  if (matchingPlaces.length === 0)
    return refuse(say(printer === "" ? "admin.find.nowhere" : "admin.find.nowhere.of", { number, printer }));
  const ownedJob = { ...job, login };
  const commands = matchingPlaces
    .filter(
      (place): place is PricedPlace =>
        place.price !== undefined && place.lacks === undefined && place.sentence === undefined,
    )
    .map((place) => buildReleaseCommand(words, ownedJob, place, describePrinterState(place.state)));
  if (commands.length > 0) return { commands };
  const [nearest] = matchingPlaces;
  if (nearest?.missing !== undefined && nearest.lacks?.code === "account-limit-reached")
    return refuse(
      say("admin.find.short", { login: job.userName ?? login, missing: money(nearest.missing), number }),
    );
  return refuse(nearest?.sentence ?? nearest?.lacks?.sentence ?? say("admin.find.nowhere", { number }));
}

type IncompleteCommand = Extract<ParsedCommand, { readonly lacks: string }>;

function describeMissingPart({ say }: Words, { act, lacks, typed }: IncompleteCommand): string {
  const example = say(`admin.find.${act}.example`);
  return say(`admin.find.lacks.${lacks}`, { example, typed });
}
