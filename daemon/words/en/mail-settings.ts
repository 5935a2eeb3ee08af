// English names and descriptions of the settings for sending mail and for printing by mail.
import { mailSignInSettings } from "./mail-sign-in-settings.ts";

export const mailSettings = {
  "mail.server": { label: "Mail server", what: "Empty: the box sends no e-mail." },
  "mail.port": {
    label: "Port of the mail server",
    what: "587 with STARTTLS, 465 with TLS, 25 without encryption.",
  },
  "mail.encryption": {
    label: "Encryption",
    what: "Without encryption, passwords can be read on the network.",
  },
  "mail.user": { label: "Account at the mail server", what: "Empty: none is needed." },
  "mail.password": { label: "Password of that account", what: "The mail account's password." },
  "mail.sender": { label: "Sender address", what: "Replies arrive at this address." },
  ...mailSignInSettings,
  "mail.anomalies": {
    label: "E-mails about problems",
    what: "Who is told when a printer or a box has a problem: addresses or roles.",
  },
  "mail.second.server": {
    label: "Second mail server",
    what: "Takes mail when the first one fails. Empty: none.",
  },
  "mail.third.server": { label: "Third mail server", what: "Takes mail when both others fail. Empty: none." },
  "mail.second.port": {
    label: "Port of the second server",
    what: "587 with STARTTLS, 465 with TLS, 25 without encryption.",
  },
  "mail.second.encryption": {
    label: "Encryption with the second server",
    what: "Without encryption, passwords can be read on the network.",
  },
  "mail.second.user": { label: "Account at the second server", what: "Empty: none is needed." },
  "mail.second.password": { label: "Password at the second server", what: "The mail account's password." },
  "mail.second.sender": {
    label: "Sender through the second server",
    what: "Empty: the same as through the first.",
  },
  "mail.third.port": {
    label: "Port of the third server",
    what: "587 with STARTTLS, 465 with TLS, 25 without encryption.",
  },
  "mail.third.encryption": {
    label: "Encryption with the third server",
    what: "Without encryption, passwords can be read on the network.",
  },
  "mail.third.user": { label: "Account at the third server", what: "Empty: none is needed." },
  "mail.third.password": { label: "Password at the third server", what: "The mail account's password." },
  "mail.third.sender": {
    label: "Sender through the third server",
    what: "Empty: the same as through the first.",
  },
  "mailToPrint.address": {
    label: "Address for documents by e-mail",
    what: "People send what they want to print there. Empty: none.",
  },
  "mailToPrint.visitors": {
    label: "People without an account can mail documents too",
    what: "Verified senders get a code in reply. Needs printing without an account, and outgoing mail.",
  },
  "mailToPrint.listen": {
    label: "Receive them by SMTP",
    what: "Address where the mail server delivers these e-mails. Empty: none. An ordinary box takes only scans there.",
  },
  "mailToPrint.listenTls": {
    label: "Receive them by SMTP over TLS",
    what: "For copiers set to “SSL”, usually on port 465. Empty: none.",
  },
  "mailToPrint.trustedService": {
    label: "Trust this mail service about senders",
    what: "microsoft, google, or your mail server's name. Empty: the box checks senders alone.",
  },
  "mailToPrint.trustedRelays": {
    label: "Addresses of that service",
    what: "Needed only if it delivers by SMTP.",
  },
  "mailToPrint.server": {
    label: "Or read a mailbox: mail server",
    what: "IMAP server of the mailbox where these e-mails arrive. Empty: none.",
  },
  "mailToPrint.port": {
    label: "Mailbox port",
    what: "993 with TLS, 143 with STARTTLS or without encryption.",
  },
  "mailToPrint.encryption": {
    label: "Mailbox encryption",
    what: "Without encryption, e-mails can be read on the way.",
  },
  "mailToPrint.user": { label: "Mailbox account", what: "The login at the mail server." },
  "mailToPrint.password": { label: "Mailbox password", what: "The password of that account." },
};
