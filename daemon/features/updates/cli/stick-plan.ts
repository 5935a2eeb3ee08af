// Validates the file that sets up a new box from a USB stick. PURE.
import { z } from "zod";
import { expandYaml, parseYaml } from "#config/index.ts";
import { normalizeCode } from "#domain/access/recovery-code.ts";

export const maxStickFileBytes = 64 * 1024;

const address = z.string().max(64);

/** The schema of the file that sets up a new box from a USB stick. Every part is optional. */
const stickPlan = z.strictObject({
  /** Settings by their names: `language: fr`, `timeZone: Europe/Paris`. */
  settings: z
    .record(z.string().max(100), z.union([z.string(), z.number(), z.boolean()]).transform(String))
    .optional(),
  network: z
    .strictObject({
      /** IP address and prefix length, such as 10.1.2.3/24. */
      address: z
        .string()
        .regex(/^[\d.]+\/\d{1,2}$/)
        .optional(),
      gateway: address.optional(),
      vlan: z.int().optional(),
      nameServers: z.array(address).max(4).default([]),
      searchDomains: z.array(z.string()).optional(),
      timeServers: z.array(address).max(4).default([]),
    })
    .optional(),
  /** A code that lets this administrator back in. */
  recovery: z.strictObject({ login: z.coerce.string(), code: z.string() }).optional(),
  /** The address of one computer that may open the console, whatever the place's networks say. */
  console: z.union([z.ipv4(), z.ipv6()]).optional(),
  /** Token with which the box joins a cluster. */
  join: z.string().trim().min(1).max(4096).optional(),
  /**
   * The setup code that the first administrator must enter. It is for a box that has no screen on which to
   * show a generated code.
   */
  code: z
    .string()
    .transform(normalizeCode)
    .refine((text) => text.length === 10)
    .optional(),
});
export type StickPlan = z.output<typeof stickPlan>;

/** Parses and validates the file. Returns the plan, or a message that lists the errors. */
export function parseStickFile(text: string): StickPlan | string {
  if (Buffer.byteLength(text) > maxStickFileBytes) return `it has more than ${maxStickFileBytes} bytes`;
  const document = parseYaml(text);
  const [error] = document.errors;
  if (error) return `line ${text.slice(0, error.pos[0]).split("\n").length}: ${error.message}`;
  const expanded = expandYaml(document);
  if (!expanded) return "it repeats itself through too many aliases (*name)";
  const result = stickPlan.safeParse(expanded.values);
  return result.success
    ? result.data
    : result.error.issues.map(({ path, message }) => `${path.join(".")}: ${message}`).join("; ");
}
