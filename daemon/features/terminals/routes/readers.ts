// Routes that manage reader profiles, and that add, configure and remove the devices of terminals.

import { z } from "zod";
import { deviceKinds } from "#domain/printers/device-kinds.ts";
import { notations } from "#domain/printers/reader-profile.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import {
  cardNumber,
  done,
  optionalFlag,
  profileName,
  queryBoolean,
  terminalName,
} from "#http/schemas/shapes.ts";
import { paymentKind, paymentOptions } from "./payment-options.ts";
import { deviceBoxQuery } from "./terminals.ts";

const bits = z.int().min(4).max(128);
const characters = z.int().min(1).max(64);

export const cardForm = z
  .strictObject({
    cutStart: characters.exactOptional().describe("How many characters are removed at this end."),
    cutEnd: characters.exactOptional().describe("How many characters are removed at this end."),
    written: z
      .enum([...notations, "text"])
      .exactOptional()
      .describe(
        "The reader's notation. `facility`: a facility code and a five-digit number. `text` is left unchanged.",
      ),
    bits: bits.exactOptional(),
    reverse: z.boolean().exactOptional(),
    dropParity: z
      .boolean()
      .exactOptional()
      .describe("Drops the first and the last bit, which are the parity bits of Wiegand formats."),
    keepBits: bits.exactOptional().describe("Keeps only this many low bits."),
    write: z
      .enum(notations)
      .exactOptional()
      .describe("The notation of the result; the reader's own if absent."),
    digits: characters.exactOptional(),
  })
  .describe(
    "Rules that turn a reader's raw text into a card number, applied in this order. Absent rules are skipped.",
  )
  .meta({ id: "CardForm" });

const describedForm = z.object({ form: cardForm, sentence: z.string() });
export const readerProfile = describedForm.extend({ name: z.string() }).meta({ id: "ReaderProfile" });
export type ReaderProfileView = z.output<typeof readerProfile>;

const terminal = z.object({ terminal: terminalName });
const device = terminal.extend({ device: z.string().min(1).max(100) });
const profile = z.object({ profile: profileName });

const usbId = z.string().regex(/^[0-9a-f]{4}$/);

const address = z.string().trim().min(3).max(260).describe("`host:port` of a device on the network.");

const deviceKind = z.enum(deviceKinds);

export const pluggedInDevice = z
  .object({
    driver: z.string().min(1).max(64),
    kind: deviceKind,
    vendorId: usbId,
    productId: usbId,
    serialNumber: z.string().min(1).max(126).exactOptional(),
    // Set only if nothing else tells this device from the others.
    port: z
      .string()
      .min(1)
      .max(200)
      .exactOptional()
      .describe(
        "The USB socket or the name of a PC/SC reader. It tells apart devices that have the same USB ids and serial number. A reader that is not connected by USB has the USB ids 0000.",
      ),
    name: z.string().exactOptional().describe("The manufacturer's name for the device."),
    known: optionalFlag.describe(
      "A driver recognises the device's USB ids. If absent, `driver` and `kind` are only a guess.",
    ),
    could: z
      .array(z.object({ driver: z.string(), kind: deviceKind }))
      .exactOptional()
      .describe("For an unrecognised device, the drivers that might fit it."),
    box: z.string().exactOptional().describe("With `allBoxes`, the box that it is plugged into."),
  })
  .describe("A plugged-in device, identified by its USB ids and, if it has one, its serial number.")
  .meta({ id: "PluggedIn" });

