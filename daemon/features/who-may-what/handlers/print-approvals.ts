// Requests for the approval of a print, and their answers.
import type { Handlers } from "../../../http/handler.ts";
import { listOpenPrintApprovals, listPrintsToApprove, requestOwnApproval } from "../print-approvals.ts";
import type { printApprovalRoutes } from "../routes/print-approvals.ts";

export const printApprovalHandlers: Handlers<typeof printApprovalRoutes> = {
  "POST /api/v1/me/jobs/{job}/approval": (core, { me, params: { job }, body: { printer }, by }) =>
    requestOwnApproval(core, me, { job, printer, by }),

  "GET /api/v1/me/approvals": (core, { me }) => ({ requests: listPrintsToApprove(core, me) }),

  "POST /api/v1/me/approvals/{job}": (core, { me, params: { job }, body, by }) =>
    core.accounting.execute({ name: "answer-print-approval", by, user: me.id, job, ...body }),

  "GET /api/v1/print-approvals": (core) => ({ requests: listOpenPrintApprovals(core) }),

  "POST /api/v1/print-approvals/{job}": (core, { params: { job }, body, by }) =>
    core.accounting.execute({ name: "answer-print-approval", by, job, ...body }),
};
