// A box without administrator: the first person who claims it becomes its administrator, once.
import { z } from "zod";
import { sessionView } from "./people.ts";
import { routes } from "./route.ts";
import { login, text } from "./shapes.ts";

export const setupRoutes = routes({
  "GET /api/v1/setup": {
    who: "anyone",
    summary: "Whether nobody runs this box yet",
    answer: z.object({
      open: z.boolean(),
      name: z.string(),
      currency: z.string(),
      zone: z.string(),
      language: z.string(),
    }),
  },
  "GET /api/v1/setup/notice": {
    who: "owner",
    summary:
      "Content of the box's own screen: its addresses, and until it has an administrator the code, as `text` and in a `link`",
    answer: z.object({
      pages: z.array(z.string()),
      text: z.string().exactOptional(),
      link: z.string().exactOptional(),
    }),
  },
  "POST /api/v1/setup": {
    who: "anyone",
    summary:
      "Become the first administrator, with the code the box shows at its console. Signs in; refused ever after",
    body: z.strictObject({
      code: z.string().min(1).max(64),
      login,
      name: text,
      password: z.string().min(8).max(256),
      language: z.enum(["fr", "en"]).exactOptional(),
    }),
    answer: sessionView,
  },
});
