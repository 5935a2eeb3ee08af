// Credit that users give to each other.

export const transfers = {
  "refused.transfers-off": "You can't give credit to others here.",
  "detail.yourself": "choose someone else",
  "money.transfer": "credit given",
  "pay.give": "Give credit",
  "pay.give.hint": "From your credit to someone else's.",
  "pay.give.to": "Recipient's login",
  "pay.give.to.needed": "Enter their login first.",
  "pay.give.other": "A different sum",
  "pay.give.act": "Give {amount}",
  "pay.give.receiver": "For {name} ({login})",
  "message.gift": "{name} gave you {amount} of credit.",
  "message.gift.subject": "Credit received",
  "pay.given": "{amount} given to {login}.",
  "transfers.open": "People may give credit to each other",
  "cli.help.transfer": "Let people give credit to each other: on or off",
  "cli.transfers-on": "People may give credit to each other.",
  "cli.transfers-off": "People can't give credit to each other.",
} as const;
