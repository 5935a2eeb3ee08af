// Routes for a user's personal queue addresses. A job sent to such an address belongs to that user, whatever
// user name the device sends.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { done, queueName, text, time } from "../../../http/schemas/shapes.ts";

const address = z
  .object({
    id: z.string(),
    queue: z.string(),
    /** The user's name for the device. Absent if an administrator created the address. */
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
      /** The name under which the printer appears on the user's device. */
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
