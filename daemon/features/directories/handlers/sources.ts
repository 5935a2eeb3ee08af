// Sources of people, for the console and the command line.
import { defined } from "../../../domain/defined.ts";
import type { SourceName } from "../../../domain/ids.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Source, SourceRun } from "../../../domain/source.ts";
import { directoryOptions, presets, presetValues } from "../sources/directory-options.ts";
import { listOptions, type ListOptions } from "../sources/list-options.ts";
import type { CheckedPerson, PersonProblem } from "../sources/source-person.ts";
import {
  isSourceProblem,
  type SourceProblem,
  type SourceProblemCode,
  sourceProblems,
} from "../sources/source-problem.ts";
import { type Language, say } from "../../../words/index.ts";
import type { SourceProblemView, SourceView, sourceRoutes } from "../routes/sources.ts";
import type { Handlers } from "../../../http/handler.ts";
import { type ActSize, sumOf } from "../../../http/approvals/act-size.ts";
import type { DirectoriesContext } from "../service.ts";

const mostNames = 100;
const mostRefused = 1_000;

export const sourceHandlers: Handlers<typeof sourceRoutes, DirectoriesContext> = {
  "GET /api/v1/sources": (deps, { language }) => ({
    sources: deps.accounting.ask({ name: "sources" }).map((source) => sourceView(deps, source, language)),
    presets: presets.map((name) => ({ name, ...presetValues[name] })),
  }),

  "GET /api/v1/sources/{source}": (deps, { params, language }) => {
    const source = deps.accounting.ask({ name: "source", source: params.source });
    if (!source) return unknown(params.source);
    return {
      source: sourceView(deps, source, language),
      refused: told(language, deps.sources.problems(source.name)),
    };
  },

  "PUT /api/v1/sources/{source}": {
    measure: (deps, { params, body }) => body.list && listedCredit(deps, params.source, body.list),
    handle: async (deps, { params, body, by, language }) => {
      const before = deps.accounting.ask({ name: "source", source: params.source });
      const { directory, list, password, version, ...rest } = body;
      const options = directory ?? (list && { box: deps.box, ...list });
      const kind = directory ? "directory" : list ? "list" : before?.kind;
      if (kind === undefined || (directory && list)) return refuse("bad-input", { field: "directory" });
      const set = await deps.accounting.propose({
        name: "set-source",
        by,
        source: {
          name: params.source,
          kind,
          ...rest,
          ...(options ? { options } : {}),
          ...sealed(deps, password),
        },
        ...defined({ version }),
      });
      return isRefusal(set) ? set : sourceView(deps, set, language);
    },
  },

  "DELETE /api/v1/sources/{source}": async (deps, { params, by }) => {
    const source = deps.accounting.ask({ name: "source", source: params.source });
    return source
      ? deps.accounting.propose({ name: "remove-source", by, source: source.name })
      : unknown(params.source);
  },

  "POST /api/v1/sources/trial": async (deps, { body, language }) => {
    const { directory, password, source = "" } = body;
    const kept = deps.accounting.ask({ name: "source", source: source as SourceName })?.secret;
    const tried = await deps.sources.try(
      directory,
      password ?? (kept === undefined ? undefined : deps.secrets.unseal(kept)),
    );
    if (isSourceProblem(tried)) return { problem: problemView(language, tried), people: [], attributes: [] };
    return {
      people: tried.people.map((each) => triedPerson(language, each)),
      attributes: [...tried.attributes].map(([name, example]) => ({ name, example })),
    };
  },

  "POST /api/v1/sources/{source}/preview": async (deps, { params, language }) => {
    const source = deps.accounting.ask({ name: "source", source: params.source });
    if (!source) return unknown(params.source);
    const read = await deps.sources.preview(source);
    const some = (names: readonly string[]) => ({ n: names.length, names: names.slice(0, mostNames) });
    const none = some([]);
    if (isSourceProblem(read))
      return {
        problem: problemView(language, read),
        read: 0,
        added: none,
        changed: none,
        left: none,
        asks: false,
        refused: [],
      };
    return {
      read: read.read,
      added: some(read.added),
      changed: some(read.changed),
      left: some(read.left.map(({ name }) => name)),
      asks: read.asks,
      refused: told(language, read.problems),
    };
  },

  "POST /api/v1/sources/{source}/runs": async (deps, { params, body, by, language }) => {
    const begun = await deps.sources.run(params.source, { by, ...body });
    const source = deps.accounting.ask({ name: "source", source: params.source });
    return isRefusal(begun) ? begun : source ? sourceView(deps, source, language) : unknown(params.source);
  },

  "POST /api/v1/sources/{source}/file": {
    measure: (deps, { params: { source }, document }) => {
      const options = listOptions.safeParse(deps.accounting.ask({ name: "source", source })?.options).data;
      return listedCredit(deps, source, options ?? { file: source }, document);
    },
    handle: async (deps, { params, by, document, language }) => {
      const { accounting, box, sources } = deps;
      const before = accounting.ask({ name: "source", source: params.source });
      if (before?.kind === "directory")
        return refuse("already-exists", { kind: "source", name: params.source });
      const file = (before && listOptions.safeParse(before.options).data?.file) ?? params.source;
      const kept = await sources.keepFile(file, document);
      if (kept) return kept;
      const options = { ...before?.options, box, file };
      const source = await accounting.propose({
        name: "set-source",
        by,
        source: { name: params.source, kind: "list", options },
      });
      if (isRefusal(source)) return source;
      const begun = await sources.run(params.source, { by, full: true });
      return isRefusal(begun) ? begun : sourceView(deps, source, language);
    },
  },
};

