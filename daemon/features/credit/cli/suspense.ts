// Commands `ledger suspense` and `ledger clear`: list the rows of the suspense account, and clear one.
import { choice, command, text } from "#cli/declare.ts";
import { clearingWays } from "#domain/money/suspense.ts";

export const suspenseVerbs = [
  command("suspense", {
    route: "GET /api/v1/ledger/suspense",
    show: ({ say, money, table }, { rows, count, total }) =>
      count === 0
        ? say("suspense.none")
        : [
            table(rows, [
              ["cli.head.date", { date: "at" }],
              ["held.head.person", ({ person }) => person?.login ?? say("held.unknown")],
              ["suspense.head.payer", "payer"],
              ["suspense.head.box", "box"],
              ["cli.head.amount", { money: "amount" }, "right"],
              ["cli.head.reason", ({ reason }) => say(`suspense.why.${reason}`)],
              ["cli.head.id", "row"],
            ]),
            count > rows.length && say("held.more", { n: count - rows.length }),
            say("suspense.total", { n: count, amount: money(total) }),
          ],
  }),
  command("clear <row> <how>", {
    options: { how: choice(clearingWays), reason: text("suspense.reason").required() },
    route: "POST /api/v1/ledger/suspense/clearings",
    repeat: "by-key",
    done: "suspense.cleared",
  }),
];
