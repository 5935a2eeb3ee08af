// English texts for the recordings of devices.

export const recordings = {
  "recording.title": "Capture its answers",
  "recording.hint":
    "This file lets support reproduce the device and its last failed prints, without documents, titles, serial numbers, addresses or names. It is sent nowhere: read it, then pass it on if you wish.",
  "recording.asking": "Asking the device. This can take a minute.",
  "recording.download": "Download the file",
  "recording.kept":
    "Model, capabilities, state, supplies and counters are kept. Serial numbers, addresses, names, locations, documents, titles, address books, codes and passwords are left out.",
  "recording.failed-prints":
    "“failedPrints” has what the box and the printer said to each other during the last failed prints, with their options and sizes. Pass the file on to support if a print failed without a good reason.",
  "recording.silent": "The device gave no answer. Check that it is on, then try again.",
  "recording.partly-silent": "No answer by {names}. Check the device's settings, then try again.",
  "recording.not-asked": "This device has no address at which the box can ask it.",
  "recording.legend":
    "“unanswered” lists what gave no answer or is not set up. “leftOut” counts the values that were removed or masked. “hidden” replaces an unknown word.",
  "cli.help.record": "Capture a device's answers for support",
  "cli.help.record.printer": "Save a printer's answers to a file",
  "cli.help.record.copier": "Save a copier's answers to a file",
  "cli.help.record.scanner": "Save a scanner's answers to a file",
  "cli.recording.saved": "Saved as {file}, and sent nowhere. Its first lines say what did not answer.",
} as const;