const unknown = (name: string) => refuse("no-such-thing", { kind: "source", name });

const sealed = (
  { secrets }: DirectoriesContext,
  password: string | undefined,
): Pick<Source, "secret"> | object =>
  password === undefined ? {} : { secret: password === "" ? "" : secrets.seal(password) };

function sourceView(deps: DirectoriesContext, source: Source, language: Language): SourceView {
  const run = deps.accounting.ask({ name: "run", source: source.name });
  const { name, title, kind, order, domains = [], paused = false, secret, options, version = 1 } = source;
  const directory = kind === "directory" ? directoryOptions.safeParse(options).data : undefined;
  const list = kind === "list" ? listOptions.safeParse(options).data : undefined;
  return {
    name,
    kind,
    order,
    domains: [...domains],
    paused,
    password: secret !== undefined,
    version,
    ...defined({ title }),
    ...(directory ? { directory } : {}),
    ...(list ? { list } : {}),
    ...(run ? { run: runView(deps, run, language) } : {}),
  };
}

function runView(
  deps: DirectoriesContext,
  run: SourceRun,
  language: Language,
): NonNullable<SourceView["run"]> {
  const { endedAt, counts, problem, awaits } = run;
  const progress = endedAt === undefined ? deps.sources.progress(run.source) : undefined;
  const code = codeOf(problem);
  return {
    run: run.run,
    full: run.full,
    startedAt: run.startedAt,
    ...defined({ endedAt }),
    ...(progress ? { progress } : {}),
    ...(counts ? { counts: { ...counts } } : {}),
    ...(code
      ? { problem: problemView(language, { problem: code, ...defined({ detail: run.detail }) }) }
      : {}),
    ...defined({ awaits }),
  };
}

const codeOf = (problem: string | undefined): SourceProblemCode | undefined =>
  sourceProblems.find((each) => each === problem);

/** Sentence for the problem of a run; a newer box may have one that this box does not know. */
export const problemSentence = (language: Language, problem: string, detail = ""): string =>
  say(language, `source.problem.${codeOf(problem) ?? "broken-off"}`, { detail });

function problemView(language: Language, { problem: code, detail = "" }: SourceProblem): SourceProblemView {
  const isCertificate =
    code === "certificate-unknown" || code === "certificate-changed" || code === "certificate-name";
  return {
    code,
    sentence: say(language, `source.problem.${code}`, { detail }),
    ...(isCertificate && detail !== "" ? { fingerprint: detail } : {}),
  };
}

const told = (language: Language, problems: readonly PersonProblem[]) =>
  problems
    .slice(0, mostRefused)
    .map(({ row, why, what }) => ({ row, why: say(language, `import.why.${why}`, { what }) }));

function triedPerson(language: Language, { person, problems }: CheckedPerson) {
  const { id = "", login = problems[0]?.row ?? "", fields = {}, cards = [], disabled = false } = person ?? {};
  const { name = "", email, department, site, groups = [], activities = [] } = fields;
  return {
    id,
    login,
    name,
    groups: [...groups],
    activities: [...activities],
    cards: [...cards],
    disabled,
    ...defined({ email, department, site }),
    problems: told(language, problems).map(({ why }) => why),
  };
}

/** Credit in the list of a source. A list that gives nothing new, as each night, is never held back. */
export async function listedCredit(
  { sources }: DirectoriesContext,
  source: SourceName,
  options: ListOptions,
  document?: AsyncIterable<Uint8Array>,
): Promise<ActSize | undefined> {
  const due = await sources.dueCredits(source, options, document);
  return due.length === 0 ? undefined : { kind: "import", people: due.length, amount: sumOf(due) };
}
