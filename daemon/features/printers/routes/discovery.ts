// Routes that discover printers, for the first-run wizard and the console's forms.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { queryBoolean } from "../../../http/schemas/shapes.ts";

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
  })
  .meta({ id: "FoundPrinter" });
export type FoundPrinter = z.output<typeof foundPrinter>;

export const discoveryRoutes = defineRoutes({
  "GET /api/v1/discovery/printers": {
    summary: {
      en: "Searches the network for printers: plugged into this box, announced (DNS-SD) or, unless only `announced` ones are wanted, answering SNMP. `pluggedIn`: only those on a cable, and nothing leaves this machine. Takes some seconds",
      fr: "Cherche des imprimantes : branchées à ce boîtier, annoncées sur le réseau (DNS-SD) ou, sauf si `announced` les exclut, répondant par SNMP. `pluggedIn` : seulement celles d'un câble, et rien ne quitte cette machine. Prend quelques secondes",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({
      announced: queryBoolean.exactOptional(),
      pluggedIn: queryBoolean.exactOptional(),
    }),
    answer: z.object({ printers: z.array(foundPrinter) }),
  },
  "POST /api/v1/discovery/printers": {
    summary: {
      en: "What answers at an address: a host, an IP or a printer's URI. Changes nothing. `sentence`: what was heard instead of a printer",
      fr: "Ce qui répond à une adresse : un nom, une IP ou l'URI d'une imprimante. Ne change rien. `sentence` : ce qui a été entendu à la place d'une imprimante",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ address: z.string().trim().min(1).max(1000) }),
    answer: z.object({ printers: z.array(foundPrinter), sentence: z.string().exactOptional() }),
  },
});
