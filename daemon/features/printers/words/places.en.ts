// English texts for the display names of printers and queues, and who may print to a queue.

export const places = {
  "place.title": "Display name",
  "place.title.hint": "For example: Hall, ground floor",
  "place.address-name.label": "Name in addresses",
  "place.address-name": "In addresses: {name}",

  "queue.who": "Who can print here?",
  "queue.who.none": "Everyone",
  "queue.who.none.hint": "Even without a name.",
  "queue.who.named": "Anyone with an account",
  "queue.who.named.hint": "They confirm at the printer's screen or on their page.",
  "queue.who.bound": "People who are signed in",
  "queue.who.bound.hint": "On a trusted computer. Others confirm on their page.",
  "queue.who.proven": "With a password",
  "queue.who.proven.hint": "The computer asks for it when they print.",
  "queue.trusted": "Trusted computers",
  "queue.trusted.hint": "Their users have nothing to confirm. Address, network or print server.",
  "queue.trusted.add": "10.2.0.0/16",
  "queue.trusted.also": "{who}, trusted computers",
  "queue.trusted.lacking":
    "Documents sent with only a user name will still wait for their owner. To print them unconfirmed, fill in “Trusted computers”.",
  "cli.queue-untrusting":
    "Documents sent with only a user name will still wait for their owner. To print them unconfirmed, name their computers with --trust.",
  "doctor.queue-untrusting": "Documents wait in the queue {name}, because it trusts no computer.",
  "doctor.queue-untrusting.remedy":
    "If people sign in to their computers, add these to its “Trusted computers”.",
  "doctor.reader-alone": "The terminal {name} has no screen or keypad, so a card leaves documents waiting.",
  "doctor.reader-alone.remedy":
    "Set the queue {queue} to “print everything”, and fill in its “Trusted computers”. Or link a screen.",
  "queue.release": "When a card is shown",
  "queue.release.manual": "show the list",
  "queue.release.automatic": "print everything",
  "cli.option.queue-release":
    "When a card is shown: manual shows the list, automatic prints what needs no confirmation (see --trust)",
  "queue.none": "In no queue",
  "queue.own": "A queue of its own",

  "detail.network": "an address like 10.2.0.12, or a network like 10.2.0.0/16",
  "cli.option.title": "The name people read, like “Hall, ground floor”",
  "cli.option.trust": "Trusted computers: addresses and networks, like 10.2.0.0/16,10.3.0.5. Empty: none",
  "cli.head.title": "display name",
  "cli.head.trusted": "trusted",
} as const;
