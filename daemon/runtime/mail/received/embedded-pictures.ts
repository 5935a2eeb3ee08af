// Finds the pictures that some webmail programs write into a mail's HTML as `data:` addresses (RFC 2397).
import type { MailBudget, MailPart } from "./mime-parts.ts";

const start = '="data:image/';
const header = /^="data:(image\/[\w.+-]{1,30});base64,/;
const maxHeaderLength = 64;

/** Returns the pictures of an HTML part as parts of their own, as many as the budget allows. */
export function findEmbeddedPictures(
  { type, content }: MailPart,
  budget: Pick<MailBudget, "parts">,
): MailPart[] {
  if (type !== "text/html") return [];
  const pictures: MailPart[] = [];
  for (let at = content.indexOf(start); at >= 0 && budget.parts-- > 0;) {
    const end = content.indexOf('"', at + start.length);
    if (end < 0) break;
    const [head, pictureType] = header.exec(content.toString("latin1", at, at + maxHeaderLength)) ?? [];
    if (head && pictureType)
      pictures.push({
        name: "",
        type: pictureType,
        content: Buffer.from(content.toString("latin1", at + head.length, end), "base64"),
        contentId: undefined,
        isAttached: false,
        isInText: true,
      });
    at = content.indexOf(start, end);
  }
  return pictures;
}
