// Rows of the ledger that were written wrongly: listed, and corrected by entries that name them.
import { correctMistakes, mistakeView, sumVat } from "../book-mistakes.ts";
import { correctionFor } from "../../../domain/book-mistakes.ts";
import type { bookMistakeRoutes } from "../routes/book-mistakes.ts";
import type { Handlers } from "../../../http/handler.ts";

export const bookMistakeHandlers: Handlers<typeof bookMistakeRoutes> = {
  "GET /api/v1/ledger/mistakes": async (deps, { query: { skip, limit } }) => {
    const all = await deps.books.mistakes();
    return {
      mistakes: all.slice(skip, skip + limit).map((mistake) => mistakeView(deps, mistake)),
      total: all.length,
      correctable: all.filter(correctionFor).length,
      vat: sumVat(all),
    };
  },

  "POST /api/v1/ledger/corrections": (deps, { body, by }) => correctMistakes(deps, body.row, by),
};
