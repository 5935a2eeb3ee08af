// English texts of the answer to a mail with documents.
export const mailAnswer = {
  "mail.print.subject": "Your documents",
  "mail.print.ready": {
    one: "“{title}”: {n} page[[, {price}]] at {printer}.",
    other: "“{title}”: {n} pages[[, {price}]] at {printer}.",
  },
  "mail.print.also-at": "Also at: {printers}.",
  "mail.print.printer-down": "{printer} isn't working at the moment.",
  "mail.print.total": "[[All together: {price} at {printer}.]]",
  "mail.print.not-together": "“{title}” would not print: {sentence}",
  "mail.print.how": "To print, use your card at the printer or open your page.",
  "mail.print.refused": "“{title}” was not taken. {sentence}",
  "mail.print.taken": "“{title}” is on your page.",
  "mail.print.uncounted": "“{title}” was received.[[ Its price will appear on your page.]]",
  "mail.print.printing": "“{title}” is being printed at {printer}[[: {price}]].",
  "mail.print.stopped": {
    one: "“{title}” stopped at {printer} after {n} page[[: {amount}]].",
    other: "“{title}” stopped at {printer} after {n} pages[[: {amount}]].",
  },
  "mail.print.not-printed": "“{title}” was not printed. Send it again to print it.",
  "mail.print.not-stored": "It couldn't be saved. Send it again later.",
  "mail.print.unproven": "We could not check who sent this e-mail. Send the document from your page.",
  "mail.print.unread.damaged": "It can't be opened. Attach its documents to a new e-mail.",
  "mail.print.unread.encrypted": "It is encrypted. Send the document from your page.",
  "mail.print.unread.mail-without-files":
    "This e-mail has no attachment. To print its text, send it as a PDF.",
  "mail.print.unread.outlook-item": "Open it in Outlook, and attach its documents to a new e-mail.",
  "mail.print.unread.pasted-object": "It was pasted into the text. Attach it as a file.",
  "mail.print.logos": {
    one: "{n} small picture was left out as a logo. To print it, send it from your page.",
    other: "{n} small pictures were left out as logos. To print one, send it from your page.",
  },
  "mail.print.nothing": "Attach the document that you want to print.",
  "mail.print.too-many": "An e-mail can bring {n} documents. Send these in another one: {titles}",
  "mail.print.too-large":
    "Your e-mail is too large. Send the documents from your page, or in several e-mails.",
  "mail.print.unreadable": "Your e-mail can't be read. Attach the documents to a new one.",
  "mail.print.unknown": "This address belongs to nobody here. Ask at the front desk.",
  "mail.print.confirm":
    "We could not check who sent this e-mail. If it was you, choose the documents on your page or at the printer.",
  "mail.visit.code": "Your code: {code}",
  "mail.visit.total": {
    one: "{n} document[[: {price}]] at {printer}.",
    other: "{n} documents[[: {price}]] at {printer}.",
  },
  "mail.visit.due": "Left to pay: {due}.",
  "mail.visit.how": "Bring this code to [[pay and ]]print.",
  "mail.visit.until": "Your documents are kept until {until}.",
  "mail.visit.page": "Check your documents and choose options on your page. Keep this link to yourself:",
} as const;
