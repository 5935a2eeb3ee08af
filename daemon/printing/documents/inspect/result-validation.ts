// Strictly validates the result from an inspector process, because the untrusted document may have
// compromised that process.
import { z } from "zod";
import { defined } from "#domain/defined.ts";
import { type DocumentFacts, maxTicketCopies, type SizeClass, sidesModes } from "#domain/jobs/document.ts";
import { driverOptions, removedCommands } from "#domain/jobs/driver-file.ts";
import { allFinishes } from "#domain/jobs/options/finishings.ts";
import { isOptionName } from "#domain/jobs/options/print-options.ts";
import { maxOddSizes, maxPagesWithPlaces } from "#domain/jobs/paper/odd-sizes.ts";
import { paperSizes } from "#domain/jobs/paper/paper-size.ts";
import { type DocumentCode, type Refusal, refuse } from "#domain/refusal.ts";
import { toPjlPaper } from "#printing/printers/drivers/pjl/pjl-paper.ts";

export interface InspectorResult {
  readonly found: DocumentFacts | Refusal;
  /**
   * True if the process that inspected the document must not be reused, for example because a rendering
   * engine in it crashed.
   */
  readonly spent: boolean;
  /** The inspector's current memory use, in bytes. */
  readonly resident: number;
}

const refusals: readonly DocumentCode[] = [
  "document-damaged",
  "document-dynamic-form",
  "document-empty",
  "document-font-missing",
  "document-format-not-supported",
  "document-locked",
  "document-password-error",
  "document-portfolio",
  "document-protected",
  "document-out-of-memory",
  "document-too-large",
  "document-unreadable",
];

const maxEngineNameLength = 32;
const maxRasterTypes = 32;

/** A malformed value of such a field is left out, and does not spoil the result. */
const hint = <T>(schema: z.ZodType<T>): z.ZodType<T | undefined> => schema.optional().catch(undefined);
const knownOf = <T>(known: readonly T[]): z.ZodType<T[] | undefined> =>
  hint(z.array(z.unknown()).transform((list) => known.filter((each) => list.includes(each))));

const flag = hint(z.literal(true));
const count = z.int().min(1);
const sides = z.enum(sidesModes);
const size = z.tuple([z.number().positive(), z.number().positive()]);
const sizeClass = z.enum([...(Object.keys(paperSizes) as SizeClass[]), "large", "other"]);
const fields = z.record(z.string(), z.unknown());

const refusalSchema = z.object({ refused: z.enum(refusals), with: hint(fields) });

const rasterSchema = z.object({
  dpi: hint(count),
  types: z.array(z.string().regex(/^[a-z-]{1,16}_\d{1,2}$/)).max(maxRasterTypes),
  sides,
  copies: count,
  irregular: flag,
  repeats: hint(count),
  landscapeWidth: hint(count),
});

const driverSchema = z.object({
  options: knownOf(driverOptions),
  removed: knownOf(removedCommands),
  finishes: knownOf(allFinishes),
  paperType: hint(z.string().refine(isOptionName)),
  tray: hint(z.string().refine(isOptionName)),
  gray: flag,
  hasGrayCommand: flag,
  hasColorCommand: flag,
  hasHeader: flag,
  needsServer: flag,
  copiesInDocument: flag,
  copiesIncluded: flag,
  blankBackEvery: hint(count.multipleOf(2)),
});

const factsSchema = z.object({
  pages: z.array(z.object({ color: z.boolean(), size: sizeClass, tinted: flag })).min(1),
  copiesInside: count.max(maxTicketCopies),
  sidesInside: sides.optional(),
  mediaInside: z
    .string()
    .refine((media) => toPjlPaper(media) !== undefined)
    .optional(),
  raster: rasterSchema.optional(),
  across: flag,
  odd: hint(size),
  mixedSizes: hint(
    z.object({
      sizes: z.array(size).max(maxOddSizes),
      places: z
        .string()
        .max(maxPagesWithPlaces)
        .regex(/^[0-9a-z]*$/),
    }),
  ),
  estimated: flag,
  reflow: hint(
    z.object({
      pages: hint(z.object({ stated: count })),
      replacedFont: flag,
      linkedPicture: flag,
      unprintedMarkup: flag,
    }),
  ),
  driver: hint(driverSchema),
  needsCorrection: flag,
  engine: z.string().max(maxEngineNameLength),
});

const resultSchema = z.object({ found: fields, spent: z.boolean(), resident: z.number() });

/** Parses an inspector's result; undefined if it is malformed. */
export function parseInspectorResult(payload: Uint8Array, maxPages: number): InspectorResult | undefined {
  try {
    const { found, ...state } = resultSchema.parse(JSON.parse(new TextDecoder().decode(payload)));
    const parsed = "refused" in found ? parseRefusal(found) : parseFacts(found);
    return "pages" in parsed && parsed.pages.length > maxPages ? undefined : { found: parsed, ...state };
  } catch {
    return undefined;
  }
}

function parseFacts(value: unknown): DocumentFacts {
  const { raster, reflow, driver, ...facts } = factsSchema.parse(value);
  const pages = facts.pages.length;
  if (driver?.blankBackEvery && pages % driver.blankBackEvery !== 0) driver.blankBackEvery = undefined;
  return defined({
    ...facts,
    raster: raster && defined(raster),
    reflow: reflow && defined({ ...reflow, pages: reflow.pages && { ...reflow.pages, counted: pages } }),
    driver: driver && defined(driver),
  }) as DocumentFacts;
}

/** Of a refusal's details only numbers are accepted, such as the number of a page that is too large. */
function parseRefusal(value: unknown): Refusal {
  const { refused, with: details } = refusalSchema.parse(value);
  const numbers = Object.entries(details ?? {}).filter(
    (entry): entry is [string, number] => typeof entry[1] === "number",
  );
  return refuse(refused, details && Object.fromEntries(numbers.slice(0, 4)));
}
