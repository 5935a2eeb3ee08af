// English texts about printing without encryption.

export const encryption = {
  "plain.title": "Unencrypted printing",
  "plain.hint":
    "Devices must encrypt what they print. Allow one that cannot: its documents can then be read on the network.",
  "plain.refused": "Cannot print: it did not encrypt on {at}",
  "plain.named": "Cannot print: it does not encrypt",
  "plain.allowed": "May print unencrypted since {at}",
  "plain.allow": "Allow",
  "plain.remove": "Remove",
  "plain.ignore": "Ignore",
  "plain.since": "Printed to this box without encryption since {since}:",
  "plain.none": "No unencrypted job at this box since {since}.",
  "plain.user": "Person",
  "plain.nobody": "unknown",
  "plain.address": "Computer",
  "plain.protocol": "Protocol",
  "plain.queue": "Queue",
  "plain.jobs": "Jobs",
  "plain.last": "Last job",
  "doctor.plain-device": "The device {address} cannot print, because it does not encrypt.",
  "doctor.plain-device.remedy":
    "Add the printer there again with its ipps:// address, or allow this device to print unencrypted.",
  "admin.fix.plain-device": "See the device",
  "detail.ip-address": "write one IP address, such as 192.168.1.20",
  "detail.no-plain-pages":
    "first open “Pages and API, unencrypted” to the network, in the settings of that box",
  "cli.plain.allowed": "{address} may print unencrypted.",
  "cli.plain.removed": "{address} must encrypt what it prints.",
  "cli.help.plain-printing": "Printing without encryption",
  "cli.help.plain-printing.allow": "Allow one device to print unencrypted",
  "cli.help.plain-printing.remove": "Demand encryption of a device again",
  "cli.help.plain-printing.list": "Show who still prints without encryption",
} as const;
