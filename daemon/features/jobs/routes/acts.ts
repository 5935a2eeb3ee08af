// Acts on many things at once. Each is done or not by itself, and the answer names those that were not.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { unitKinds } from "../../../domain/unit.ts";
import {
  amount,
  groupNames,
  moneyOut,
  printerName,
  queueName,
  text,
  typedLogin,
  undoSeconds,
} from "../../../http/schemas/shapes.ts";

/** A page of a list; each is a commit of its own. */
const most = 500;

/** Result of the act. */
const done = z
  .object({
    /** Ids of those it was done to. */
    done: z.array(z.string()),
    failed: z.array(z.object({ id: z.string(), name: z.string(), sentence: z.string() })),
    /** Set aside for what was released. */
    reserved: moneyOut.exactOptional(),
    /** Ids of deleted jobs that can still be kept. */
    pending: z.array(z.string()).exactOptional(),
  })
  .meta({ id: "Done" });
export type DoneView = z.output<typeof done>;

const jobAct = z.discriminatedUnion("act", [
  z.strictObject({
    act: z.literal("delete"),
    reason: text.exactOptional(),
    undo: undoSeconds.exactOptional(),
  }),
  /** Takes back a deletion. */
  z.strictObject({ act: z.literal("keep") }),
  z.strictObject({ act: z.literal("release"), printer: printerName }),
  z.strictObject({ act: z.literal("assign"), login: typedLogin, reason: text }),
  z.strictObject({ act: z.literal("move"), queue: queueName }),
]);
export type JobAct = z.output<typeof jobAct>;

const userAct = z.discriminatedUnion("act", [
  z.strictObject({ act: z.literal("close"), reason: text.exactOptional() }),
  z.strictObject({ act: z.literal("department"), department: z.string().trim().max(200) }),
  z.strictObject({ act: z.literal("groups"), groups: groupNames }),
  /** Belongs to a site, group, department or activity from now on, or no longer. */
  z.strictObject({ act: z.enum(["join", "leave"]), kind: z.enum(unitKinds), unit: text }),
  z.strictObject({ act: z.literal("limit"), limited: z.boolean() }),
  z.strictObject({ act: z.literal("top-up"), amount, reason: text }),
  z.strictObject({ act: z.literal("adjust"), amount, reason: text }),
]);
export type UserAct = z.output<typeof userAct>;

export const actRoutes = defineRoutes({
  "POST /api/v1/jobs/acts": {
    summary: {
      en: "Delete, release, assign or move several waiting jobs",
      fr: "Supprimer, libérer, réallouer ou déplacer plusieurs impressions en attente",
    },
    subject: "jobs",
    who: "operator",
    permission: "jobs.release",
    freshProof: "never",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({ jobs: z.array(z.uuid()).min(1).max(most), what: jobAct }),
    answer: done,
  },
  "POST /api/v1/users/acts": {
    summary: {
      en: "Close several people, set their units or limit, or move credit of each",
      fr: "Fermer plusieurs comptes, en fixer les groupes ou la limite, ou en déplacer le crédit",
    },
    subject: "people",
    who: "operator",
    permission: "money.add",
    freshProof: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    body: z.strictObject({ users: z.array(z.string().min(1).max(64)).min(1).max(most), what: userAct }),
    answer: done,
  },
});
