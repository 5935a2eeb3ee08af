// English labels of the settings for signing in at mail servers by OAuth.

const what = "OAuth is for Microsoft 365 and Google. The Mail page sets it up.";

export const mailSignInSettings = {
  "mail.signIn": { label: "Sign-in at the mail server", what },
  "mail.second.signIn": { label: "Sign-in at the second server", what },
  "mail.third.signIn": { label: "Sign-in at the third server", what },
  "mailToPrint.signIn": { label: "Mailbox sign-in", what },
  "mail.oauth.provider": { label: "Mail provider", what: "Used where the sign-in is OAuth." },
  "mail.oauth.tenant": { label: "Directory (tenant) ID", what: "For Microsoft only." },
  "mail.oauth.clientId": { label: "Application (client) ID", what: "For Microsoft only." },
  "mail.oauth.secret": {
    label: "Secret of the application",
    what: "Microsoft: the value of the secret. Google: the text of the key file.",
  },
  "mail.oauth.secretEndsOn": { label: "End date of the secret", what: "You are reminded 30 days before." },
} as const;
