// Results of the console's search: acts, users, printers, queues, terminals, jobs by their number, pages, settings, the manual's headings.
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, queryOptions, useQuery } from "@tanstack/react-query";
import { plain } from "../../../daemon/words/index.ts";
import { best, type Entry, plain as plainWords } from "../../help/find.ts";
import { ask } from "../../shared/api.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { accountAt, jobAt, printerAt, queueAt, settingAt, terminalAt } from "../parts/addresses.ts";
import { printersAsked, terminalsAsked } from "../parts/queries.ts";
import { settingsAsked } from "../system/queries.ts";
import { queuesAsked } from "../printers/queries.ts";
import { isOpen, pages } from "../pages.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import type { PaletteCommand } from "./commands.ts";
import { acts, useTold, useVerbs } from "./use-commands.ts";
import { jobNumber, type Verbs } from "./parse.ts";

export type SearchResult = { readonly name: string; readonly more?: string | undefined } & (
  | { /** A page of the console. */ readonly at: string }
  | { /** A heading of the manual. */ readonly help: string }
  | { /** To be typed on. */ readonly type: string }
  | { readonly deed: PaletteCommand }
);

export interface FoundGroup {
  readonly title: string;
  readonly found: readonly SearchResult[];
}

export interface Finding {
  readonly groups: readonly FoundGroup[];
  /** Missing part of the act, or the reason why it is impossible. */
  readonly says?: string | undefined;
}

const most = 8;
const mostHeadings = 4;
/** Less is in every setting and every chapter. */
const leastLetters = 3;

export function useFound(typed: string): Finding {
  const { say } = useWords();
  const told = useTold(typed);
  const things = useThings(told ? "" : typed.trim());
  if (!told) return { groups: things };
  const people = told.people?.map(({ login, name }) => ({
    at: accountAt(login),
    name: say("admin.find.why.of", { name }),
    more: login,
  }));
  if (people) return { groups: [{ title: say("timeline.title"), found: people }] };
  const found = told.deeds.map((deed) => ({ name: deed.name, more: deed.more, deed }));
  return { groups: found.length > 0 ? [{ title: say("admin.find.acts"), found }] : [], says: told.says };
}

const headingsAsked = (language: string) =>
  queryOptions({
    queryKey: ["manual", language],
    queryFn: async ({ signal }) =>
      (await (await fetch(`/help/${language}/words.json`, { signal })).json()) as readonly Entry[],
    staleTime: Number.POSITIVE_INFINITY,
  });

/** Lists that are searched, as far as the user may see them. */
function useLists(search: string) {
  const { language } = useWords();
  const may = usePermissions();
  const isLong = search.length >= leastLetters;
  const { data } = useQuery({
    queryKey: ["users", "find", search],
    queryFn: ({ signal }) => ask("GET /api/v1/users", { query: { search, limit: most }, signal }),
    enabled: search !== "" && may("people.see"),
    placeholderData: keepPreviousData,
  });
  const seesPrinters = search !== "" && may("printers.see");
  const changesPrinters = search !== "" && may("printers.change");
  const { data: printers = [] } = useQuery({ ...printersAsked, enabled: seesPrinters });
  const { data: queues = [] } = useQuery({ ...queuesAsked, enabled: changesPrinters });
  const { data: terminals = [] } = useQuery({ ...terminalsAsked, enabled: changesPrinters });
  const { data: settings } = useQuery({
    ...settingsAsked(language),
    enabled: isLong && may("settings.change"),
  });
  const { data: headings = [] } = useQuery({ ...headingsAsked(language), enabled: isLong });
  return {
    users: data?.users ?? [],
    printers,
    queues,
    terminals,
    settings: settings?.settings ?? [],
    headings,
  };
}

function useThings(text: string): readonly FoundGroup[] {
  const words = useWords();
  const { say, language } = words;
  const may = usePermissions();
  const verbs = useVerbs();
  const [search] = useDebouncedValue(text.slice(0, 64), 120);
  const { users, printers, queues, terminals, settings, headings } = useLists(search);
  const has = (...of: (string | undefined)[]): boolean =>
    of.some((one) => plain(one ?? "").includes(plain(text)));
  const matching = <T>(all: readonly T[], of: (one: T) => (string | undefined)[]): T[] =>
    text === "" ? [] : all.filter((one) => has(...of(one))).slice(0, most);
  const wanted = text.length < leastLetters ? [] : plainWords(text).split(" ").filter(Boolean);
  return [
    { title: say("admin.find.say"), found: hintsFor(words, verbs, text) },
    {
      title: say("admin.page.accounts"),
      found: text === "" ? [] : users.map(({ login, name }) => ({ at: accountAt(login), name, more: login })),
    },
    {
      title: say("admin.page.printers"),
      found: matching(printers, ({ name, title = "", makeModel, uri }) => [name, title, makeModel, uri]).map(
        ({ name, title = name, makeModel }) => ({
          at: printerAt(name),
          name: title,
          more: makeModel,
        }),
      ),
    },
    {
      title: say("admin.page.queues"),
      found: matching(queues, ({ name }) => [name]).map(({ name, mode }) => ({
        at: queueAt(name),
        name,
        more: say(`mode.${mode}`),
      })),
    },
    {
      title: say("admin.page.terminals"),
      found: matching(terminals, ({ name }) => [name]).map(({ name, printers }) => ({
        at: terminalAt(name),
        name,
        more: printers.join(", "),
      })),
    },
    {
      title: say("admin.page.jobs"),
      found:
        jobNumber.test(text) && may("jobs.see")
          ? [{ at: jobAt(text), name: say("admin.job", { number: text }) }]
          : [],
    },
    {
      title: say("admin.find.pages"),
      found: pages
        .filter((page) => isOpen(page, may))
        .map(({ at, title }) => ({ at, name: say(title) }))
        .filter(({ name }) => has(name)),
    },
    {
      title: say("admin.page.settings"),
      found: (text.length < leastLetters ? [] : matching(settings, ({ name, label }) => [name, label])).map(
        ({ name, label, section }) => ({
          at: settingAt(name),
          name: label,
          more: section,
        }),
      ),
    },
    {
      title: say("admin.find.help"),
      found: best(headings, wanted)
        .slice(0, mostHeadings)
        .map(({ at, chapter, heading }) => ({
          help: `/help/${language}/${at.replace(/#top$/, "")}`,
          name: heading,
          more: chapter === heading ? undefined : chapter,
        })),
    },
  ].filter(({ found }) => found.length > 0);
}

/** Hints about acts, for an empty field or the beginning of a word. */
function hintsFor(words: Words, verbs: Verbs, text: string): SearchResult[] {
  return acts.flatMap((act) => {
    const verb = verbs[act].find((each) => plain(each).startsWith(plain(text)));
    const example = words.say(`admin.find.${act}.example`);
    return verb === undefined
      ? []
      : [{ type: `${verb} `, name: example, more: words.say(`admin.find.${act}.what`) }];
  });
}
