// Settings of the box, as data: a form is made of them, a script reads and writes them the same way.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { time } from "../../../http/schemas/shapes.ts";

/** A list of a hundred terminals, written out. */
const longestValue = 60_000;

export const settingView = z
  .object({
    name: z.string(),
    /** Its group, in the reader's language; `label`, `what` and `mustBe` too. */
    section: z.string(),
    label: z.string(),
    what: z.string(),
    mustBe: z.string(),
    example: z.string(),
    kind: z.enum(["text", "name", "whole", "size", "duration", "choice", "yes", "address", "list"]),
    options: z.array(z.string()).exactOptional(),
    /** The options as people read them, in the same order. */
    optionLabels: z.array(z.string()).exactOptional(),
    /** Its place among those that are changed first, from 0. */
    usual: z.int().exactOptional(),
    /** Default as a person writes it; "" where there is none. */
    default: z.string(),
    /** Value from the next start; "" where there is none. A secret's is never sent. */
    value: z.string(),
    secret: z.boolean(),
    /** `cluster`: shared by all boxes, and set at one that votes. */
    source: z.enum(["default", "box", "file", "flag", "cluster"]),
    /** Place where it is fixed, so that it cannot be changed here. */
    where: z.string().exactOptional(),
    /** Changed, and takes effect when the box starts again. */
    waits: z.boolean(),
    changed: z.object({ at: time, by: z.string() }).exactOptional(),
  })
  .meta({ id: "Setting" });
export type SettingView = z.output<typeof settingView>;

const settingsView = z
  .object({
    /** Grows with every change. */
    revision: z.int(),
    /** Some take effect when the box starts again. */
    waits: z.boolean(),
    /** Another one after a restart. */
    startedAt: time,
    settings: z.array(settingView),
  })
  .meta({ id: "Settings" });
export type SettingsView = z.output<typeof settingsView>;

export const settingsRoutes = defineRoutes({
  "GET /api/v1/settings": {
    summary: {
      en: "Every setting: what it does, must be and is, and where that comes from",
      fr: "Tous les réglages : ce que fait chacun, ce qu'il doit être, ce qu'il est, et d'où cela vient",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: settingsView,
  },
  "PATCH /api/v1/settings": {
    summary: {
      en: "Change settings, all of them or none; null is the default. What a file or the command line fixes is refused",
      fr: "Changer des réglages, tous ou aucun ; null rend la valeur d'origine. Ce qu'un fichier ou la ligne de commande fixe est refusé",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      /** The revision that was looked at: a setting that was changed since then is refused. */
      since: z.int().min(0).exactOptional(),
      values: z.record(z.string().max(100), z.string().max(longestValue).nullable()),
    }),
    answer: settingsView,
  },
  "POST /api/v1/box/restart": {
    summary: {
      en: "Stop the box and start it again, a moment after this answer",
      fr: "Arrêter le boîtier et le redémarrer, un instant après cette réponse",
    },
    subject: "box",
    who: "operator",
    permission: "box.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ startedAt: time }),
  },
});
