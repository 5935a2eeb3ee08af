// Routes for a user's personal queue addresses. A job sent to such an address belongs to that user, whatever
// user name the device sends.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, queueName, text, time } from "#http/schemas/shapes.ts";

const address = z
  .object({
    id: z.string(),
    queue: z.string(),
    device: z
      .string()
      .exactOptional()
      .describe("The user's name for the device. Absent if an administrator created the address."),
    createdAt: time,
    firstUsedAt: time.exactOptional().describe("When the first job was sent to it."),
  })
  .meta({ id: "MyAddress" });

const myAddressesView = z.object({
  addresses: z.array(address),
  queues: z
    .array(
      z.object({
        name: z.string(),
        title: z.string(),
        uri: z.string(),
        default: z.boolean(),
        personalName: z
          .string()
          .describe("The name under which a personal address of the queue appears on a device."),
        fromAnywhere: z
          .literal(true)
          .exactOptional()
          .describe(
            "Set if a personal address of the queue has the public name, and prints from any network.",
          ),
        asksPassword: z
          .boolean()
          .describe(
            "Whether a device can find the queue by itself, and is then asked for a password that the user has.",
          ),
      }),
    )
    .describe("The queues that a device can be set up for."),
  network: z
    .enum(["no-printing", "shared"])
    .exactOptional()
    .describe(
      "Set if the caller's network allows no printing, or if its computers are probably not their users' own.",
    ),
});
export type MyAddressesView = z.output<typeof myAddressesView>;

export const myAddressRoutes = defineRoutes("me", {
  "GET /api/v1/me/addresses": {
    summary: {
      en: "My personal queue URLs, one for each device, oldest first",
      fr: "Mes adresses de files, une par appareil, la plus ancienne d'abord",
    },
    who: "person",
    answer: myAddressesView,
  },
  "POST /api/v1/me/addresses": {
    summary: {
      en: "Create a personal queue URL that identifies one of my devices' jobs as mine. It is returned only here",
      fr: "Créer une adresse de file personnelle qui m'attribue les impressions d'un appareil. Elle n'est renvoyée qu'ici",
    },
    who: "person",
    ...usualSafeguards,
    reauthentication: "always",
    body: z.strictObject({ queue: queueName, device: text }),
    answer: z.object({
      id: z.string(),
      uri: z.string(),
      name: z.string().describe("The name under which the printer appears on the user's device."),
      profile: z.string().describe("Address of the profile for Apple's devices."),
      scripts: z
        .object({ shell: z.string(), powershell: z.string() })
        .describe("Addresses of the scripts that add the printer to a computer."),
    }),
  },
  "DELETE /api/v1/me/addresses/{address}": {
    summary: {
      en: "Revoke one of my personal queue URLs",
      fr: "Révoquer une de mes adresses de file personnelles",
    },
    who: "person",
    ...usualSafeguards,
    params: z.object({ address: z.string().max(200) }),
    answer: done,
  },
});
