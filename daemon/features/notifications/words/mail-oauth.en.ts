// English texts for the Mail page, mail through Microsoft 365 or Google, and findings about mail.

export const mailOAuth = {
  "admin.page.mail": "Mail",
  "mail.sending": "Sending",
  "mail.reading": "Documents by e-mail",
  "mail.state.works": "Working",
  "mail.state.stuck": "Some mail is stuck",
  "mail.state.untried": "Not tried yet",
  "mail.state.off": "Not set up",
  "mail.told": "The server said: {told}",
  "mail.other-server": "Set up another mail server",
  "mail.mailbox.try": "Test the mailbox",
  "mail.mailbox.none": "No mailbox is set up.",
  "mail.mailbox.opened": {
    one: "The mailbox opens. It has {n} unread e-mail.",
    other: "The mailbox opens. It has {n} unread e-mails.",
  },

  "mail.oauth.title": "Microsoft 365 or Google",
  "mail.oauth.hint": "Send and receive mail through your own domain, without a password.",
  "mail.oauth.connect.microsoft": "Connect Microsoft 365",
  "mail.oauth.connect.google": "Connect Google Workspace",
  "mail.oauth.change": "Change the connection",
  "mail.oauth.keep": "Keep the connection",
  "mail.oauth.end": "Disconnect",
  "mail.oauth.end.ask": "Mail through this connection stops, and its secret is deleted.",
  "mail.oauth.ended": "Disconnected.",
  "mail.oauth.saved": "The connection is saved.",
  "mail.oauth.ends": "The secret expires on {day}.",
  "mail.oauth.try": "Test the connection",
  "mail.oauth.sender": "Mailbox that sends",
  "mail.oauth.sender.hint": "The test e-mail goes there too. Empty: none.",
  "mail.oauth.mailbox": "Mailbox that receives documents",
  "mail.oauth.mailbox.hint": "Use it for nothing else: every unread e-mail is processed. Empty: none.",
  "mail.oauth.object": "Object ID of the enterprise application",
  "mail.oauth.commands": "Commands for PowerShell",
  "mail.oauth.delay": "New permissions can take an hour or more. You can save before then.",
  "mail.steps.mailboxes.microsoft":
    "At admin.microsoft.com, create a mailbox for printing. One can do both jobs.",
  "mail.steps.microsoft.register":
    "Open entra.microsoft.com as a global administrator. App registrations › New registration. Type a name, choose Register, and copy both IDs from Overview.",
  "mail.steps.microsoft.permissions":
    "API permissions › Add a permission › APIs my organization uses › Office 365 Exchange Online. Under Application permissions, add SMTP.SendAsApp and IMAP.AccessAsApp. Choose Grant admin consent.",
  "mail.steps.microsoft.secret":
    "Certificates & secrets › New client secret. Copy its Value and its end date.",
  "mail.steps.microsoft.object":
    "Enterprise applications › your application › Overview: copy the Object ID. The one under App registrations does not work. Then run the commands as an Exchange administrator.",
  "mail.steps.mailboxes.google": "At admin.google.com, create a user for printing. One can do both jobs.",
  "mail.steps.google.account":
    "Open console.cloud.google.com, and create a project. IAM & Admin › Service Accounts › Create service account. It needs no role.",
  "mail.steps.google.key": "Open it, then Keys › Add key › Create new key › JSON.",
  "mail.steps.google.delegation":
    "Open admin.google.com as a super administrator. Security › Access and data control › API controls › Manage Domain Wide Delegation. Choose Add new, paste these values, then Authorize.",
  "mail.steps.google.reach":
    "This key then opens every mailbox of your domain. Delete the file after saving.",

  "refused.mail-failed.remedy": "The e-mail wasn't sent: {detail}. {remedy}",
  "detail.mail-sign-in-needed": "the mail server requires an account",
  "detail.mail-oauth-needed": "this mail server doesn't accept the password",
  "detail.mail-no-secret": "the application's secret is missing",
  "detail.mail-no-token": "the application can't sign in",
  "detail.mail-microsoft-refused": "Microsoft refuses access to this mailbox",
  "detail.mail-google-refused": "Google refuses access to this mailbox",
  "detail.mail-smtp-off": "sending by SMTP is off for this mailbox",
  "detail.mail-sender": "the sender address was refused",
  "detail.mail-quota": "the account has reached its sending limit",
  "detail.mail-sender-full": "the sender's own mailbox is full",
  "detail.mail-throttled": "Microsoft has suspended sending after repeated errors",
  "detail.mail-blocked": "the mail server blocks this box or its account",
  "detail.mail-refused": "the mail server refused the latest e-mail",
  "detail.mail-busy": "the mail server is limiting mail for now",
  "detail.mail-relay": "the mail server doesn't forward mail to this domain",
  "detail.mail-expired": "its link or code expired before it could leave",
  "detail.mail-person-gone": "the person has left, or no longer has this address",
  "detail.mail-unconfirmed": "the mail server did not confirm it",
  "detail.mail-inbox": "the inbox is locked or unavailable",
  "detail.mail-no-address": "enter a mailbox that sends, one that receives, or both",
  "detail.mail-secret-again": "enter it again: the saved one serves no other mailbox or application",
  "field.tenant": "Directory (tenant) ID",
  "field.clientId": "Application (client) ID",
  "field.secret": "Secret or key",
  "field.sender": "Mailbox that sends",
  "field.mailbox": "Mailbox that receives documents",
  "mail.remedy": "Check the mail settings, then run the test.",
  "mail.remedy.unreachable":
    "Check its name and port. Your firewall must let the box reach it without a proxy.",
  "mail.remedy.oauth-needed": "Connect Microsoft 365 or Google on the Mail page.",
  "mail.remedy.no-secret": "Enter the secret or choose the key file on the Mail page.",
  "mail.remedy.microsoft-refused":
    "Check the consent for SMTP.SendAsApp and IMAP.AccessAsApp. Run the Mail page's PowerShell commands with the enterprise application's Object ID.",
  "mail.remedy.google-refused": "Check that this user is active, with Gmail and IMAP turned on.",
  "mail.remedy.smtp-off":
    "At admin.microsoft.com, open the user › Mail › Manage email apps. Tick Authenticated SMTP. Entra's security defaults can block it too.",
  "mail.remedy.sender": "Send from the account's own address, or let it send as the other.",
  "mail.remedy.sender-full": "Empty its Sent Items folder, and set a retention policy there.",
  "mail.remedy.throttled":
    "Check the mailbox's space, licence and right to send. Mail leaves when Microsoft lifts the block.",
  "mail.remedy.blocked": "Ask the mail server's administrator to allow them.",
  "mail.remedy.refused":
    "Read the server's answer, then send a test e-mail to a valid address. Waiting mail is kept.",
  "mail.remedy.busy":
    "Waiting mail leaves by itself. The mail server's administrator may be able to raise the limit.",
  "mail.remedy.relay": "Enter an account, or have the box's address allowed to relay.",
  "mail.remedy.expired": "The person needs a new one.",
  "mail.remedy.unconfirmed": "It may have arrived. Ask the recipient before you try again.",
  "mail.remedy.quota": "Waiting mail leaves when the limit is lifted, usually within a day.",
  "mail.remedy.secret-expired":
    "The secret has expired. At entra.microsoft.com, open App registrations › Certificates & secrets › New client secret. Enter its Value on the Mail page.",
  "mail.remedy.key-refused":
    "The key was deleted or has expired. At console.cloud.google.com, open Service Accounts › Keys › Add key. Choose the new file on the Mail page.",
  "mail.remedy.delegation-missing":
    "Under Manage Domain Wide Delegation, add client ID {detail} with the scope https://mail.google.com/. This can take some minutes.",
  "mail.remedy.subject-unknown": "Google does not know this mailbox. Enter a user's address, not a group's.",

  "doctor.mail-stuck": "Mail cannot leave: {reason}.",
  "doctor.mail-stuck.remedy": "{remedy}",
  "doctor.mail-full": "{n} e-mails have not left, so this box takes no more.",
  "doctor.mail-full.remedy": "Test the mail server on the Mail page, then send the e-mails again.",
  "doctor.mail-lost": {
    one: "{n} e-mail was not sent, because too many were waiting.",
    other: "{n} e-mails were not sent, because too many were waiting.",
  },
  "doctor.mail-lost.remedy": "People still find their messages in the portal. This notice ends after a week.",
  "doctor.mail-waits": {
    one: "{n} e-mail is delayed: {reason}.",
    other: "{n} e-mails are delayed: {reason}.",
  },
  "doctor.mail-waits.remedy": "{remedy}",
  "doctor.mailbox-unread": "The mailbox {name} cannot be read: {reason}.",
  "doctor.mailbox-unread.remedy": "{remedy}",
  "doctor.mail-secret-ends": "The secret for mail expires on {day}.",
  "doctor.mail-secret-ends.remedy":
    "At entra.microsoft.com, open App registrations › Certificates & secrets › New client secret. Enter its Value and end date on the Mail page.",

  "cli.help.mail": "Mail: its state, a test, Microsoft 365 and Google",
  "cli.help.mail.status": "Show whether mail leaves and the mailbox is read",
  "cli.help.mail.test": "Open the mailbox; with --to, send a test e-mail too",
  "cli.help.mail.retry": "Try again all e-mails that were not delivered",
  "cli.help.mail.microsoft": "Send and read mail through Microsoft 365, or change how",
  "cli.help.mail.google": "Send and read mail through Google Workspace, or change how",
  "cli.help.mail.disconnect": "Stop using Microsoft 365 or Google for mail",
  "cli.option.mail-sender": "mailbox that sends; empty: none",
  "cli.option.mail-mailbox": "mailbox that receives documents; empty: none",
  "cli.option.mail-to": "address for the test e-mail",
  "cli.option.mail-untried": "save without a test",
  "cli.mail.retried": "Undelivered mail is being sent again.",
  "cli.mail.not-saved": "Not saved. To save anyway, add --untried.",
} as const;
