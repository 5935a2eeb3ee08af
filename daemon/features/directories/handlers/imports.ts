// Imports users from a list, for the console and the command line.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { AccountChoices } from "../import/account-importer.ts";
import { priceListOf } from "../../printers/index.ts";
import { readSheetApart } from "../../../runtime/sheets/sheet-reader.ts";
import { say } from "../../../words/index.ts";
import type { importRoutes } from "../routes/imports.ts";
import type { Handlers } from "../../../http/handler.ts";
import { rowSentences } from "../../../http/refused-rows.ts";
import { withAnybody } from "../../../http/find-user.ts";
import type { DirectoriesContext } from "../service.ts";
import { raisedCredit } from "../../../http/approvals/act-size.ts";
import { mostShown, previewOf, told } from "../import-view.ts";

export const importHandlers: Handlers<typeof importRoutes, DirectoriesContext> = {
  "POST /api/v1/imports/preview": async ({ importer }, { document, query, language }) => {
    const read = await importer.preview(document, { fields: query.columns, from: query.from });
    return isRefusal(read) ? read : previewOf(read, language);
  },

  "POST /api/v1/imports": {
    measure: async ({ importer }, { document, query }) => {
      const read = await importer.preview(document, { fields: query.columns, from: query.from });
      if (isRefusal(read)) return undefined;
      const { plan, credit: sums } = read;
      return { kind: "import", people: plan.added.length + plan.changed.length, ...raisedCredit(sums) };
    },
    handle: async ({ importer }, { document, query, by, language }) => {
      const imported = await importer.run(document, by, {
        fields: query.columns,
        from: query.from,
        reason: say(language, `import.opening.${query.from}`),
      });
      return isRefusal(imported)
        ? imported
        : {
            ...imported,
            ignored: [...imported.ignored],
            refused: imported.refused.map((row) => told(language, row)),
          };
    },
  },

  "POST /api/v1/imports/accounts/preview": async ({ accountImporter }, { document, query, language }) => {
    const read = await accountImporter.preview(document, choicesOf(query));
    if (isRefusal(read)) return read;
    return {
      ...read,
      columns: read.columns.map((column) => ({ ...column })),
      refused: rowSentences(language, "import.account", read.refused),
    };
  },

  "POST /api/v1/imports/accounts": {
    measure: async ({ accountImporter }, { document, query }) => {
      const read = await accountImporter.preview(document, {
        fields: query.columns,
        kind: query.kind,
        span: query.span,
      });
      return isRefusal(read)
        ? undefined
        : { kind: "import", people: read.members, ...raisedCredit(read.credit) };
    },
    handle: async ({ accountImporter }, { document, query, by, language }) => {
      const imported = await accountImporter.run(document, by, choicesOf(query));
      return isRefusal(imported)
        ? imported
        : { ...imported, refused: rowSentences(language, "import.account", imported.refused) };
    },
  },

  "POST /api/v1/prices/preview": async ({ clock, currency }, { document, query, language }) => {
    const rows = await readSheetApart(document, clock);
    if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
    const { table, prices, refused } = priceListOf(rows, currency, query.columns);
    if (prices.length > mostShown)
      return refuse("bad-input", { field: "file", detail: "too-many", n: mostShown });
    return {
      columns: [...table.columns],
      prices: prices.map(({ row: _row, ...price }) => price),
      refused: rowSentences(language, "import.price", refused),
    };
  },

  "GET /api/v1/imports": async ({ importer, pins }) => ({
    imports: [...(await importer.past())],
    pins: pins.waiting,
  }),

  "DELETE /api/v1/imports/{import}": (deps, { params, query, by }) => {
    const only = query.login === undefined ? undefined : withAnybody(deps, query.login, ({ id }) => id);
    return isRefusal(only) ? only : deps.schoolYear.undo(params.import, by, only);
  },
};

const choicesOf = ({
  columns: fields,
  ...rest
}: { readonly columns?: AccountChoices["fields"] } & Omit<AccountChoices, "fields">) => ({
  fields,
  ...rest,
});
