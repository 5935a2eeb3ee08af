// API routes for the cluster: the status of each box as this box sees it, and founding, growing and shrinking
// a cluster.
import { z } from "zod";
import type { ClusterBoxView, ClusterView } from "../../../domain/boxes/cluster-view.ts";
import { shutOutReasons } from "../../../domain/boxes/offline-status.ts";
import { defineRoutes } from "../../../http/route.ts";
import { longText, queryBoolean, text, time } from "../../../http/schemas/shapes.ts";

const boxView = z
  .object({
    id: z.string(),
    name: z.string(),
    place: z.string().exactOptional(),
    role: z.enum(["alone", "voter", "observer"]),
    here: z.boolean(),
    executor: z.boolean(),
    state: z.enum(["reached", "silent", "removed"]),
    addresses: z.array(z.string()),
    version: z.string().exactOptional(),
    late: z.boolean(),
    passedOver: time.exactOptional(),
    halt: z.enum(["copy", "damaged"]).exactOptional(),
    shutOut: z.enum(shutOutReasons).exactOptional(),
    behind: z.int().exactOptional(),
    undrained: z.int().exactOptional(),
    setAside: z.int().exactOptional(),
    overdraft: z.int().exactOptional(),
    open: z.int().exactOptional(),
    storage: z.object({ file: z.int(), used: z.int(), limit: z.int() }).exactOptional(),
    seenAt: time.exactOptional(),
    joinedAt: time.exactOptional(),
    removed: z.object({ at: time, reason: z.string() }).exactOptional(),
    sentence: z.string(),
  })
  .meta({ id: "ClusterBox" }) satisfies z.ZodType<ClusterBoxView>;

const clusterView = z
  .object({
    role: z.enum(["alone", "voter", "observer"]),
    linked: z.boolean(),
    cutOffSince: time.exactOptional(),
    level: z.int(),
    upgrade: z.string().exactOptional(),
    mayFail: z.int(),
    sentence: z.string(),
    exposure: z.object({ setAside: z.int(), overdraft: z.int() }),
    boxes: z.array(boxView),
  })
  .meta({ id: "Cluster" }) satisfies z.ZodType<ClusterView>;

const restartResponse = z.object({ startedAt: time });
const done = z.object({ done: z.literal(true) });
const boxParams = z.object({ box: text.max(100) });

