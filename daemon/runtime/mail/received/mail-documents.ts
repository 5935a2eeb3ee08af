// Finds the documents among a mail's parts: attached, shown in its text, or inside a forwarded mail, a
// winmail.dat or a signed mail.
import { finishInTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import { findEmbeddedPictures } from "./embedded-pictures.ts";
import { findPastedPicture, findShownPictures, isLogo, isNamedLogo, type ShownPictures } from "./logos.ts";
import {
  createMailBudget,
  type MailBudget,
  type MailPart,
  readMimeParts,
  type SplitMail,
  splitHeaders,
} from "./mime-parts.ts";
import { readSignedContent } from "./signed-content.ts";
import { isWinmail, oleObjectType, readWinmail } from "./winmail.ts";

export interface ReceivedDocument {
  readonly title: string;
  /** The media type declared by the sender's mail program. */
  readonly declared: string;
  readonly content: Uint8Array;
}

/** A part that may be or hold a document, and gave none. The sender is told why. */
export interface UnreadPart {
  readonly title: string;
  readonly why: "damaged" | "encrypted" | "mail-without-files" | "outlook-item" | "pasted-object";
}

export interface MailContents {
  readonly documents: readonly ReceivedDocument[];
  readonly unread: readonly UnreadPart[];
  /** How many pictures were left out as logos. */
  readonly logos: number;
}

interface Search {
  readonly budget: MailBudget;
  /** How many more bytes of mails inside the mail may be decoded. */
  bytesLeft: number;
  readonly files: MailPart[];
  readonly unread: UnreadPart[];
  readonly logos: MailPart[];
}

/** How deep mails and winmail.dat files may lie in one another. */
const maxDepth = 5;
const maxInnerBytes = 64 * 1024 * 1024;
const maxTitleLength = 255;

/** Signatures, keys, visiting cards, invitations, delivery reports and the resource forks of Mac files. */
const accessoryType =
  /^(?:application\/(?:(?:x-)?pkcs7-signature|pgp-(?:signature|keys)|applefile|ics)|text\/(?:(?:x-)?vcard|directory|calendar|rfc822-headers)|message\/(?:delivery-status|disposition-notification))$/;
/** Exchange turns the text that follows an attachment into ATT00001.txt or ATT00001.htm. */
const accessoryName = /^(?:ATT\d{5}\.(?:txt|html?)|smime\.p7s|signature\.asc|oledata\.mso)$|\.(?:vcf|ics)$/i;
const textType = /^text\/(?:plain|html|enriched|watch-html|x-amp-html)$/;

/** Whether a part is the mail's own text, or something that mail programs add by themselves. */
const isAccessory = ({ type, name, isAttached }: MailPart): boolean =>
  accessoryType.test(type) || accessoryName.test(name) || (textType.test(type) && name === "" && !isAttached);

/** Returns undefined if the mail's own parts exceed a limit or are damaged. */
export async function findMailDocuments(mail: SplitMail): Promise<MailContents | undefined> {
  const budget = createMailBudget();
  const parts = await readMimeParts(mail, budget);
  if (!parts) return undefined;
  const search: Search = { budget, bytesLeft: maxInnerBytes, files: [], unread: [], logos: [] };
  await searchParts(search, parts, 0);
  const { files, unread, logos } = search;
  // Whoever sends a mail that has nothing else to print means the picture in its text, however small.
  const pasted = files.length + unread.length === 0 ? findPastedPicture(logos) : undefined;
  if (pasted) files.push(...logos.splice(logos.indexOf(pasted), 1));
  // A picture that only its name marks as a logo is wanted if the mail contains nothing else.
  const wanted = files.every(isNamedLogo) ? files : files.filter((file) => !isNamedLogo(file));
  return {
    documents: wanted.map((file) => ({ title: titleOf(file), declared: file.type, content: file.content })),
    unread,
    logos: logos.length + files.length - wanted.length,
  };
}

/** Returns a part's file name on one line, without the folders that some programs send along. */
const titleOf = ({ name }: MailPart): string =>
  name
    .slice(name.lastIndexOf("\\") + 1)
    .slice(0, maxTitleLength)
    .replaceAll(/\p{Cc}/gu, " ")
    .normalize()
    .trim();

async function searchParts(search: Search, parts: readonly MailPart[], depth: number): Promise<void> {
  const shown = findShownPictures(parts);
  // The part after a PGP header is the encrypted mail.
  if (parts.some(({ type }) => type === "application/pgp-encrypted"))
    search.unread.push({ title: "", why: "encrypted" });
  else
    for (const part of parts) {
      const why = await searchPart(search, part, shown, depth);
      if (why) search.unread.push({ title: titleOf(part), why });
    }
}

/** Adds what a part holds to the search. Returns why the part was not read, if it was not. */
async function searchPart(
  search: Search,
  part: MailPart,
  shown: ShownPictures,
  depth: number,
): Promise<UnreadPart["why"] | undefined> {
  const { type, name, content } = part;
  if (/^message\/(?:rfc822|global)$/.test(type) || /\.eml$/i.test(name)) {
    const countFound = (): number => search.files.length + search.unread.length;
    const before = countFound();
    const why = await (isWinmail(content) ? searchWinmail : searchInnerMail)(search, content, depth);
    return why ?? (countFound() === before ? "mail-without-files" : undefined);
  }
  if (isWinmail(content)) return searchWinmail(search, content, depth);
  if (/^application\/(?:vnd\.)?ms-tnef$/.test(type)) return "damaged";
  // Outlook keeps a signed mail as one attachment of this type.
  if (type === "multipart/signed") return searchInnerMail(search, content, depth);
  if (/^application\/(?:x-)?pkcs7-mime$/.test(type) || /^smime\.p7m$/i.test(name)) {
    const signed = readSignedContent(content);
    return signed ? searchInnerMail(search, signed, depth) : "encrypted";
  }
  if (/\.rpmsg$/i.test(name)) return "encrypted";
  if (type === "application/vnd.ms-outlook" || /\.msg$/i.test(name)) return "outlook-item";
  if (type === oleObjectType) return "pasted-object";
  if (isLogo(part, shown)) search.logos.push(part);
  else if (!isAccessory(part)) search.files.push(part);
  else
    for (const picture of findEmbeddedPictures(part, search.budget))
      await searchPart(search, picture, shown, depth);
  return undefined;
}

async function searchInnerMail(search: Search, raw: Buffer, depth: number): Promise<"damaged" | undefined> {
  if (depth >= maxDepth || raw.length > search.bytesLeft) return "damaged";
  search.bytesLeft -= raw.length;
  await yieldToEventLoop();
  const mail = splitHeaders(raw);
  const parts = mail && (await readMimeParts(mail, search.budget));
  if (!parts) return "damaged";
  await searchParts(search, parts, depth + 1);
  return undefined;
}

async function searchWinmail(search: Search, content: Buffer, depth: number): Promise<"damaged" | undefined> {
  if (depth >= maxDepth) return "damaged";
  const { parts, isWhole } = await finishInTurns(readWinmail(content, search.budget));
  await searchParts(search, parts, depth + 1);
  return isWhole ? undefined : "damaged";
}
