// English texts for printing without an account.

export const visits = {
  "thing.visit": "visit",

  "refused.visits-full": "Too many people are printing right now. Try again in a few minutes.",
  "refused.visits-off": "You need an account to print here.",

  "visit.name": "Guest",
  "visit.title": "Print without an account",
  "visit.hint": "Send a document, pay, and print it with a code.",
  "visit.choose": "Choose a document",
  "visit.off": "You need an account to print here.",
  "visit.sign-in": "Sign in",
  "visit.documents": "Your documents",
  "visit.copies": "Copies",
  "visit.reading": "Counting pages…",
  "visit.total": "Total",
  "visit.paid": "Paid",
  "visit.to-pay": "To pay",
  "visit.pay": "Pay {amount}",
  "visit.pay.least": "The card payment starts at {amount}. You can get the rest back as a voucher.",
  "visit.pay.desk": "Or pay at the front desk with your code.",
  "visit.voucher": "I have a voucher",
  "visit.code": "Your code",
  "visit.code.at": "Type it at {printer} to print.",
  "visit.code.later": "It prints once you have paid.",
  "visit.until": "Your documents are deleted at {at}.",
  "visit.left": "You have {amount} left.",
  "visit.left.batch": "Left by guests, {month}",
  "visit.left.keep": "Get a voucher",
  "visit.left.code": "Your voucher: {amount}",
  "visit.left.hint": "Write it down. It works here next time, and at the front desk.",
} as const;
