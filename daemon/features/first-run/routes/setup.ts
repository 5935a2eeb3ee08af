// Routes for claiming a new box: the first person to enter its setup code becomes its administrator.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { login, text } from "../../../http/schemas/shapes.ts";
import { sessionView } from "../../sign-in/routes.ts";

export const setupRoutes = defineRoutes({
  "GET /api/v1/setup": {
    summary: { en: "Whether nobody runs this box yet", fr: "Si personne ne s'occupe encore de ce boîtier" },
    subject: "setup",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      open: z.boolean(),
      name: z.string(),
      currency: z.string(),
      zone: z.string(),
      language: z.string(),
    }),
  },
  "GET /api/v1/setup/notice": {
    summary: {
      en: "Content of the box's own screen: its addresses, and until it has an administrator the code, as `text` and in a `link`",
      fr: "Le contenu de l'écran du boîtier : ses adresses et, tant qu'il n'a pas d'administrateur, le code, dans `text` et dans `link`",
    },
    subject: "setup",
    who: "owner",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      pages: z.array(z.string()),
      text: z.string().exactOptional(),
      link: z.string().exactOptional(),
    }),
  },
  "POST /api/v1/setup": {
    summary: {
      en: "Become the first administrator, with the code the box shows at its console. Signs in; refused ever after",
      fr: "Devenir le premier administrateur, avec le code que le boîtier montre à sa console. Connecte ; refusé pour toujours ensuite",
    },
    subject: "setup",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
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
