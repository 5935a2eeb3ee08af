// Tous les textes français des impressions.
import { acts } from "./words/acts.fr.ts";
import { clouds } from "./words/clouds.fr.ts";
import { documents } from "./words/documents.fr.ts";
import { encryption } from "./words/encryption.fr.ts";
import { mailAnswer } from "./words/mail-answer.fr.ts";
import { rerouting } from "./words/rerouting.fr.ts";
import { rests } from "./words/rests.fr.ts";
import { senders } from "./words/senders.fr.ts";
import { staff } from "./words/staff.fr.ts";
import { toPrint } from "./words/to-print.fr.ts";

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
};
