// All routes of credit.
import { bookMistakeRoutes } from "./routes/book-mistakes.ts";
import { debtRoutes } from "./routes/debts.ts";
import { entryRoutes } from "./routes/entries.ts";
import { giftRoutes } from "./routes/gifts.ts";
import { grantRoutes } from "./routes/grants.ts";
import { ledgerRoutes } from "./routes/ledger.ts";
import { payOutRoutes } from "./routes/pay-outs.ts";
import { receiptRoutes } from "./routes/receipts.ts";
import { refundRequestRoutes } from "./routes/refund-requests.ts";
import { suspenseRoutes } from "./routes/suspense.ts";
import { topUpRoutes } from "./routes/top-ups.ts";
import { transferRoutes } from "./routes/transfers.ts";
import { vatRuleRoutes } from "./routes/vat-rule.ts";

export { creditParts, lastDay } from "./routes/grants.ts";
export { statementRow, verification } from "./routes/ledger.ts";
export { jobMoney, movedCharge, plannedMove } from "./routes/refunds.ts";

export const routes = {
  ...bookMistakeRoutes,
  ...debtRoutes,
  ...entryRoutes,
  ...refundRequestRoutes,
  ...giftRoutes,
  ...grantRoutes,
  ...ledgerRoutes,
  ...receiptRoutes,
  ...suspenseRoutes,
  ...topUpRoutes,
  ...payOutRoutes,
  ...transferRoutes,
  ...vatRuleRoutes,
};
