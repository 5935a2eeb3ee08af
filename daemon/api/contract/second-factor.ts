// Second factor of a user: codes of an app after the password.
import { z } from "zod";
import { factorCode } from "./people.ts";
import { routes } from "./route.ts";
import { done, typedLogin } from "./shapes.ts";

const person = { who: "person" as const };

const secondFactorView = z
  .object({ on: z.boolean(), /** Recovery codes that are left. */ recovery: z.int(), needed: z.boolean() })
  .meta({ id: "SecondFactor" });

export const secondFactorRoutes = routes({
  "GET /api/v1/me/second-factor": { ...person, summary: "My second factor", answer: secondFactorView },
  "POST /api/v1/me/second-factor": {
    ...person,
    summary: "Draw a secret for my app. It counts once a code has proven that the app has it",
    answer: z.object({ secret: z.string(), address: z.string() }),
  },
  "PUT /api/v1/me/second-factor": {
    ...person,
    summary: "Switch my second factor on. Tells recovery codes, this once; every other browser is signed out",
    body: z.strictObject({
      secret: z.string().min(16).max(64),
      code: factorCode,
      before: factorCode.exactOptional(),
    }),
    answer: z.object({ recovery: z.array(z.string()) }),
  },
  "POST /api/v1/me/second-factor/remove": {
    ...person,
    summary: "Switch my second factor off, with one of its codes",
    body: z.strictObject({ code: factorCode }),
    answer: done,
  },
  "DELETE /api/v1/users/{login}/second-factor": {
    who: "operator",
    summary: "Switch off the second factor of a user who has lost it",
    params: z.object({ login: typedLogin }),
    answer: done,
  },
});
