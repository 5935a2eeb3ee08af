// decide: the one function that says what a command does. Pure; reads single keys through the view and writes through it.
import type { CommandId } from "../../domain/ids.ts";
import { removeCloudAccess, setCloudAccess } from "./clouds.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import type { Command, CommandName, Outcome } from "../commands.ts";
import { isSignInCommand } from "../sign-in-commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { grantAllowance, recallAllowance } from "./allowances.ts";
import { refusesBox } from "./authority.ts";
import { correctBooks } from "./book-corrections.ts";
import {
  addJoinToken,
  demoteBox,
  endJoinToken,
  joinBox,
  passOverBox,
  promoteBox,
  raiseLevel,
  recoverCluster,
  removeBox,
  reportBox,
} from "./boxes.ts";
import {
  addCard,
  addQueueToken,
  addScreen,
  endSession,
  openSession,
  removeCard,
  removeCode,
  removeQueueToken,
  removeScreen,
  seeSession,
  setCode,
} from "./credentials.ts";
import { giveCopierCodes, removeCopier, reportCopier, setCopier } from "./copiers.ts";
import { bookCopies } from "./copies.ts";
import { countPrints } from "./counted-prints.ts";
import { declareDead } from "./dead.ts";
import { settleDebt } from "./debts.ts";
import { removeDelegation, setDelegation } from "./delegations.ts";
import { drainJournal, recordBackup } from "./drain.ts";
import {
  acceptJob,
  assignJob,
  cancelJob,
  changeJob,
  claimJob,
  deleteLater,
  warnExpiry,
  describeDocument,
  keepCopy,
  moveJob,
} from "./jobs.ts";
import { chooseNotice, confirmMessage, setNotices, tellRefusal } from "./messages.ts";
import { removeUser } from "./leavers.ts";
import { bookGrants, setGrantPlan } from "./grant-plans.ts";
import { adjust, grantCredit, takeBackGrant, topUp } from "./money.ts";
import { clearOverrun } from "./originals.ts";
import { recordPaymentFinding, settlePaymentFinding, withdrawPaymentFinding } from "./payment-findings.ts";
import {
  beginPayment,
  changePayment,
  creditPayment,
  removePaymentContract,
  reversePayment,
  setPaymentContract,
} from "./payments.ts";
import {
  removePrice,
  removePrinter,
  removeQueue,
  removeTerminal,
  setReaderProfile,
  reportPrinter,
  setPrice,
  setPrinter,
  setQueue,
  setTerminal,
} from "./printing.ts";
import {
  beginNightlyBackup,
  endNightlyBackup,
  removeNightlyBackup,
  setNightlyBackup,
} from "./nightly-backup.ts";
import { eraseUser, setRetention } from "./privacy.ts";
import {
  recordSignIn,
  removeProvider,
  removeSecondFactor,
  setProvider,
  setSecondFactor,
  spendSecondFactor,
} from "./providers.ts";
import { answerOrder, finishOrder, placeOrder, quoteOrder, setPrintRoom } from "./orders.ts";
import { setScanning } from "./scans.ts";
import { payOut, setTransfers, transfer } from "./pay-outs.ts";
import { approveCharge, refund } from "./refund.ts";
import { decideRefund, requestRefund } from "./refund-requests.ts";
import { resetQuota, setQuota } from "./quotas.ts";
import { addPush, claimMailOrders, claimReceivedMail, removePush, reportIncident } from "./mail-orders.ts";
import { reportAlert } from "./alerts.ts";
import { addApiKey, endApiKey, seeApiKey } from "./api-keys.ts";
import { askApproval, endAct, judgeAct, setApprovalRule } from "./approvals.ts";
import { setJobFields } from "./job-fields.ts";
import { removeWebhook, reportWebhook, setWebhook } from "./webhooks.ts";
import { claimReportMail, removeReportMail, setReportMail } from "./report-mails.ts";
import { setRight, setRules } from "./rules.ts";
import { answerOfPast, fingerprintOf, type EarlierRows } from "./repeat.ts";
import { recordRefusal, reserveJob } from "./release.ts";
import { refusesOperator } from "./operators.ts";
import { settleReservation, voidReservation } from "./settle.ts";
import { beginRun, endRun, leaveSource, removeSource, setSource, syncPerson } from "./sources.ts";
import { actAtOpenTill, closeTillPeriods, openTill, reportUnclaimed } from "./till-counts.ts";
import { handOutReceipt, payOutCash, removeTill, setTill, takeBack } from "./tills.ts";
import { removeUnit, setUnit } from "./units.ts";
import { refusesLevel } from "./upgrades.ts";
import {
  addUser,
  changeUser,
  claimBox,
  closeUser,
  countWrongTry,
  forgiveTries,
  initBox,
  recordRestore,
} from "./users.ts";
import { setVat } from "./vat-rule.ts";
import { beginVisit, sellCard } from "./visits.ts";
import { addVouchers, endVouchers, giveVoucher, redeemVoucher } from "./vouchers.ts";

