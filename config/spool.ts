// Settings of the spool and of the inspection of documents.
import { z } from "zod";
import {
  booleanSetting,
  durationSetting,
  GiB,
  integerSetting,
  MiB,
  nameSetting,
  ofBox,
  scopes,
  section,
  sizeSetting,
} from "./entries.ts";

/** A fifth of the box's jobs, as a person's bytes are a fifth of the box's. */
export const defaultJobsPerPerson = 10_000;

export const spool = section({
  maxDocumentBytes: sizeSetting(
    MiB,
    64 * GiB,
    2 * GiB,
    "One document, unpacked. A larger one is refused while it arrives.",
  ),
  maxBytesPerPerson: sizeSetting(MiB, 1024 * GiB, 4 * GiB, "What one person may have waiting on this box."),
  maxBytes: sizeSetting(MiB, 16_384 * GiB, 20 * GiB, "What may wait on this box in all.").register(
    scopes,
    ofBox,
  ),
  maxJobsPerPerson: integerSetting(
    1,
    100_000,
    defaultJobsPerPerson,
    "Jobs that one person, or one address where nobody is proven, may have waiting on this box.",
  ),
  maxJobs: integerSetting(1, 100_000, 50_000, "Jobs that may wait on this box in all.").register(
    scopes,
    ofBox,
  ),
  keepFreeBytes: sizeSetting(
    0,
    1024 * GiB,
    GiB,
    "Left free on the disk for accounts, books and logs, which never fail because somebody prints.",
  ).register(scopes, ofBox),
  secondCopyOn: z
    .array(nameSetting("A box.", "box2"))
    .max(20)
    .default([])
    .meta({
      what: "Boxes at the same place, by name, that keep a second, encrypted copy of what waits here for its owner: the first that answers. Should this box die, the job is printed from there. Empty: no document leaves this box before it is printed.",
      mustBe: "a list of names of boxes",
      example: "[box2]",
      entry: { kind: "list" },
    })
    .register(scopes, ofBox),
  holdHours: durationSetting(
    "h",
    1,
    8760,
    168,
    "Time after which a held job that nobody released is deleted.",
  ),
  keepPrintedHours: integerSetting(
    0,
    72,
    0,
    "Hours for which a printed document stays, encrypted, so that its sender can print it again; until then it counts in what they may have waiting. 0: it is destroyed at once.",
  ),
  markSentTwice: booleanSetting(
    true,
    "Whether a document that comes again within 30 seconds, from the same person, with the same title and options, is marked as sent twice. It then waits until its owner chooses it, also on a direct queue; a tracked queue prints it.",
  ),
});

export const inspect = section({
  dpi: integerSetting(20, 300, 50, "Resolution in which pages are looked at, in dots per inch."),
  colorThreshold: integerSetting(
    0,
    254,
    24,
    "A pixel is coloured when its strongest and weakest of red, green and blue differ by more than this.",
  ),
  colorPixels: integerSetting(0, 1_000_000, 2, "More coloured pixels than this make a page a colour page."),
  workers: integerSetting(1, 16, 2, "Documents looked into at the same time.").register(scopes, ofBox),
  timeoutMs: durationSetting(
    "ms",
    1000,
    600_000,
    60_000,
    "Time for one try at one document; then the job is held with a sentence. It begins anew after each 250 pages, up to nine times.",
  ),
});
