// English texts for the money in an imported list.
export const listedCredit = {
  "import.reason.taken": "Payment from a list",
  "import.reason.offered": "Gift from a list",
  "import.credit.due": "To book now",
  "import.credit.booked": "Booked now",
  "import.credit.already": "Booked already",
  "import.credit.refused": "Refused",
  "import.credit.credits": "Credits in the list",
  "import.credit.debts": "Debts in the list",
  "import.credit.runningTotals": "Spent by unlimited accounts, not carried over",
  "import.credit.unreadable": {
    one: "{n} amount can't be read, and is in no sum.",
    other: "{n} amounts can't be read, and are in no sum.",
  },
  "import.credit.already.row": "Row {row} · {login} got {amount} on {date}.",
  "import.credit.newcomers": "Money goes to new accounts: {logins}. Check the spelling.",
  "import.credit.overlap":
    "An earlier list had {n} of these amounts too. If this one replaces it, undo the earlier import.",
  "import.credit.name": "Name of this list",
  "import.credit.name.hint": "Such as “March 2027, cheques”. Use the same name only to correct this list.",
  "import.credit.again": "This is new money: book it too",
  "import.credit.corrected": "{login}: {after} instead of {before}.",
  "import.why.credit-spent": "Too little credit is left to take the difference back from {what}.",
  "import.why.credit-kept": "Nothing is taken back from {what} until the skipped rows are corrected.",
  "detail.list-name": "only payments and gifts have one",
  "detail.list-other-kind": "a list of the other kind, payments or gifts, has it. Choose another",
  "detail.list-no-amounts": "no column is known to hold the amounts. Name it “Amount”",
  "cli.option.list-name": "The name of a list of payments or gifts; sent again, it books only the difference",
  "import.credit.count": { one: "{n} amount to book", other: "{n} amounts to book" },
  "import.credit.go": "Book {amount}",
  "import.past.credit": "{amount} of credit",
  "import.why.other-opening":
    "{what} already got another opening balance. Import new money as a payment or a gift, with no product.",
  "import.why.source-credit-once":
    "The new amount of {what} is not booked: a source gives credit once. Import payments as a list.",
  "import.why.same-amount": "Same person and amount as row {what}. If both count, add them up in one row.",
  "import.why.credit-of-leaver": "{what} has left or is switched off, and gets no credit.",
  "import.why.credit-no-account":
    "There is no account {what}. Correct the row, or say that it is a new person.",
  "import.why.credit-similar-list":
    "{what} gets nothing: a recent list was nearly the same. Correct or undo that one, or book this as new money.",
  "import.why.credit-account-gone":
    "{what} is not added: this amount was booked for an account that is now closed or renamed.",
  "import.why.credit-too-large": "The amount of {what} is too large for one booking.",
  "import.why.credit-not-now":
    "The amount of {what} could not be booked now. Send the same list again later.",
  "cli.option.credit-again": "Book an equal list again, once for this name, such as 2027-03",
  "cli.import.again": "These rows are not booked again. If they are new money, add --again and a new --name.",
  "cli.import.credited": "People: {added} new, {changed} with changed details. Amounts: {credited} new.",
} as const;
