// Routes by which an administrator sees what wrong tries have locked, and lifts the locks.
import { z } from "zod";
import { lockKinds } from "../../../domain/access/sign-in-lockout.ts";
import { defineRoutes, note } from "../../../http/route.ts";
import { done, typedLogin } from "../../../http/schemas/shapes.ts";

const lockView = z
  .object({
    kind: z.enum(lockKinds),
    name: z
      .string()
      .meta(
        note(
          "a login, or a terminal, box, scanner or address",
          "un identifiant, ou un terminal, un boîtier, un scanner ou une adresse",
        ),
      ),
    person: z
      .string()
      .exactOptional()
      .meta(
        note(
          "the user's name, if the lock is a user's",
          "le nom de la personne, si le blocage en concerne une",
        ),
      ),
    until: z.int().meta(note("when it ends by itself, in ms since 1970", "sa fin, en ms depuis 1970")),
  })
  .meta({ id: "Lock" });
export type LockView = z.output<typeof lockView>;

export const lockRoutes = defineRoutes({
  "GET /api/v1/locks": {
    summary: {
      en: "What wrong tries have locked at the moment",
      fr: "Ce qui est bloqué en ce moment après trop d'erreurs",
    },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ locks: z.array(lockView) }),
  },
  "DELETE /api/v1/users/{login}/locks": {
    summary: {
      en: "Lift a user's locks, and forget their wrong tries",
      fr: "Débloquer une personne et oublier ses erreurs",
    },
    subject: "people",
    who: "operator",
    permission: "people.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ login: typedLogin }),
    answer: done,
  },
  "DELETE /api/v1/locks/{kind}/{name}": {
    summary: {
      en: "Lift the lock of a terminal, box, scanner or address",
      fr: "Débloquer un terminal, un boîtier, un scanner ou une adresse",
    },
    subject: "people",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ kind: z.enum(lockKinds), name: z.string().regex(/^[\x20-\x7e]{1,100}$/) }),
    answer: done,
  },
});
