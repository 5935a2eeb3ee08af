// Routes that discover printers, for the first-run wizard and the console's forms.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { optionalFlag, queryBoolean } from "#http/schemas/shapes.ts";

export const foundPrinter = z
  .object({
    name: z.string().describe("The name that the printer announces, or else its address."),
    uri: z.string(),
    model: z.string().exactOptional(),
    place: z.string().exactOptional().describe("Where the printer stands."),
    color: z.boolean().exactOptional(),
    duplex: z.boolean().exactOptional(),
    wantsPassword: optionalFlag.describe("It tells nothing of itself without a password."),
    suggested: z.string().describe("A suggested name that is URL-safe and not yet in use."),
    suggestedTitle: z
      .string()
      .exactOptional()
      .describe(
        "A suggested title for people to read, from the printer's place or model. It is never an address.",
      ),
    added: z.string().exactOptional().describe("The printer's name, if it is already set up."),
    uuid: z.string().exactOptional().describe("The UUID that it announces."),
    moved: z
      .object({ printer: z.string(), from: z.string() })
      .exactOptional()
      .describe(
        "Set if it is a known printer that has left its address. Saving that printer with `uri` takes the new one.",
      ),
  })
  .meta({ id: "FoundPrinter" });
export type FoundPrinter = z.output<typeof foundPrinter>;

export const discoveryRoutes = defineRoutes("printers", {
  "GET /api/v1/discovery/printers": {
    summary: {
      en: "Discover printers by USB, DNS-SD and SNMP, which takes a few seconds. `announced`: skip SNMP. `pluggedIn`: USB only, with no network traffic",
      fr: "Rechercher des imprimantes par USB, DNS-SD et SNMP, en quelques secondes. `announced` : sans SNMP. `pluggedIn` : USB seulement, sans trafic réseau",
    },
    permission: "printers.change",
    query: z.strictObject({
      announced: queryBoolean.exactOptional(),
      pluggedIn: queryBoolean.exactOptional(),
    }),
    answer: z.object({ printers: z.array(foundPrinter) }),
  },
  "POST /api/v1/discovery/printers": {
    summary: {
      en: "Probe a host name, IP address or URI for a printer. `sentence`: what answered, if not a printer",
      fr: "Chercher une imprimante à un nom d'hôte, une adresse IP ou une URI. `sentence` : ce qui a répondu, si ce n'est pas une imprimante",
    },
    permission: "printers.change",
    ...usualSafeguards,
    body: z.strictObject({ address: z.string().trim().min(1).max(1000) }),
    answer: z.object({ printers: z.array(foundPrinter), sentence: z.string().exactOptional() }),
  },
});
