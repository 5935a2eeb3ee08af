// Tous les textes français du crédit.
import { chargeMoves } from "./words/charge-moves.fr.ts";
import { debts } from "./words/debts.fr.ts";
import { grants } from "./words/grants.fr.ts";
import { origins } from "./words/origins.fr.ts";
import { payOuts } from "./words/pay-outs.fr.ts";
import { refundRequests } from "./words/refund-requests.fr.ts";
import { suspense } from "./words/suspense.fr.ts";
import { transfers } from "./words/transfers.fr.ts";

export const words = {
  ...chargeMoves,
  ...debts,
  ...grants,
  ...origins,
  ...refundRequests,
  ...payOuts,
  ...suspense,
  ...transfers,
};
