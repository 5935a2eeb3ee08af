// Makes files of reports in the background, and keeps them for a day for the user who asked.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { mediaTypes, reportFile } from "../files.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { say } from "../../../words/index.ts";
import type { ReportFileView, reportFileRoutes } from "../routes/report-files.ts";
import type { FileAnswer, Handlers } from "../../../http/handler.ts";
import { longReport, mostPdfRows, rowsOf } from "./reports.ts";
import { siteName } from "../site-name.ts";
import type { ReportsContext } from "../service.ts";

interface KeptFile extends ReportFileView {
  readonly by: string;
  readonly file?: FileAnswer;
}

/** Some megabytes each: the oldest make room. */
const mostFiles = 20;
const keptMs = 24 * 60 * 60_000;

/** Files of each box; they end with its run. */
const filesOf = new WeakMap<ReportsContext["settings"], Map<string, KeptFile>>();

function filesIn({ settings, clock }: ReportsContext): Map<string, KeptFile> {
  const files = filesOf.get(settings) ?? new Map<string, KeptFile>();
  filesOf.set(settings, files);
  for (const { id, at } of files.values()) if (clock.now() - at > keptMs) files.delete(id);
  return files;
}

const viewOf = ({ by: _by, file: _file, ...view }: KeptFile): ReportFileView => view;

export const reportFileHandlers: Handlers<typeof reportFileRoutes, ReportsContext> = {
  "GET /api/v1/report-files": (deps, { by }) => ({
    files: [...filesIn(deps).values()]
      .filter((file) => file.by === by.name)
      .toReversed()
      .map(viewOf),
  }),

  "POST /api/v1/report-files": async (deps, { body: { report, as, query = {} }, by, language }) => {
    const found = await longReport(deps, report, query, language);
    if (isRefusal(found)) return found;
    const { table, more } = found;
    if (as === "pdf" && rowsOf(table) > mostPdfRows)
      return refuse("bad-input", { field: "file", detail: "report-too-long", n: mostPdfRows });
    const files = filesIn(deps);
    const at = deps.clock.now();
    const name = `${report}-${table.from}-${table.to}.${as}`;
    const begun: KeptFile = {
      id: uuidv7(at, deps.random),
      name,
      title: table.title,
      at,
      part: 0,
      isReady: false,
      by: by.name,
    };
    const put = (change: Partial<KeptFile>): void =>
      void files.set(begun.id, { ...(files.get(begun.id) ?? begun), ...change });
    put({});
    for (const id of [...files.keys()].slice(0, -mostFiles)) files.delete(id);
    const site = await siteName(deps);
    reportFile({ table, as, language, site }, { more, tell: (part) => put({ part }) }).then(
      (made) => put({ part: 1, isReady: true, file: { name, type: mediaTypes[as], body: made } }),
      (error: unknown) => {
        deps.log.error("the file of a report was not made", { error });
        put({ sentence: say(language, "report.file.failed") });
      },
    );
    return viewOf(begun);
  },

  "GET /api/v1/report-files/{file}": (deps, { params, by }) => {
    const found = filesIn(deps).get(params.file);
    return found?.by === by.name && found.file
      ? found.file
      : refuse("no-such-thing", { kind: "report", name: params.file });
  },
};
