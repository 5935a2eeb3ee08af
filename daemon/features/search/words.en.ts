// English texts of the search.
export const search = {
  "search.kind.person": "People",
  "search.kind.job": "Jobs",
  "search.kind.receipt": "Receipts",
  "search.kind.order": "Orders",
  "search.kind.vouchers": "Vouchers",
  "search.kind.activity": "Activities",
  "search.detail": "details",
  "search.card": "their card",
  "search.card.expired": "their card, expired {at}",
  "search.card.revoked": "their former card",
  "search.voucher.unused": "This voucher has not been used.",
  "search.read": "read card",
  "search.read.what": "whose it is, from a terminal's reader",
  "search.read.where": "At which terminal?",
  "search.read.now": "Hold the card to the reader at {terminal}.",
  "cli.help.search": "Find a person, card, job, receipt, order or voucher",
} as const;
