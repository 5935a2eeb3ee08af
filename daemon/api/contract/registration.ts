// People who make their own account: a code by mail, then the account.
import { z } from "zod";
import { sessionView } from "./people.ts";
import { routes } from "./route.ts";
import { login, longText, text } from "./shapes.ts";

export const registrationRoutes = routes({
  "GET /api/v1/registration": {
    who: "anyone",
    summary: "Whether people may make their own account, and the mail domains that are accepted",
    answer: z.object({ open: z.boolean(), domains: z.array(z.string()) }),
  },
  "POST /api/v1/registration": {
    who: "anyone",
    summary: "Send a code to a mail address, for a new account",
    body: z.strictObject({ login, name: text, email: z.email().max(254) }),
    /** To be sent back with the code from the mail. */
    answer: z.object({ token: z.string() }),
  },
  "POST /api/v1/registration/confirmation": {
    who: "anyone",
    summary: "Make the account with the code from the mail, and sign in. Sets a cookie no script can read",
    body: z.strictObject({
      token: longText,
      code: z.string().trim().min(1).max(16),
      password: z.string().min(8).max(256),
    }),
    answer: sessionView,
  },
});
