// Reads the file with which a new box is set up from a USB stick. PURE.
import { z } from "zod";

/** Name of the file on the stick. */
export const stickFile = "quoin.yaml";
export const longestStickFile = 64 * 1024;

const address = z.string().max(64);

/** Contents of the file; every part may be left out. */
const stickPlan = z.strictObject({
  /** Settings by their names: `language: fr`, `timeZone: Europe/Paris`. */
  settings: z
    .record(z.string().max(100), z.union([z.string(), z.number(), z.boolean()]).transform(String))
    .optional(),
  network: z
    .strictObject({
      /** Address with the length of the prefix: 10.1.2.3/24. */
      address: z
        .string()
        .regex(/^[\d.]+\/\d{1,2}$/)
        .optional(),
      gateway: address.optional(),
      vlan: z.int().optional(),
      nameServers: z.array(address).max(4).default([]),
      timeServers: z.array(address).max(4).default([]),
    })
    .optional(),
  /** Lets the box into a cluster. */
  join: z.string().trim().min(1).max(4096).optional(),
  /** Code that makes the first visitor an administrator, for a box without a screen. */
  code: z
    .string()
    .transform((text) => text.toUpperCase().replaceAll(/[^A-Z0-9]/g, ""))
    .refine((text) => text.length === 10)
    .optional(),
});
export type StickPlan = z.output<typeof stickPlan>;

/** Answers what does not fit. */
export function stickPlanIn(parsed: unknown): StickPlan | string {
  const read = stickPlan.safeParse(parsed);
  return read.success
    ? read.data
    : read.error.issues.map(({ path, message }) => `${path.join(".")}: ${message}`).join("; ");
}
