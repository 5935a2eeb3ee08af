// Turns a typed command into an act: asks the box about its user or job, and names what is missing.
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import type { JobPlace, JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { plain } from "../../../daemon/words/index.ts";
import { ask, Problem } from "../../shared/api.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { numberOf, stateLabelOf } from "../jobs/job-words.ts";
import { useWordOfPrinter } from "../printers/printer-words.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { type PaletteCommand, type PricedPlace, release, remove, topUp } from "./commands.ts";
import { type Act, readWish, type Verbs, type ParsedCommand } from "./parse.ts";

export interface CommandMatches {
  readonly deeds: readonly PaletteCommand[];
  /** Users whose timeline is asked for. */
  readonly people?: readonly UserView[];
  /** Missing part, or the reason why it is impossible. */
  readonly says?: string;
}

export const acts: readonly Act[] = ["top-up", "release", "delete", "why"];

/** More people of one name are told apart by more letters. */
const most = 8;
/** Pause in typing before the box is asked. */
const pauseMs = 120;

const permissionFor = {
  why: "people.see",
  "top-up": "money.add",
  release: "jobs.release",
  delete: "jobs.change",
} as const;

/** Words for the acts that the user may do. */
export function useVerbs(): Verbs {
  const { say } = useWords();
  const may = usePermissions();
  const verbsOf = (act: Act): readonly string[] =>
    may(permissionFor[act]) ? say(`admin.find.${act}`).split(", ") : [];
  return {
    why: verbsOf("why"),
    "top-up": verbsOf("top-up"),
    release: verbsOf("release"),
    delete: verbsOf("delete"),
  };
}

/** Finds the commands that typed text means; undefined where it names no act. */
export function useTold(typed: string): CommandMatches | undefined {
  const words = useWords();
  const wordOf = useWordOfPrinter();
  const wish = readWish(useVerbs(), typed);
  const [who] = useDebouncedValue(wish && "who" in wish ? wish.who.slice(0, 64) : "", pauseMs);
  const [number] = useDebouncedValue(wish && "number" in wish ? wish.number : "", pauseMs);
  const people = useQuery({
    queryKey: ["users", "find", who],
    queryFn: ({ signal }) => ask("GET /api/v1/users", { query: { search: who, limit: most }, signal }),
    enabled: who !== "",
    placeholderData: keepPreviousData,
  });
  const job = useQuery({
    queryKey: ["job", number],
    queryFn: ({ signal }) => ask("GET /api/v1/jobs/{job}", { params: { job: number }, signal }),
    enabled: number !== "",
    retry: false,
  });
  if (wish === undefined) return undefined;
  if ("lacks" in wish) return { deeds: [], says: lacking(words, wish) };
  if (wish.act === "top-up" || wish.act === "why") {
    // Until the box was asked about this very name no other user is offered in its place.
    if (who !== wish.who.slice(0, 64) || people.isPlaceholderData || !people.data) return { deeds: [] };
    const found = people.data.users.toSorted(
      (a, b) => Number(b.login === plain(who)) - Number(a.login === plain(who)),
    );
    if (wish.act === "why")
      return found.length > 0
        ? { deeds: [], people: found }
        : { deeds: [], says: words.say("admin.find.nobody", { who: wish.who }) };
    const deeds = found.map((user) => topUp(words, user, wish.amount, wish.reason));
    return deeds.length > 0 ? { deeds } : { deeds, says: words.say("admin.find.nobody", { who: wish.who }) };
  }
  if (number !== wish.number) return { deeds: [] };
  if (job.error && !job.data)
    return { deeds: [], says: job.error instanceof Problem ? job.error.message : words.say("page.lost") };
  if (!job.data) return { deeds: [] };
  if (!job.data.held)
    return {
      deeds: [],
      says: words.say("admin.find.over", { number, word: stateLabelOf(words, job.data).word }),
    };
  return wish.act === "delete"
    ? { deeds: [remove(words, job.data, wish.reason)] }
    : released(words, job.data, wish.printer, wordOf);
}

type Job = JobView & { readonly places?: readonly JobPlace[] };

function released(
  words: Words,
  job: Job,
  printer: string,
  wordOf: (state: string) => string,
): CommandMatches {
  const { say, money, printerName } = words;
  const { login } = job;
  const number = numberOf(job);
  const no = (says: string): CommandMatches => ({ deeds: [], says });
  if (login === undefined) return no(say("admin.find.unclaimed", { number }));
  if (!job.places) return no(job.sentence ?? say("admin.find.checking", { number }));
  const wanted = job.places.filter((place) =>
    plain(`${place.printer} ${printerName(place.printer)}`).includes(plain(printer)),
  );
  if (wanted.length === 0)
    return no(say(printer === "" ? "admin.find.nowhere" : "admin.find.nowhere.of", { number, printer }));
  const owned = { ...job, login };
  const deeds = wanted
    .filter(
      (place): place is PricedPlace =>
        place.price !== undefined && place.missing === undefined && place.sentence === undefined,
    )
    .map((place) => release(words, owned, place, wordOf(place.state)));
  if (deeds.length > 0) return { deeds };
  const [nearest] = wanted;
  if (nearest?.missing !== undefined)
    return no(say("admin.find.short", { login, missing: money(nearest.missing), number }));
  return no(nearest?.sentence ?? say("admin.find.nowhere", { number }));
}

type IncompleteCommand = Extract<ParsedCommand, { readonly lacks: string }>;

function lacking({ say }: Words, { act, lacks, typed }: IncompleteCommand): string {
  const example = say(`admin.find.${act}.example`);
  return say(`admin.find.lacks.${lacks}`, { example, typed });
}
