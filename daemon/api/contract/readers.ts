// Reader profiles, and the devices of terminals: set up, given a profile, taken away.
import { z } from "zod";
import { pluggedIn } from "./discovery.ts";
import { routes } from "./route.ts";
import { cardNumber, profileName, terminalName } from "./shapes.ts";

const operator = { who: "operator" as const };
const done = z.object({ done: z.literal(true) });

const notation = ["hex", "decimal", "facility"] as const;
const bits = z.int().min(4).max(128);
const characters = z.int().min(1).max(64);

/** Rules that make a reader's text the number of a card, in their order. Absent: nothing is done. */
export const cardForm = z
  .strictObject({
    cutStart: characters.exactOptional(),
    cutEnd: characters.exactOptional(),
    written: z.enum([...notation, "text"]).exactOptional(),
    bits: bits.exactOptional(),
    reverse: z.boolean().exactOptional(),
    dropParity: z.boolean().exactOptional(),
    keepBits: bits.exactOptional(),
    write: z.enum(notation).exactOptional(),
    digits: characters.exactOptional(),
  })
  .meta({ id: "CardForm" });

const described = z.object({ form: cardForm, sentence: z.string() });
export const readerProfile = described.extend({ name: z.string() }).meta({ id: "ReaderProfile" });
export type ReaderProfileView = z.output<typeof readerProfile>;

const terminal = z.object({ terminal: terminalName });
const device = terminal.extend({ device: z.string().min(1).max(100) });
const profile = z.object({ profile: profileName });

export const readerRoutes = routes({
  "GET /api/v1/reader-profiles": {
    ...operator,
    summary: "How the makes of readers here write cards",
    answer: z.object({ profiles: z.array(readerProfile) }),
  },
  "PUT /api/v1/reader-profiles/{profile}": {
    ...operator,
    summary: "Add or change a reader profile. Readers that follow it do so at once",
    params: profile,
    body: z.strictObject({ form: cardForm }),
    answer: readerProfile,
  },
  "DELETE /api/v1/reader-profiles/{profile}": {
    ...operator,
    summary: "Remove a reader profile",
    params: profile,
    answer: done,
  },
  "POST /api/v1/terminals/{terminal}/forms": {
    ...operator,
    summary:
      "Wait until a known card was read twice at a terminal, and say which usual forms make its number of what the reader writes. `number`: of a card that nobody uses yet. `read`: how often it was read within a minute",
    params: terminal,
    body: z.strictObject({ number: cardNumber.exactOptional() }),
    answer: z.object({ read: z.int(), forms: z.array(described), sentence: z.string() }),
  },
  "POST /api/v1/terminals/{terminal}/devices": {
    ...operator,
    summary:
      "Let a terminal use a device that is plugged in, or a reader on the network: a line of its settings, in effect at once",
    params: terminal,
    body: z.strictObject({
      ...pluggedIn
        .pick({ driver: true, vendorId: true, productId: true, serialNumber: true, port: true })
        .partial().shape,
      address: z
        .string()
        .trim()
        .min(3)
        .max(260)
        .exactOptional()
        .meta({ description: "`host:port` of a reader on the network" }),
      profile: profileName.exactOptional(),
    }),
    answer: done,
  },
  "PATCH /api/v1/terminals/{terminal}/devices/{device}": {
    ...operator,
    summary: "Let a device follow a reader profile; null: none",
    params: device,
    body: z.strictObject({ profile: profileName.nullable() }),
    answer: done,
  },
  "DELETE /api/v1/terminals/{terminal}/devices/{device}": {
    ...operator,
    summary: "Take a device from a terminal",
    params: device,
    answer: done,
  },
});
