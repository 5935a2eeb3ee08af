// A user's files in the site's clouds: permission given at the cloud itself, folders, and printing a file of them.
import { z } from "zod";
import { myJobView } from "./my-jobs.ts";
import { routes } from "./route.ts";
import { done, queueName, time } from "./shapes.ts";

const person = { who: "person" as const };
const params = z.object({ cloud: z.enum(["nextcloud"]) });
/** Names from the root on; none leads up. */
const name = z
  .string()
  .min(1)
  .max(255)
  .regex(/^(?!\.{1,2}$)[^/]+$/);
const path = z.array(name).max(50);

const cloud = z
  .object({
    kind: z.enum(["nextcloud"]),
    address: z.string(),
    /** Name of the account there; absent: no permission. */
    login: z.string().exactOptional(),
    since: time.exactOptional(),
  })
  .meta({ id: "MyCloud" });

export const myCloudRoutes = routes({
  "GET /api/v1/me/clouds": {
    ...person,
    summary: "Clouds whose files I can print, and whether I let the box read them",
    answer: z.object({ clouds: z.array(cloud) }),
  },
  "POST /api/v1/me/clouds/{cloud}/sign-in": {
    ...person,
    summary: "Begin to sign in at the cloud's own page. No password is typed here",
    params,
    answer: z.object({ page: z.string(), ticket: z.string() }),
  },
  "POST /api/v1/me/clouds/{cloud}/permission": {
    ...person,
    summary: "Ask whether the sign-in that gave this ticket is done",
    params,
    body: z.strictObject({ ticket: z.string().max(4000) }),
    answer: z.object({ given: z.boolean() }),
  },
  "DELETE /api/v1/me/clouds/{cloud}/permission": {
    ...person,
    summary: "Take the permission back, here and at the cloud",
    params,
    answer: done,
  },
  "POST /api/v1/me/clouds/{cloud}/folder": {
    ...person,
    summary: "Files of a folder of mine, folders first. Changes nothing",
    params,
    body: z.strictObject({ path }),
    answer: z.object({
      files: z.array(z.object({ name: z.string(), folder: z.boolean(), bytes: z.number().exactOptional() })),
    }),
  },
  "POST /api/v1/me/clouds/{cloud}/documents": {
    ...person,
    summary: "Fetch a file of mine to print it. It waits like any other job",
    params,
    body: z.strictObject({ path: path.min(1), queue: queueName.exactOptional() }),
    answer: myJobView,
  },
});
