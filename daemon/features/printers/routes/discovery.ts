// Printers and readers that are not set up yet, as the first run and the forms of the console offer them.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { yes } from "../../../http/schemas/shapes.ts";

export const foundPrinter = z
  .object({
    /** Name that it announces, else its address. */
    name: z.string(),
    uri: z.string(),
    model: z.string().exactOptional(),
    place: z.string().exactOptional(),
    color: z.boolean().exactOptional(),
    duplex: z.boolean().exactOptional(),
    /** The name it could be given: fit for addresses, and free. */
    suggested: z.string(),
    /** The printer it already is. */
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
    query: z.strictObject({ announced: yes.exactOptional(), pluggedIn: yes.exactOptional() }),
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
