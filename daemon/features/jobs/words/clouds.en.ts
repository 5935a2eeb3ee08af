// English texts for printing files from the site's cloud storage.

export const clouds = {
  "thing.cloud": "cloud",
  "cloud.title": "Print from {cloud}",
  "cloud.permission": "Sign in to {cloud} to choose a file. Your password stays there.",
  "cloud.sign-in": "Sign in",
  "cloud.open": "Open {cloud}",
  "cloud.waits": "Allow access in {cloud}, then come back here.",
  "cloud.back": "Back",
  "cloud.empty": "This folder is empty.",
  "cloud.send": "Send",
  "cloud.sent": "“{name}” is ready to print.",
  "cloud.account": "Signed in as {login}",
  "cloud.end": "Remove access",
} as const;
