// Command `refund`: lists and decides the refunds that users ask for.
import { command, noun, reasonOption, text } from "#cli/declare.ts";
import { describeDecision } from "#words/money/refunds.ts";

export const refundCommands = noun("refund", [
  command("list", {
    route: "GET /api/v1/refund-requests",
    show: ({ say, money, language }, { requests }) => [
      requests.length === 0 && say("cli.no-refunds"),
      requests.map((request) =>
        [
          request.login,
          say("refunds.pages", { n: request.pages, printed: request.printed }),
          money(request.amount),
          describeDecision({ language, money }, request),
          request.reason,
          request.reservation,
        ].join("  "),
      ),
    ],
  }),
  command("give <reservation>", {
    options: {
      reason: reasonOption.required(),
      pages: text("cli.option.refund-pages").parse(Number),
      color: text("cli.option.refund-color").parse(Number).as("colorPages"),
    },
    route: "PUT /api/v1/refund-requests/{reservation}",
    show: ({ say, money }, { login, decision }) =>
      decision?.granted
        ? say("cli.job-refunded-pages", { n: decision.pages ?? 0 })
        : say("cli.refund-decided", { login, amount: money(decision?.amount ?? 0) }),
  }),
  command("refuse <reservation>", {
    options: { reason: reasonOption.required() },
    route: "PUT /api/v1/refund-requests/{reservation}",
    input: ({ reason }) => ({ reason, amount: 0 }),
    show: ({ say }, { login, decision }) =>
      decision?.granted
        ? say("cli.job-refunded-pages", { n: decision.pages ?? 0 })
        : say("cli.refund-refused", { login }),
  }),
]);
