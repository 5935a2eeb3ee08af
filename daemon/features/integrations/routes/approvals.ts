// API routes for large operations that need a second administrator's approval, and for the limits above which
// they need it.
import { z } from "zod";
import { largeActs } from "#domain/access/approval.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { amount, byName, moneyOut, optionalFlag, time } from "#http/schemas/shapes.ts";

const rule = z.object({
  amount: moneyOut.describe("The amount above which an action needs approval; 0: none."),
  people: z.int().describe("The number of people above which an action needs approval; 0: none."),
});

const largeAct = z
  .object({
    id: z.string(),
    kind: z.enum(largeActs),
    by: z.string(),
    byName,
    own: optionalFlag.describe("Set if the caller asked, under whatever login."),
    judgeName: z.string().exactOptional().describe("The name of the person behind the login in `judge`."),
    at: time,
    until: time.describe("Deadline for the approval."),
    people: z.int(),
    amount: moneyOut.exactOptional(),
    name: z.string().exactOptional().describe("Name of the affected user, if there is only one."),
    subject: z.string().exactOptional().describe("Name of the affected key, sign-in service or directory."),
    rule: rule.exactOptional().describe("The new limits, if the operation changes the approval rule itself."),
    state: z.enum(["waiting", "approved", "refused", "done", "failed", "expired"]),
    judge: z.string().exactOptional().describe("Who approved or refused it."),
  })
  .meta({ id: "LargeAct" });
export type LargeActView = z.output<typeof largeAct>;

export const approvalRoutes = defineRoutes("people", {
  "GET /api/v1/approvals": {
    summary: {
      en: "Requests that need a second administrator's approval, newest first, and the thresholds (0: none)",
      fr: "Les demandes soumises à un second administrateur, les plus récentes d'abord, et les seuils (0 : aucun)",
    },
    permission: "settings.change",
    answer: z.object({ rule, acts: z.array(largeAct) }),
  },
  "PUT /api/v1/approvals": {
    summary: {
      en: "Set the approval thresholds for money and for people in one action. Raising them needs approval",
      fr: "Définir les seuils d'approbation, en montant et en personnes par action. Les relever demande un accord",
    },
    permission: "settings.change",
    reauthentication: "never",
    approval: "when-large",
    repeat: "runs-again",
    body: z.strictObject({
      amount: amount.describe("The amount above which an action needs approval; 0: none."),
      people: z
        .int()
        .min(0)
        .max(1_000_000)
        .describe("The number of people above which an action needs approval; 0: none."),
    }),
    answer: rule,
  },
  "POST /api/v1/approvals/{act}": {
    summary: {
      en: "Approve and execute another administrator's request, or reject it. Its author may also reject it",
      fr: "Approuver la demande d'un autre administrateur, qui est alors exécutée ; ou la refuser, ce que peut aussi son auteur",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params: z.object({ act: z.string().max(64) }),
    body: z.strictObject({ approved: z.boolean() }),
    answer: largeAct,
  },
});
