// Command `print-approval`: lists the prints that wait for a yes, and answers as an administrator.
import { command, noun, text, usageError } from "#cli/declare.ts";

const options = {
  request: text("cli.option.print-request").parse(parseRequest),
  reason: text("print-approval.word"),
};

export const printApprovalCommands = noun("print-approval", [
  command("list", {
    route: "GET /api/v1/print-approvals",
    show: ({ say, list }, { requests }) =>
      list(requests, "cli.print-approval.none", [
        ["print-approval.head.request", ({ job, number }) => `${job}/${number}`],
        ["print-approval.head.owner", "login"],
        ["print-approval.head.pages", "impressions", "right"],
        ["print-approval.head.color", "impressionsColor", "right"],
        ["print-approval.head.price", { money: "price" }, "right"],
        [
          "print-approval.head.approver",
          ({ approver }) => approver.name ?? say(`rule.approver.${approver.kind}`),
        ],
        ["", ({ colorEstimated }) => (colorEstimated ? say("job.color-estimated.short") : "")],
      ]),
  }),
  command("approve <request>", {
    options,
    route: "POST /api/v1/print-approvals/{job}",
    input: ({ request, reason }) => ({ number: request.number, approves: true, reason }),
    done: "cli.print-approval.approved",
  }),
  command("decline <request>", {
    options,
    route: "POST /api/v1/print-approvals/{job}",
    input: ({ request, reason }) => ({ number: request.number, approves: false, reason }),
    done: "cli.print-approval.declined",
  }),
]);

/** The request is named with its number, so that the answer holds only for the terms that were listed. */
function parseRequest(text: string): { job: string; number: number } {
  const [, job, number] = /^([\da-f-]{36}(?:-rest\d+)?)\/(\d+)$/.exec(text) ?? [];
  if (job === undefined) throw usageError("cli.usage.print-request", { text });
  return { job, number: Number(number) };
}
