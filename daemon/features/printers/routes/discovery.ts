// Routes that discover printers, for the first-run wizard and the console's forms.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { queryBoolean } from "#http/schemas/shapes.ts";

export const foundPrinter = z
  .object({
    /** The name that the printer announces, or else its address. */
    name: z.string(),
    uri: z.string(),
    model: z.string().exactOptional(),
    place: z.string().exactOptional(),
    color: z.boolean().exactOptional(),
    duplex: z.boolean().exactOptional(),
    /** A suggested name that is URL-safe and not yet in use. */
    suggested: z.string(),
    /** A suggested title for people to read, from the printer's place or model. It is never an address. */
    suggestedTitle: z.string().exactOptional(),
    /** The printer's name, if it is already set up. */
    added: z.string().exactOptional(),
    /** The UUID that it announces. */
    uuid: z.string().exactOptional(),
    /** Set if it is a known printer that has left its address. Saving that printer with `uri` takes the new one. */
    moved: z.object({ printer: z.string(), from: z.string() }).exactOptional(),
  })
  .meta({ id: "FoundPrinter" });
export type FoundPrinter = z.output<typeof foundPrinter>;

export const discoveryRoutes = defineRoutes("printers", {
  "GET /api/v1/discovery/printers": {
    summary: {
      en: "Discover printers by USB, DNS-SD and SNMP, which takes a few seconds. `announced`: skip SNMP. `pluggedIn`: USB only, with no network traffic",
      fr: "Rechercher des imprimantes par USB, DNS-SD et SNMP, en quelques secondes. `announced` : sans SNMP. `pluggedIn` : USB seulement, sans trafic réseau",
    },
    who: "operator",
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
    who: "operator",
    permission: "printers.change",
    ...usualSafeguards,
    body: z.strictObject({ address: z.string().trim().min(1).max(1000) }),
    answer: z.object({ printers: z.array(foundPrinter), sentence: z.string().exactOptional() }),
  },
});
