// English texts for moving in from another product, and for a site's export.
export const moving = {
  "admin.page.move": "Move in or out",
  "move.in": "Move in",
  "move.in.drop": "Or drop them here, in any order: PaperCut's, Gespage's or Quoin's exports.",
  "move.in.choose": "Choose the files",
  "move.in.lacks":
    "From PaperCut or Gespage, no rights, quotas or rules come along. Set them up before people print.",
  "move.suspend": "Suspend new people until their rights are set up",
  "move.suspend.hint": "The file doesn't say who was barred. Lift the suspensions in the list of people.",
  "move.suspension.carried": "Printing was already disabled before the move",
  "move.suspension.unchecked": "Your account is still being set up",
  "cli.option.suspend-new": "Suspend new people, unless the list says who could print",
  "move.holds": "Content of {name}",
  "move.holds.prices": "Prices",
  "move.holds.people": "People and their balances",
  "move.holds.activity": "Shared accounts, as activities",
  "move.holds.department": "Shared accounts, as departments",
  "move.holds.vouchers": "Vouchers",
  "move.holds.money": "Prices, budgets, free credit and limits",
  "move.holds.nothing": "Leave out",
  "move.imported": "Imported",
  "move.next": "Continue",
  "move.money.budgets": "Balances of budgets",
  "move.money.free": "Free credit",
  "move.money.lacks":
    "Roles, payers, regular free credit and opening hours are not imported. Quotas start full.",
  "move.money.go": "Import prices and money",
  "move.out": "Move out",
  "move.out.hint": "One ZIP file with your people, [[money, prices, ]]rules and history. It isn't encrypted.",
  "move.out.cards": "Card numbers can't be exported. Keep your own list of them.",
  "move.out.go": "Export everything",
  "detail.list-own-export":
    "it was exported here, so its balances would count twice. Delete the column “Balance”",
  "detail.not-money-file": "this is not the money.json of an export, or it is damaged",
  "detail.people-first": "“{name}” has no account here. Import people.csv first, or add this person",
  "import.account.unfinished-budget":
    "The budget of “{what}” pays nothing yet. Send this file again to finish it.",
  "detail.other-currency": "its amounts are in {name}. Set this currency first",
  "site-export.readme":
    "Export of {day}, made by Quoin {version}. All files are UTF-8 text. Tables have commas between cells, and | between several names in a cell. Their amounts are in {currency}, with a decimal point. JSON files count money in ten-thousandths, and time in milliseconds since 1970. An apostrophe before =, +, - or @ is no part of the text. In a spreadsheet, import logins and codes as text, or it drops their leading zeros.",
  "site-export.file.people.csv":
    "One row for each current person. “Balance” is their own money, without “Free credit”. If negative, it is a debt where “Limited” says yes. Elsewhere it only counts their prints. “Quoin id” is how rules.json and the ledger name them.",
  "site-export.file.money.json":
    "Complete price lists, sites, groups, departments, activities, budgets, rights, quotas and print rules. Also each person's suspension, overdraft and free credit, with its last day. Factors and VAT are in thousandths.",
  "site-export.file.other-people.csv":
    "Guests, leavers and visitors, with the money that they have left or owe.",
  "site-export.file.budgets.csv":
    "Each budget's balance. “Pays for” names groups of its department; * is all its people.",
  "site-export.file.prices.csv": "Today's price of one printed side, in each price list.",
  "site-export.file.printers.csv": "Each printer's place, address and price list.",
  "site-export.file.vouchers.csv": "What is still unused of each batch of vouchers.",
  "site-export.file.rules.json":
    "Who pays, quotas, regular free credit, rights and print rules, as Quoin stores them.",
  "site-export.file.ledger-1.jsonl":
    "Every print, payment and change, oldest first, as one JSON object a line. A long ledger goes on in ledger-2.jsonl. The API's reference describes these rows.",
  "site-export.lacks":
    "Not in this export: documents, scans, passwords, PINs, codes and card numbers. Quoin stores card numbers only as hashes, so keep your own list of them.",
  "site-export.back":
    "Another Quoin reads people.csv and money.json back. Drop the ZIP file on its page “Move in or out”. Roles and the other files are not read back.",
} as const;
