// All routes of credit.
import { bookMistakeRoutes } from "./routes/book-mistakes.ts";
import { debtRoutes } from "./routes/debts.ts";
import { entryRoutes } from "./routes/entries.ts";
import { givenBackRoutes } from "./routes/given-back.ts";
import { grantRoutes } from "./routes/grants.ts";
import { ledgerRoutes } from "./routes/ledger.ts";
import { receiptRoutes } from "./routes/receipts.ts";
import { topUpRoutes } from "./routes/top-ups.ts";

export const routes = {
  ...bookMistakeRoutes,
  ...debtRoutes,
  ...entryRoutes,
  ...givenBackRoutes,
  ...grantRoutes,
  ...ledgerRoutes,
  ...receiptRoutes,
  ...topUpRoutes,
};
