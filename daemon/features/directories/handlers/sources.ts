// Sources of people, for the console and the command line.
import type { Core } from "../../../core.ts";
import { runUploadedList } from "../sources/uploaded-list.ts";
import { problemView, runPreviewView, sourceView, told, triedPerson } from "../source-view.ts";
import { defined } from "../../../domain/defined.ts";
import type { SourceName } from "../../../domain/ids.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Source } from "../../../domain/source.ts";
import { directoryPresets } from "../../../domain/person-fields.ts";
import { presetValues } from "../sources/directory-options.ts";
import { listOptions } from "../sources/list-options.ts";
import { isSourceProblem } from "../sources/source-problem.ts";
import type { sourceRoutes } from "../routes/sources.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { DirectoriesContext } from "../service.ts";
import { listedCredit } from "../sources/listed-credit.ts";

export const sourceHandlers: Handlers<typeof sourceRoutes, DirectoriesContext> = {
  "GET /api/v1/sources": (deps, { language }) => ({
    sources: deps.accounting.query({ name: "sources" }).map((source) => sourceView(deps, source, language)),
    presets: directoryPresets.map((name) => ({ name, ...presetValues[name] })),
  }),

  "GET /api/v1/sources/{source}": (deps, { params, language }) => {
    const source = deps.accounting.query({ name: "source", source: params.source });
    if (!source) return unknown(params.source);
    return {
      source: sourceView(deps, source, language),
      refused: told(language, deps.sources.problems(source.name)),
    };
  },

  "PUT /api/v1/sources/{source}": {
    measure: (deps, { params, body }) => body.list && listedCredit(deps, params.source, body.list),
    handle: async (deps, { params, body, by, language }) => {
      const before = deps.accounting.query({ name: "source", source: params.source });
      const { directory, list, password, version, ...rest } = body;
      const options = directory ?? (list && { box: deps.box, ...list });
      const kind = directory ? "directory" : list ? "list" : before?.kind;
      if (kind === undefined || (directory && list)) return refuse("bad-input", { field: "directory" });
      const set = await deps.accounting.execute({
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
    const source = deps.accounting.query({ name: "source", source: params.source });
    return source
      ? deps.accounting.execute({ name: "remove-source", by, source: source.name })
      : unknown(params.source);
  },

  "POST /api/v1/sources/trial": async (deps, { body, language }) => {
    const { directory, password, source = "" } = body;
    const kept = deps.accounting.query({ name: "source", source: source as SourceName })?.secret;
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
    const source = deps.accounting.query({ name: "source", source: params.source });
    if (!source) return unknown(params.source);
    return runPreviewView(await deps.sources.preview(source), language);
  },

  "POST /api/v1/sources/{source}/runs": async (deps, { params, body, by, language }) => {
    const begun = await deps.sources.run(params.source, { by, ...body });
    const source = deps.accounting.query({ name: "source", source: params.source });
    return isRefusal(begun) ? begun : source ? sourceView(deps, source, language) : unknown(params.source);
  },

  "POST /api/v1/sources/{source}/file": {
    measure: (deps, { params: { source }, document }) => {
      const options = listOptions.safeParse(deps.accounting.query({ name: "source", source })?.options).data;
      return listedCredit(deps, source, options ?? { file: source }, document);
    },
    handle: async (deps, { params, by, document, language }) => {
      const source = await runUploadedList(deps, params.source, document, by);
      return isRefusal(source) ? source : sourceView(deps, source, language);
    },
  },
};

const unknown = (name: string) => refuse("no-such-thing", { kind: "source", name });

const sealed = ({ secrets }: Core, password: string | undefined): Pick<Source, "secret"> | object =>
  password === undefined ? {} : { secret: password === "" ? "" : secrets.seal(password) };
