// API schemas for print options: those a printer supports, those a job or a queue's defaults select, and
// their prices.

import { z } from "zod";
import { finishKinds } from "#domain/jobs/options/finishings.ts";
import type { OptionChoice } from "#domain/jobs/options/option-choices.ts";
import type { LoadedTray } from "#domain/jobs/options/print-options.ts";
import { isOptionName } from "#domain/jobs/options/print-options.ts";
import type { QueueDefaults } from "#domain/printers/queue-defaults.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { optionName, sides } from "#http/schemas/shapes.ts";

const optionValue = z.string().refine(isOptionName);

export const optionValues = z
  .partialRecord(optionName, optionValue)
  .describe(
    'Print option values as IPP keywords: `{ tray: "tray-2", staple: "staple-dual-left" }`. To unset an option, give it the value `auto`, or `none` if it is a finishing option such as stapling.',
  );

export const optionChoice = z
  .object({
    name: optionName,
    value: z.string(),
    values: z.array(z.string()),
  } satisfies ShapeOf<OptionChoice>)
  .describe(
    'A print option with its current value and all possible values. The first possible value means "not set".',
  );
export type OptionChoiceView = z.output<typeof optionChoice>;

export const loadedTray = z.object({
  tray: z.string(),
  media: z.string().exactOptional(),
  paperType: z.string().exactOptional(),
} satisfies ShapeOf<LoadedTray>);

export const queueDefaults = z.strictObject({
  color: z.enum(["auto", "monochrome"]).exactOptional(),
  sides: sides.exactOptional(),
  options: optionValues.exactOptional(),
} satisfies ShapeOf<QueueDefaults>);
export type QueueDefaultsView = z.output<typeof queueDefaults>;

/** Builds the schema of the prices for each kind of finishing, such as stapling. */
export const finishPrices = <T extends z.ZodType>(price: T) => z.partialRecord(z.enum(finishKinds), price);
/** Prices by paper type. */
export const paperTypePrices = <T extends z.ZodType>(price: T) => z.record(optionValue, price);