/** Answers a command and leaves its writes in the view. The caller drops the writes of a refusal, but for its receipt. */
export function decide<N extends CommandName>(
  command: Command<N>,
  view: View,
  stamp: Stamp,
  past: EarlierRows = nothingTrimmed,
): Outcome<N> {
  const { id, name } = command;
  // The cluster never books the journal of a removed box, so that a session opened in it counts there alone.
  const staysThere = stamp.preview === true || (stamp.journal !== undefined && isSignInCommand(name));
  const refused = isRemoved(view, stamp) && !staysThere ? refuse("box-removed") : refusesLevel(view, name);
  if (refused) return refused as Outcome<N>;
  if (id === undefined) return act(command, view, stamp, past) as Outcome<N>;
  return once(command, id, view, stamp, past) as Outcome<N>;
}

/** Read by every command, and so compared: none of a box counts that commits after its removal, or after its epoch ended. */
function isRemoved(view: View, { box }: Stamp): boolean {
  view.get(keys.epoch(box));
  return view.get(keys.box(box))?.removed !== undefined;
}

/** Answers where receipts are never trimmed: they alone say what was done. */
const nothingTrimmed: EarlierRows = () => [];

/** Decides a command once for its id: the answer is given again, from its receipt or the ledger, and other content under it is refused. */
function once(command: Command, id: CommandId, view: View, stamp: Stamp, past: EarlierRows): Outcome {
  const fingerprint = fingerprintOf(command);
  const before = view.get(keys.receipt(id));
  if (before)
    return before.fingerprint === fingerprint ? (before.outcome as Outcome) : refuse("command-conflict");
  const answered = answerOfPast(command, past(id));
  if (answered) return answered;
  const outcome = act(command, view, stamp, past);
  // A refusal must stay true while the same command may still be under way at another voter, so its answer is kept. A late release is
  // recognised by its number and may be repeated under the next; a refund has one id for ever, under which another amount may be requested.
  const isFinal =
    !isRefusal(outcome) || (stamp.again === true && command.name !== "reserve" && command.name !== "refund");
  if (isFinal) view.put(keys.receipt(id), { fingerprint, outcome, at: stamp.at });
  return outcome;
}

const act = (command: Command, view: View, stamp: Stamp, past: EarlierRows): Outcome =>
  refusesBox(command, view, stamp) ??
  refusesOperator(command, view, stamp, past) ??
  deciders[command.name](command as never, view, stamp, past);

