// A user's own addresses of queues: jobs sent to one are theirs for certain, whatever name the device gives.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { done, queueName, text, time } from "../../../http/schemas/shapes.ts";

const address = z
  .object({
    id: z.string(),
    queue: z.string(),
    /** Name of the device, given by the user; absent: an administrator made it. */
    device: z.string().exactOptional(),
    createdAt: time,
  })
  .meta({ id: "MyAddress" });

export const myAddressRoutes = defineRoutes({
  "GET /api/v1/me/addresses": {
    summary: {
      en: "My addresses of queues, one for each device, oldest first",
      fr: "Mes adresses de files, une par appareil, la plus ancienne d'abord",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ addresses: z.array(address) }),
  },
  "POST /api/v1/me/addresses": {
    summary: {
      en: "Make an address for a device of mine: what it prints is mine. It is shown once",
      fr: "Faire une adresse pour un appareil à moi : ce qu'il imprime est à moi. Elle n'est montrée qu'une fois",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ queue: queueName, device: text }),
    answer: z.object({
      id: z.string(),
      uri: z.string(),
      /** Name of the printer in the devices' lists. */
      name: z.string(),
      /** Address of the profile for Apple's devices. */
      profile: z.string(),
      /** Addresses of the scripts that add the printer to a computer. */
      scripts: z.object({ shell: z.string(), powershell: z.string() }),
    }),
  },
  "DELETE /api/v1/me/addresses/{address}": {
    summary: {
      en: "End an address of mine: what is sent to it is refused from now on",
      fr: "Mettre fin à une adresse à moi : ce qui y est envoyé est désormais refusé",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ address: z.string().max(200) }),
    answer: done,
  },
});
