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

const usbId = z.string().regex(/^[0-9a-f]{4}$/);

const deviceKind = z.enum(["reader", "keypad", "display", "cash", "card-terminal", "vending", "dispenser"]);

/** A device that is plugged in, known by its USB ids, and by its serial number where it has one. */
export const pluggedIn = z
  .object({
    driver: z.string().min(1).max(64),
    kind: deviceKind,
    vendorId: usbId,
    productId: usbId,
    serialNumber: z.string().min(1).max(126).exactOptional(),
    /** Socket or name of a PC/SC reader that ids and serial number do not tell from others. One that is not on USB has the ids 0000. */
    port: z.string().min(1).max(200).exactOptional(),
    /** Its maker's name for it. */
    name: z.string().exactOptional(),
    /** A driver knows its ids; else it only seems to be one. */
    known: z.literal(true).exactOptional(),
    /** Things that one which is not known could be. */
    could: z.array(z.object({ driver: z.string(), kind: deviceKind })).exactOptional(),
  })
  .meta({ id: "PluggedIn" });
export type PluggedInView = z.output<typeof pluggedIn>;

export const discoveryRoutes = defineRoutes({
  "GET /api/v1/discovery/devices": {
    summary: {
      en: "Readers and keypads that are plugged in, and that no setting names",
      fr: "Les lecteurs et claviers branchés qu'aucun réglage ne nomme",
    },
    subject: "printers",
    who: "operator",
    permission: "printers.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ devices: z.array(pluggedIn) }),
  },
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
