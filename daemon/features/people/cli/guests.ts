// Commands `guest`: create and list temporary accounts, each with a code to hand to the guest.
import { amount, choice, command, noun } from "#cli/declare.ts";
import { untilOption } from "#cli/until.ts";
import { newCreditOrigins } from "#domain/money/credit-origin.ts";
import { readUsers } from "./users.ts";

export const guestCommands = noun({ name: "guest", alias: "guests" }, [
  command("add [name]", {
    options: {
      until: untilOption.required(),
      credit: amount("cli.option.credit"),
      "credit-as": choice(newCreditOrigins, "cli.option.guest-credit-as").with({ implies: "credit" }),
    },
    route: "POST /api/v1/guests",
    show: ({ say, money, date, pairs }, { user, code, page }) => [
      pairs([
        ["guest.slip.login", user.login],
        ["guest.slip.code", code],
        ["guest.slip.until", date(user.endsAt ?? 0)],
        ["guest.slip.credit", money(user.balance)],
      ]),
      say("guest.slip.send", { page }),
      say("guest.slip.print"),
    ],
  }),
  command("list", {
    async run(context) {
      const value = await readUsers(context, { guests: true });
      const lines = context.list(value.users, "guest.none", [
        ["cli.head.login", "login"],
        ["cli.head.name", "name"],
        ["guest.slip.until", { date: "endsAt" }],
        ["thing.balance", { money: "balance" }, "right"],
      ]);
      return { value, lines };
    },
  }),
]);