export const clusterRoutes = defineRoutes({
  "GET /api/v1/outage": {
    summary: {
      en: "Since when this box is cut off from those that decide; `since` is absent while it is not. `shutOut`: why they do not let it back in",
      fr: "Depuis quand ce boîtier est isolé de ceux qui décident ; `since` est absent tant qu'il ne l'est pas. `shutOut` : pourquoi ils ne le réadmettent pas",
    },
    subject: "cluster",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ since: time.exactOptional(), shutOut: z.enum(shutOutReasons).exactOptional() }),
  },
  "GET /api/v1/cluster": {
    summary: {
      en: "Every box, as it is seen from this one",
      fr: "Tous les boîtiers, tels que celui-ci les voit",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: clusterView,
  },
  "POST /api/v1/cluster": {
    summary: {
      en: "Begin a cluster with this box: its store moves to etcd, nothing is lost, and it starts again",
      fr: "Commencer un ensemble avec ce boîtier : son livre passe dans etcd, rien n'est perdu, et il redémarre",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: restartResponse,
  },
  "POST /api/v1/cluster/tokens": {
    summary: {
      en: "Make a token that lets one box in, within 15 minutes; `replaces`: in the place of that box, which is removed",
      fr: "Faire un jeton qui laisse entrer un boîtier, pendant 15 minutes ; `replaces` : à la place de ce boîtier, qui est retiré",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "always",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ replaces: text.max(100).exactOptional() }),
    answer: z.object({ token: z.string(), until: time }),
  },
  "POST /api/v1/cluster/membership": {
    summary: {
      en: "Join the cluster that the token is of. A new box takes over everything, a former member keeps its journal; it starts again",
      fr: "Rejoindre l'ensemble d'où vient le jeton. Un boîtier neuf reprend tout, un ancien membre garde son journal ; il redémarre",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "always",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ token: longText }),
    answer: restartResponse,
  },
  "DELETE /api/v1/cluster/membership": {
    summary: {
      en: "Leave the cluster: what this box set aside goes back, and it keeps nothing. Refused while it holds jobs or is needed to decide; `forget`: also where no other box hears it, and what it has not told is lost",
      fr: "Quitter l'ensemble : ce que ce boîtier a mis de côté est rendu, et il ne garde rien. Refusé tant qu'il a des impressions ou qu'il faut décider avec lui ; `forget` : même si aucun autre ne l'écoute, et ce qu'il n'a pas reporté est perdu",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ forget: queryBoolean.exactOptional() }),
    answer: restartResponse,
  },
  "POST /api/v1/cluster/boxes/{box}/vote": {
    summary: {
      en: "Let an observer keep and decide: it becomes a voter",
      fr: "Faire garder et décider par un boîtier : il devient principal",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: boxParams,
    answer: done,
  },
  "DELETE /api/v1/cluster/boxes/{box}/vote": {
    summary: { en: "Make a voter an observer", fr: "Ne plus faire décider un boîtier principal" },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: boxParams,
    answer: done,
  },
  "DELETE /api/v1/cluster/boxes/{box}": {
    summary: {
      en: "Remove a box: whatever it shows, it is heard no more, unless a token lets it in again. What it had printed and not told goes to suspense",
      fr: "Retirer un boîtier : quoi qu'il montre, on ne l'écoute plus, sauf si un jeton le réadmet. Ce qu'il a imprimé sans le dire est mis en suspens",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: boxParams,
    query: z.strictObject({ reason: text.max(200) }),
    answer: done,
  },
  "POST /api/v1/cluster/boxes/{box}/passed-over": {
    summary: {
      en: "Let upgrades go on without a box that said nothing for 30 days. It works again once it is upgraded itself",
      fr: "Poursuivre les mises à jour sans un boîtier muet depuis 30 jours. Il refonctionne une fois mis à jour lui-même",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: boxParams,
    answer: done,
  },
  "DELETE /api/v1/cluster/boxes/{box}/holdings": {
    summary: {
      en: "Free what is set aside for a box, and reserved there: nobody expects it back soon. What it tells later of prints goes to suspense; what was paid in there is credited",
      fr: "Libérer la réserve locale d'un boîtier et ce qui y est réservé : personne ne l'attend de sitôt. Ce qu'il reportera d'impressions sera mis en suspens ; ce qui y a été rechargé sera crédité",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: boxParams,
    query: z.strictObject({ reason: text.max(200) }),
    answer: z.object({ freed: z.int() }),
  },
  "POST /api/v1/cluster/recovery": {
    summary: {
      en: "Go on with this box alone after most voters are lost for good. What only they knew in the last moment is lost",
      fr: "Continuer avec ce boîtier seul quand la plupart des principaux sont perdus pour de bon. Ce qu'ils étaient seuls à savoir au dernier moment est perdu",
    },
    subject: "cluster",
    who: "owner",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ name: text.max(100) }),
    answer: restartResponse,
  },
  "POST /api/v1/cluster/takeover": {
    summary: {
      en: "Recover as by the socket, but only while this box is cut off",
      fr: "Continuer seul comme par le socket, mais seulement quand ce boîtier est isolé",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ name: text.max(100) }),
    answer: restartResponse,
  },
  "POST /api/v1/cluster/resumption": {
    summary: {
      en: "Let this box go on whose data is an older copy: what it did alone and the others do not know is set aside on its disk",
      fr: "Reprendre avec ce boîtier dont les données sont une copie ancienne : ce qu'il a fait seul, inconnu des autres, est mis de côté sur son disque",
    },
    subject: "cluster",
    who: "operator",
    permission: "cluster.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ reason: text.max(200) }),
    answer: done,
  },
});