export const readerRoutes = defineRoutes("terminals", {
  "POST /api/v1/discovery/card-readings": {
    summary: {
      en: "Wait 30 seconds for a card at this box's unused readers, and say which one read it. `unrecognised`: at unknown devices too, which silences a keyboard meanwhile",
      fr: "Attendre 30 secondes une carte aux lecteurs inutilisés de ce boîtier, et dire lequel l'a lue. `unrecognised` : aussi aux appareils inconnus, ce qui rend un clavier muet entre-temps",
    },
    subject: "terminals",
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({ unrecognised: z.boolean().exactOptional() }),
    answer: z.object({ found: z.object({ device: pluggedInDevice, number: z.string() }).exactOptional() }),
  },
  "GET /api/v1/discovery/devices": {
    summary: {
      en: "Plugged-in devices that are not configured yet. `allBoxes`: at the other boxes too",
      fr: "Les appareils branchés qui ne sont pas encore configurés. `allBoxes` : aussi sur les autres boîtiers",
    },
    subject: "printers",
    permission: "printers.change",
    query: z.strictObject({ allBoxes: queryBoolean.exactOptional() }),
    answer: z.object({
      devices: z.array(pluggedInDevice),
      simulated: optionalFlag.describe("Simulated devices can be added too."),
    }),
  },
  "GET /api/v1/reader-profiles": {
    summary: {
      en: "The reader profiles, which describe card number formats",
      fr: "Les profils lecteur, qui décrivent les formats de numéro de carte",
    },
    permission: "printers.see",
    answer: z.object({ profiles: z.array(readerProfile) }),
  },
  "PUT /api/v1/reader-profiles/{profile}": {
    summary: {
      en: "Add or change a reader profile. It applies to its readers immediately",
      fr: "Ajouter ou modifier un profil lecteur. Il s'applique aussitôt à ses lecteurs",
    },
    permission: "queues.change",
    ...usualSafeguards,
    params: profile,
    body: z.strictObject({ form: cardForm }),
    answer: readerProfile,
  },
  "DELETE /api/v1/reader-profiles/{profile}": {
    summary: { en: "Remove a reader profile", fr: "Retirer un profil lecteur" },
    permission: "queues.change",
    ...usualSafeguards,
    params: profile,
    answer: done,
  },
  "POST /api/v1/terminals/{terminal}/forms": {
    summary: {
      en: "Detect a reader's number format from two taps of a known card. `number`: the card's number, if it is unassigned. `read`: the taps within a minute",
      fr: "Détecter le format de numéro d'un lecteur par deux lectures d'une carte connue. `number` : son numéro, si elle n'est pas attribuée. `read` : le nombre de lectures en une minute",
    },
    permission: "queues.change",
    ...usualSafeguards,
    params: terminal,
    query: deviceBoxQuery,
    body: z.strictObject({ number: cardNumber.exactOptional() }),
    answer: z.object({ read: z.int(), forms: z.array(describedForm), sentence: z.string() }),
  },
  "POST /api/v1/terminals/{terminal}/devices": {
    summary: {
      en: "Add a plugged-in device or a network reader to a terminal's settings, with immediate effect",
      fr: "Ajouter un appareil branché ou un lecteur réseau aux réglages d'un terminal, avec effet immédiat",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    params: terminal,
    query: deviceBoxQuery,
    body: z.strictObject({
      ...pluggedInDevice
        .pick({ driver: true, vendorId: true, productId: true, serialNumber: true, port: true })
        .partial().shape,
      kind: paymentKind
        .exactOptional()
        .describe(
          "A payment device, in place of `driver`. Without `options`, the box asks a coin acceptor's line what is on it.",
        ),
      options: paymentOptions.exactOptional(),
      address: address.exactOptional(),
      profile: profileName.exactOptional(),
    }),
    answer: done.extend({
      name: z.string().describe("The new device's name."),
    }),
  },
  "PATCH /api/v1/terminals/{terminal}/devices/{device}": {
    summary: {
      en: "Change a device's reader profile (null: none), or a payment device's address and the options that are named",
      fr: "Modifier le profil lecteur d'un appareil (null : aucun), ou l'adresse et les options nommées d'un appareil de paiement",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    params: device,
    query: deviceBoxQuery,
    body: z.strictObject({
      profile: profileName.nullable().exactOptional(),
      address: address.exactOptional(),
      options: paymentOptions.exactOptional(),
    }),
    answer: done,
  },
  "DELETE /api/v1/terminals/{terminal}/devices/{device}": {
    summary: { en: "Remove a device from a terminal", fr: "Retirer un appareil d'un terminal" },
    permission: "equipment.change",
    ...usualSafeguards,
    params: device,
    query: deviceBoxQuery,
    answer: done,
  },
});

export type PluggedInView = z.output<typeof pluggedInDevice>;
