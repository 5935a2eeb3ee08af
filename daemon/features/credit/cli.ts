// All commands of credit.

export { creditOptions } from "./cli/credit-options.ts";
export { debtCommands } from "./cli/debts.ts";
export { grantCommands } from "./cli/grants.ts";
export { ledgerCommands } from "./cli/ledger.ts";
export { payOutCommands } from "./cli/pay-outs.ts";
export { refundCommands } from "./cli/refund-requests.ts";
export { moneyCommands } from "./cli/top-ups.ts";
export { transferCommand } from "./cli/transfers.ts";
