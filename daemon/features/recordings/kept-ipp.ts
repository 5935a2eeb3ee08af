// Chooses what a recording keeps of a printer's IPP attributes. Pure.
import { plainText } from "#ipp-protocol/build.ts";
import { type Attribute, tags, type Value } from "#ipp-protocol/message.ts";
import type { RecordedAttributes, RecordedValue } from "./file-format.ts";
import type { TextFilter } from "./text-filter.ts";

const matchAny = (patterns: string): RegExp => new RegExp(`^(?:${patterns.split(/\s+/).join("|")})$`);

/** Attributes whose keywords come from a standard or from the firmware. */
const fixedAttributes =
  matchAny(`(charset|color|compression|copies|document-format|feed-orientation|finishings)-(supported|default|preferred)
  (ipp-features|ipp-versions|operations|overrides|page-ranges|pdf-versions|pdl-override|urf|which-jobs|media-col)-supported
  (job-account-id|job-accounting-user-id|job-creation-attributes|job-password|uri-authentication|uri-security)-supported
  (multiple-document-handling|number-up|orientation-requested|output-mode|printer-resolution|sides)-(supported|default)
  print-(color-mode|content-optimize|quality|scaling)-(supported|default) (pclm|pwg-raster-document)-[a-z-]+
  (jpeg|pdf|job)-(k-octets|[xy]-dimension)-supported document-format-varying-attributes pages-per-minute(-color)?
  printer-(state|state-reasons|is-accepting-jobs|kind) marker-(types|levels|low-levels|high-levels)
  printer-(impressions|media-sheets|pages)-completed(-col)? (monochrome|full-color|highlight-color|blank)(-two-sided)?
  media-(top|bottom|left|right)-margin(-supported)? [xy]-dimension
  job-(id|state|state-reasons|impressions-completed|media-sheets-completed) document-format last-document limit
  which-jobs requested-attributes copies sides print-(color-mode|quality|scaling) output-mode number-up pages
  page-ranges overrides finishings orientation-requested multiple-document-handling ipp-attribute-fidelity`);

/** Attributes in which a site may have named a paper, a tray or a bin, or a cartridge tells its serial number. */
const wordedAttributes =
  matchAny(`(media|media-(col|size|size-name|source|type)|output-bin)(-(supported|default|ready))?
  marker-(names|colors) printer-supply-description`);

const fieldLists = matchAny("printer-(supply|input-tray|output-tray)");
const numberFields = matchAny("index (low|high)?level maxcapacity remaining status mediax?feed");
const wordFields = matchAny("class type unit name colorantname");

const paperName = /^([a-z]+)_(.+)_([\d.]{1,8}x[\d.]{1,8}(?:mm|in))(.*)$/;
const standardPapers = matchAny("iso na jis jpn prc roc asme");
/** Paper names of PWG 5101.1. Any other word after a prefix such as `iso_` may be a site's own, and is hidden. */
const standardSizes =
  matchAny(`(2|s?r)?[abc]\\d\\d?([cx]\\d)?(-tab)? \\d\\d?k(-\\d{3}x\\d{3})? (chou|kaku|you|number-)\\d\\d?
  arch-[a-e] super-[ab] (eur-)?edp fanfold-(eur|us) govt-(legal|letter) index-4x6-ext photo-2l wide-format
  exec hagaki invoice kahu monarch oufuku personal quarto`);
const ownPapers = matchAny("custom disc roll om oe");
const keywordTags: readonly number[] = [tags.keyword, tags.mimeMediaType, tags.charset];

export function keepIppAttributes(attributes: readonly Attribute[], filter: TextFilter): RecordedAttributes {
  return Object.fromEntries(
    attributes.flatMap(({ name, values }) => {
      const place = `ipp ${/^[a-z][a-z-]{0,63}$/.test(name) ? name : "other"}`;
      const kept = values
        .map((value) => keepValue(name, value, filter) ?? filter.drop(place))
        .filter((value) => value !== undefined);
      return kept.length > 0 ? [[name, kept]] : [];
    }),
  );
}

function keepValue(name: string, whole: Value, filter: TextFilter): RecordedValue | undefined {
  const { tag, value } = whole;
  const isOctets = tag === tags.octetString && value instanceof Uint8Array;
  const text = isOctets ? Buffer.from(value).toString() : plainText(whole);
  if (text !== undefined) {
    const kept = keepText(name, text, keywordTags.includes(tag), filter);
    return kept === undefined ? undefined : [tag, kept];
  }
  if (!fixedAttributes.test(name) && !wordedAttributes.test(name)) return undefined;
  if (value instanceof Uint8Array) return tag < tags.integer ? [tag, null] : undefined;
  if (typeof value === "number" || typeof value === "boolean") return [tag, value];
  if (typeof value === "string" || "text" in value) return undefined;
  return [tag, "length" in value ? keepIppAttributes(value, filter) : value];
}

export function keepText(
  name: string,
  text: string,
  isKeyword: boolean,
  filter: TextFilter,
): string | undefined {
  const place = `ipp ${name}`;
  const keepWords = (words: string): string => filter.keepWords(place, words);
  if (name === "printer-make-and-model") return filter.keepModel(place, text);
  if (name === "cups-version") return /^(?:cups-version|\d\.\d+)/.exec(text)?.[0] ?? keepWords(text);
  if (name === "printer-device-id") {
    const languages = /(?:^|;) *(?:CMD|COMMAND SET):([^;]*)/i.exec(text)?.[1];
    return languages && `CMD:${languages.split(",", 16).map(keepWords)};`;
  }
  if (name === "marker-colors" && /^(?:#[\da-f]{6})+$/i.test(text)) return text;
  if (fieldLists.test(name)) return keepFields(place, text, filter);
  if (fixedAttributes.test(name)) return isKeyword && /^[\w./+-]{1,100}$/.test(text) ? text : keepWords(text);
  if (!wordedAttributes.test(name)) return undefined;
  const [, family = "", paper = "", size, rest = ""] = paperName.exec(text) ?? [];
  if (!standardPapers.test(family) && !ownPapers.test(family)) return keepWords(text);
  const isStandard = standardPapers.test(family) && standardSizes.test(paper);
  return `${family}_${isStandard ? paper : keepWords(paper)}_${size}${keepWords(rest)}`;
}

/** Filters a value such as `type=toner;level=72;`. */
function keepFields(place: string, text: string, filter: TextFilter): string {
  const fields = text.split(";").filter((field) => field.trim() !== "");
  return fields
    .map((field) => {
      const [key = "", value = ""] = field.split("=", 2).map((part) => part.trim());
      if (numberFields.test(key.toLowerCase()) && /^-?\d{1,9}$/.test(value)) return `${key}=${value};`;
      return wordFields.test(key.toLowerCase())
        ? `${key}=${filter.keepWords(place, value)};`
        : filter.drop(place);
    })
    .join("");
}
