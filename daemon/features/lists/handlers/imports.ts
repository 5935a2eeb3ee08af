// Imports users from a list, for the console and the command line.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { withActiveOrClosedUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { describeRefusedRows } from "../../../http/refused-rows.ts";
import { readSheetInWorker } from "../../../runtime/sheets/sheet-reader.ts";
import { say } from "../../../words/index.ts";
import { parsePriceList } from "../../printers/index.ts";
import type { AccountChoices } from "../account-importer.ts";
import { measureImport, measureUndo } from "../approval-size.ts";
import { buildImportPreview, describeImportResult, maxShownRows } from "../import-view.ts";
import { toImportChoices } from "../year-choices.ts";
import type { importRoutes } from "../routes/imports.ts";
import type { ListsContext } from "../service.ts";

export const importHandlers: Handlers<typeof importRoutes, ListsContext> = {
  "POST /api/v1/imports/preview": async (context, { document, query, language }) => {
    const preview = await context.importer.preview(document, toImportChoices(query));
    return isRefusal(preview) ? preview : buildImportPreview(context, preview, language);
  },

  "POST /api/v1/imports": {
    measure: async (context, { document, query }) => {
      const preview = await context.importer.preview(document, toImportChoices(query));
      return isRefusal(preview) ? undefined : measureImport(context, preview);
    },
    handle: async (context, { document, query, by, language }) => {
      const imported = await context.importer.run(document, by, {
        ...toImportChoices(query),
        reason: say(language, `import.opening.${query.from}`),
      });
      return isRefusal(imported) ? imported : describeImportResult(context, imported, language);
    },
  },

  "POST /api/v1/imports/accounts/preview": async ({ accountImporter }, { document, query, language }) => {
    const preview = await accountImporter.preview(document, toAccountChoices(query));
    if (isRefusal(preview)) return preview;
    const { gifts: _gifts, ...shown } = preview;
    return {
      ...shown,
      columns: preview.columns.map((column) => ({ ...column })),
      refused: describeRefusedRows(language, "import.account", preview.refused),
    };
  },

  "POST /api/v1/imports/accounts": {
    measure: async ({ accountImporter }, { document, query }) => {
      const preview = await accountImporter.preview(document, {
        fields: query.columns,
        kind: query.kind,
        span: query.span,
      });
      return isRefusal(preview) ? undefined : { kind: "import", people: preview.members, ...preview.gifts };
    },
    handle: async ({ accountImporter }, { document, query, by, language }) => {
      const imported = await accountImporter.run(document, by, toAccountChoices(query));
      return isRefusal(imported)
        ? imported
        : { ...imported, refused: describeRefusedRows(language, "import.account", imported.refused) };
    },
  },

  "POST /api/v1/prices/preview": async ({ clock, currency }, { document, query, language }) => {
    const rows = await readSheetInWorker(document, clock);
    if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
    const { table, prices, refused } = parsePriceList(rows, currency, query.columns);
    if (prices.length > maxShownRows)
      return refuse("bad-input", { field: "file", detail: "too-many", n: maxShownRows });
    return {
      columns: [...table.columns],
      prices: prices.map(({ row: _row, ...price }) => price),
      refused: describeRefusedRows(language, "import.price", refused),
    };
  },

  "GET /api/v1/imports": async ({ importer, pins }) => ({
    imports: [...(await importer.past())],
    pins: pins.waiting,
  }),

  "DELETE /api/v1/imports/{import}": {
    measure: async (context, { params }) => {
      const record = await context.importer.findRecord(params.import);
      return record && measureUndo(context, record);
    },
    handle: (context, { params, query, by }) => {
      const onlyUser =
        query.login === undefined ? undefined : withActiveOrClosedUser(context, query.login, ({ id }) => id);
      return isRefusal(onlyUser) ? onlyUser : context.schoolYear.undo(params.import, by, onlyUser);
    },
  },
};

const toAccountChoices = ({
  columns: fields,
  ...rest
}: { readonly columns?: AccountChoices["fields"] } & Omit<AccountChoices, "fields">) => ({
  fields,
  ...rest,
});
