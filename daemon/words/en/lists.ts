// English texts for the controls that all lists and all amount fields share.

export const lists = {
  "page.save": "Save",
  "page.cancel": "Cancel",
  "page.edit": "Edit",
  "page.edit.named": "Edit: {name}",
  "page.more-acts": "More actions",
  "page.crumbs": "You are here",
  "page.segments": "Views",
  "old-browser.notice":
    "This browser is too old for this page, or JavaScript is turned off. The page works from these versions on: {browsers}.",
  "old-browser.panel": "Open the simple terminal",
  "page.close": "Close",
  "page.undo": "Undo",
  "page.amount.unclear": "“{typed}”: {one} or {other}?",
  "page.amount.wrong": "Type an amount, like 5.00",
  "page.date.incomplete": "Complete the date or time",
  "table.filter": "Filter the list",
  "table.columns": "Choose columns",
  "table.csv": "Download as CSV",
  "table.all": "Choose all",
  "table.selected": { one: "{n} row selected", other: "{n} rows selected" },
  "table.shown": "{n} of {total}",
  "table.capped": "The first {n} of {total}. Search to see the others.",
  "table.none": "No results.",
  "table.none.hint": "Change or clear the filter.",
} as const;
