// Credit that people who left get back.

export const payOuts = {
  "money.pay-out": "credit paid back",
  "money.pay-out-undone": "pay-out canceled",
  "money.card-sale": "card purchase",
  "menu.leavers": "People who left",
  "admin.page.pay-outs": "Credit of people who left",
  "payouts.hint": "Record a transfer here with its reference. Cash goes through an open till.",
  "payouts.none": "No credit to pay back.",
  "payouts.none.hint": "People who left with credit will appear here.",
  "payouts.reference": "Reference of the payment",
  "payouts.act": "Record {amount} as paid back",
  "payouts.done": { one: "{n} person paid back: {amount}.", other: "{n} people paid back: {amount}." },
  "payouts.failed": "{name}: {sentence}",
  "payouts.undo": "Undo this entry",
  "payouts.undo.hint": "The balance changes by {amount}, with today's date.",
  "cli.help.payout": "Credit of people who left",
  "cli.help.payout.list": "List it, for the accountant",
  "cli.help.payout.record": "Record that someone got their credit back",
  "cli.option.reference": "Reference of the payment",
  "cli.no-payouts": "Nobody who left has credit.",
} as const;
