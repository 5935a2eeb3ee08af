// English texts for the headline of the findings, and for findings about the cluster and backups.

export const findings = {
  "doctor.name-needed": "Removed, but still needed: {names}.",
  "doctor.name-needed.remedy": "Add it again under the same name, or choose another where it is needed.",
  "doctor.name-dangles": "Removed, but still named: {names}.",
  "doctor.name-dangles.remedy":
    "Clear these names on the home page, or they will apply to whatever gets them next. A rule that depends on one is switched off.",
  "reference.named": "{kind} “{name}”",
  "reference.drop": "Clear these names",
  "reference.dropped": "The names are cleared.",
  "thing.right": "rights",
  "findings.none": "Everything works.",
  "findings.advice": "Nothing urgent, but there is advice to read.",
  "findings.needs": { one: "{n} problem to fix.", other: "{n} problems to fix." },
  "findings.at": "On {names}: {sentence}",
  "findings.unknown": "The list of problems couldn't be read, so there may be some.",
  "findings.outage": "{name} has been cut off since {since}.",
  "findings.outage.silent": "No answer from {names}.",
  "findings.silent-from-here":
    "It may still work, since this box is cut off. Check the network here, then that box's power.",
  "findings.removed-calls":
    "It is switched on and was refused. If it was stolen or lost, give it no token, and change the passwords that it held. Otherwise empty it in its own console.",
  "findings.title": "Problems and advice",
  "findings.show": "See the tasks",
  "doctor.box-silent": "The box {name} doesn't answer.",
  "doctor.box-silent.remedy":
    "Check its power and its network cable. Under Boxes, find it if its address changed. If it's lost, replace it or remove it.",
  "doctor.box-unchecked": "{name} couldn't be checked from here.",
  "doctor.box-unchecked.remedy": "Open its own console. Update it if its version is older.",
  "doctor.clocks-differ": "Clocks differ: {ahead} ahead of {behind} by {by}.",
  "doctor.clocks-differ.remedy":
    "Correct the clock that is wrong, or switch that box off. Until then no period is closed, no limit starts again, and no credit expires. No old data is deleted.",
  "doctor.cluster-fragile": "If a main box fails now, all boxes may be cut off.",
  "doctor.cluster-fragile.remedy":
    "Three main boxes must reach each other. Bring back any that is away, or make more under Boxes.",
  "doctor.voters-unlinked": "These main boxes don't all reach each other: {names}.",
  "doctor.voters-unlinked.remedy": "Check their addresses, and the firewalls between them.",
  "doctor.terminal-unserved": "No box serves the terminal {name}.",
  "doctor.terminal-unserved.remedy": "Its box was removed. Set up the terminal on another box, or remove it.",
  "doctor.backup-none": "No backup is known.",
  "doctor.backup-none.remedy": "Set up the nightly backup, or download a backup each week.",
  "doctor.backup-old": "The last backup dates from {at}.",
  "doctor.backup-old.remedy": "Set up the nightly backup, or download a backup each week.",
  "doctor.backup-own-disk": "The nightly backups are on the box's own disk, and would be lost with it.",
  "doctor.backup-own-disk.remedy": "Choose a file server or another disk, or download a backup each week.",
  "doctor.documents-lost": {
    one: "A waiting document is no longer on the box.",
    other: "{n} waiting documents are no longer on the box.",
  },
  "doctor.documents-lost.remedy":
    "This is normal after a restore: backups hold no documents. Ask their owners to send them again.",
  "doctor.alerts-unaddressed": "Nobody gets the e-mails about problems.",
  "doctor.alerts-unaddressed.remedy": "Add an e-mail address to their recipients.",
  "doctor.test-failed": "The last test of “{name}” failed.",
  "doctor.test-failed.remedy": "Read the reason on its card, then test it again.",
  "doctor.check-failed": "A check failed, so problems may be missing from this list.",
  "doctor.check-failed.remedy": "Read the log, and restart the box if this lasts.",
} as const;
