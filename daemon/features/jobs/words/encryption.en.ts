// English texts about printing without encryption.

export const encryption = {
  "plain.title": "Unencrypted printing",
  "plain.open": "Unencrypted IPP is accepted. These documents can be read on the network.",
  "plain.closed": "Unencrypted IPP is refused.",
  "plain.since": "Printed to this box without encryption since {since}:",
  "plain.none": "No unencrypted job at this box since {since}.",
  "plain.user": "Person",
  "plain.nobody": "unknown",
  "plain.address": "Computer",
  "plain.protocol": "Protocol",
  "plain.queue": "Queue",
  "plain.jobs": "Jobs",
  "plain.last": "Last job",
  "plain.close.hint":
    "Linux switches to encryption by itself. Other computers may need the printer added again. LPD and port 9100 have their own settings.",
  "setting.why.no-tls":
    "This box has no encrypted printing yet. First set “Pages and API, with TLS”, then restart.",
  "cli.help.plain-printing": "Printing without encryption",
  "cli.help.plain-printing.list": "Show who still prints without encryption",
  "cli.help.plain-printing.close": "Refuse unencrypted IPP at this box",
  "cli.help.plain-printing.open": "Accept unencrypted IPP at this box",
} as const;
