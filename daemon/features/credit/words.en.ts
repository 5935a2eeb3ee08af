// All English texts of credit.
import { chargeMoves } from "./words/charge-moves.en.ts";
import { debts } from "./words/debts.en.ts";
import { grants } from "./words/grants.en.ts";
import { origins } from "./words/origins.en.ts";
import { payOuts } from "./words/pay-outs.en.ts";
import { refundRequests } from "./words/refund-requests.en.ts";
import { suspense } from "./words/suspense.en.ts";
import { transfers } from "./words/transfers.en.ts";

export const words = {
  ...chargeMoves,
  ...debts,
  ...grants,
  ...origins,
  ...refundRequests,
  ...payOuts,
  ...suspense,
  ...transfers,
} as const;