/** A command without a decision does not compile. */
const deciders: {
  readonly [N in CommandName]: (
    command: Command<N>,
    view: View,
    stamp: Stamp,
    past: EarlierRows,
  ) => Outcome<N>;
} = {
  "init-box": initBox,
  "add-join-token": addJoinToken,
  "end-join-token": endJoinToken,
  "join-box": joinBox,
  "report-box": reportBox,
  "promote-box": promoteBox,
  "demote-box": demoteBox,
  "remove-box": removeBox,
  "recover-cluster": recoverCluster,
  "pass-over-box": passOverBox,
  "raise-level": raiseLevel,
  "claim-box": claimBox,
  "add-user": addUser,
  "change-user": changeUser,
  "close-user": closeUser,
  "begin-visit": beginVisit,
  "sell-card": sellCard,
  "set-unit": setUnit,
  "remove-unit": removeUnit,
  "set-quota": setQuota,
  "reset-quota": resetQuota,
  "set-right": setRight,
  "set-report-mail": setReportMail,
  "remove-report-mail": removeReportMail,
  "claim-report-mail": claimReportMail,
  "add-api-key": addApiKey,
  "end-api-key": endApiKey,
  "see-api-key": seeApiKey,
  "set-webhook": setWebhook,
  "remove-webhook": removeWebhook,
  "report-webhook": reportWebhook,
  "set-job-fields": setJobFields,
  "set-approval-rule": setApprovalRule,
  "ask-approval": askApproval,
  "judge-act": judgeAct,
  "end-act": endAct,
  "report-incident": reportIncident,
  "report-alert": reportAlert,
  "claim-mail-orders": claimMailOrders,
  "add-push": addPush,
  "remove-push": removePush,
  "claim-received-mail": claimReceivedMail,
  "set-rules": setRules,
  "set-delegation": setDelegation,
  "remove-delegation": removeDelegation,
  "set-source": setSource,
  "remove-source": removeSource,
  "begin-run": beginRun,
  "end-run": endRun,
  "sync-person": syncPerson,
  "leave-source": leaveSource,
  "set-provider": setProvider,
  "remove-provider": removeProvider,
  "record-sign-in": recordSignIn,
  "set-cloud-access": setCloudAccess,
  "remove-cloud-access": removeCloudAccess,
  "set-second-factor": setSecondFactor,
  "remove-second-factor": removeSecondFactor,
  "spend-second-factor": spendSecondFactor,
  "set-retention": setRetention,
  "erase-user": eraseUser,
  "remove-user": removeUser,
  "add-card": addCard,
  "remove-card": removeCard,
  "set-code": setCode,
  "remove-code": removeCode,
  "add-queue-token": addQueueToken,
  "remove-queue-token": removeQueueToken,
  "open-session": openSession,
  "see-session": seeSession,
  "end-session": endSession,
  "add-screen": addScreen,
  "remove-screen": removeScreen,
  "count-wrong-try": countWrongTry,
  "forgive-tries": forgiveTries,
  "record-restore": recordRestore,
  "set-notices": setNotices,
  "choose-notice": chooseNotice,
  "tell-refusal": tellRefusal,
  "confirm-message": confirmMessage,
  "record-refusal": recordRefusal,
  "set-till": setTill,
  "remove-till": removeTill,
  "open-till": openTill,
  "empty-till": actAtOpenTill,
  "close-till": actAtOpenTill,
  "close-till-periods": closeTillPeriods,
  "report-unclaimed": reportUnclaimed,
  "hand-out-receipt": handOutReceipt,
  "take-back": takeBack,
  "pay-out-cash": payOutCash,
  "set-vat": setVat,
  "correct-books": correctBooks,
  "add-vouchers": addVouchers,
  "end-vouchers": endVouchers,
  "redeem-voucher": redeemVoucher,
  "give-voucher": giveVoucher,
  "top-up": topUp,
  adjust,
  "grant-credit": grantCredit,
  "take-back-grant": takeBackGrant,
  "book-grants": bookGrants,
  "set-grant-plan": setGrantPlan,
  refund,
  "set-payment-contract": setPaymentContract,
  "remove-payment-contract": removePaymentContract,
  "begin-payment": beginPayment,
  "change-payment": changePayment,
  "credit-payment": creditPayment,
  "reverse-payment": reversePayment,
  "record-payment-finding": recordPaymentFinding,
  "withdraw-payment-finding": withdrawPaymentFinding,
  "settle-payment-finding": settlePaymentFinding,
  "request-refund": requestRefund,
  "decide-refund": decideRefund,
  "pay-out": payOut,
  "settle-debt": settleDebt,
  transfer,
  "set-transfers": setTransfers,
  "set-print-room": setPrintRoom,
  "set-scanning": setScanning,
  "place-order": placeOrder,
  "quote-order": quoteOrder,
  "answer-order": answerOrder,
  "finish-order": finishOrder,
  "set-printer": setPrinter,
  "report-printer": reportPrinter,
  "remove-printer": removePrinter,
  "set-queue": setQueue,
  "remove-queue": removeQueue,
  "set-price": setPrice,
  "remove-price": removePrice,
  "set-terminal": setTerminal,
  "remove-terminal": removeTerminal,
  "set-copier": setCopier,
  "remove-copier": removeCopier,
  "report-copier": reportCopier,
  "give-copier-codes": giveCopierCodes,
  "book-copies": bookCopies,
  "clear-overrun": clearOverrun,
  "set-reader-profile": setReaderProfile,
  "accept-job": acceptJob,
  "describe-document": describeDocument,
  "change-job": changeJob,
  "claim-job": claimJob,
  "assign-job": assignJob,
  "approve-charge": approveCharge,
  "move-job": moveJob,
  "cancel-job": cancelJob,
  "warn-expiry": warnExpiry,
  "count-prints": countPrints,
  "delete-later": deleteLater,
  "keep-copy": keepCopy,
  reserve: reserveJob,
  settle: settleReservation,
  void: voidReservation,
  "grant-allowance": grantAllowance,
  "recall-allowance": recallAllowance,
  drain: drainJournal,
  "record-backup": recordBackup,
  "set-nightly-backup": setNightlyBackup,
  "remove-nightly-backup": removeNightlyBackup,
  "begin-nightly-backup": beginNightlyBackup,
  "end-nightly-backup": endNightlyBackup,
  "declare-dead": declareDead,
};
