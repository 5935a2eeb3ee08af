// English texts about printer manufacturers' drivers: queues that pass a driver's files to the printer
// unconverted, what is lost when such a file is converted, and overruns (jobs that printed more than was
// reserved for them).

export const drivers = {
  "driver.option.user-code": "the user code",
  "driver.option.tray": "the tray",
  "driver.option.paper-type": "the paper type",
  "driver.option.output-bin": "the output bin",
  "driver.option.finishing": "the finishing",
  "driver.option.locked-print": "the locked print",
  "message.converted": "It was converted, and printed without {options}.",
  "screen.leaves-out.driver-user-code": "{printer} will print it without the driver's user code.",
  "screen.leaves-out.driver-tray": "{printer} will not use the tray chosen in the driver.",
  "screen.leaves-out.driver-paper-type": "{printer} will not use the paper type chosen in the driver.",
  "screen.leaves-out.driver-output-bin": "{printer} will not use the output bin chosen in the driver.",
  "screen.leaves-out.driver-finishing":
    "{printer} will print it without the driver's staples, holes or folds.",
  "screen.leaves-out.driver-locked-print":
    "{printer} will print it at once, without asking for the driver's PIN.",
  "screen.leaves-out.driver-storing": "{printer} will not store it for reprints.",
  "pad.leaves-out.driver-user-code": "no user code",
  "pad.leaves-out.driver-tray": "usual tray",
  "pad.leaves-out.driver-paper-type": "usual paper",
  "pad.leaves-out.driver-output-bin": "usual bin",
  "pad.leaves-out.driver-finishing": "no finishing",
  "pad.leaves-out.driver-locked-print": "without its PIN",
  "pad.leaves-out.driver-storing": "is not stored",
  "printer.color.question": "Does this printer print in colour?",
  "printer.color.hint":
    "It does not say. Until you answer, files that cannot be made grey, such as PCL, pay for their colour.",
  "printer.color.unknown": "Not known: documents are made grey",
  "refused.document-unchangeable":
    "This document prints only as it was sent, at the printer it was made for. Send it again with other settings.",
  "refused.locked-print-lost":
    "This locked print would come out without its PIN. Release it yourself when you are at the printer.",
  "reason.quoin-more-than-reserved": "it printed more pages than the document was counted at",
  "detail.raw-or-driver": "a queue is raw or tied to a driver, not both",
  "detail.not-in-queue": "{name} is not a printer of this queue",
  "doctor.overrun":
    "{printer} counted {counted} pages for a file of {login} that had {reserved}. Their files are converted now.",
  "doctor.overrun.remedy": "If the printer counted wrongly: quoin queue forgive {job}",
  "doctor.overrun-unowned":
    "{printer} counted {counted} pages for a file that had {reserved}. Its sender is not known.",
  "doctor.overrun-unowned.remedy": "Check who prints to its queue, then: quoin queue forgive {job}",
  "admin.fix.overrun": "See the queues",
  "admin.overruns": "More pages than counted",
  "admin.overruns.clear": "Clear",
  "admin.overruns.hint": "Once cleared, this person's files go to the printer unconverted again.",
  "admin.queue.files": "Files that drivers write",
  "admin.queue.files.converted": "Convert them",
  "admin.queue.files.converted.hint":
    "The printer gets exactly the pages that were counted. A driver's user code and tray are lost.",
  "admin.queue.files.driver": "Pass on those of one driver",
  "admin.queue.files.driver.hint":
    "Its printers get the original, with user code, tray, staples and locked print.",
  "admin.queue.files.driver.risk":
    "A crafted file can show the box one page and print 500. It can change the printer's settings. The box stops it only where the printer reports its pages.",
  "admin.queue.files.raw": "Keep every command",
  "admin.queue.files.raw.hint":
    "For label printers and tills. What the box can't count is recorded as one page.",
  "admin.queue.files.raw.risk": "People can send the printer anything here, and pay for one page.",
  "admin.queue.driver.name": "Driver",
  "admin.queue.driver.language": "Its language",
  "admin.queue.driver.printers": "Printers that it was made for",
  "admin.queue.driver.printers.hint": "The other printers of the queue get a conversion.",
  "cli.option.queue-driver":
    "Pass this driver's files to the printers unconverted. A crafted file can print more than it pays. Empty: convert",
  "cli.option.queue-language": "The language that the driver writes",
  "cli.option.queue-raw":
    "Keep every command, for label printers and tills; what can't be counted is one page",
  "cli.help.queue.overruns": "List the originals of which a printer counted more pages than the box",
  "cli.help.queue.forgive": "Clear an overrun: that person's files pass unconverted again",
  "cli.no-overruns": "No printer has counted more than the box.",
  "cli.overrun-cleared": "Cleared.",
  "cli.head.overrun.job": "Job",
  "cli.head.overrun.counted": "Printer's count",
  "cli.head.overrun.reserved": "Box's count",
} as const;
