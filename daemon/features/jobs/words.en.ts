// All English texts of jobs.
import { acts } from "./words/acts.en.ts";
import { clouds } from "./words/clouds.en.ts";
import { documents } from "./words/documents.en.ts";
import { encryption } from "./words/encryption.en.ts";
import { mailAnswer } from "./words/mail-answer.en.ts";
import { rerouting } from "./words/rerouting.en.ts";
import { rests } from "./words/rests.en.ts";
import { senders } from "./words/senders.en.ts";
import { staff } from "./words/staff.en.ts";
import { toPrint } from "./words/to-print.en.ts";

export const words = {
  ...acts,
  ...clouds,
  ...documents,
  ...encryption,
  ...mailAnswer,
  ...rerouting,
  ...rests,
  ...senders,
  ...staff,
  ...toPrint,
} as const;
