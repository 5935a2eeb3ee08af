// Routes that return a user's coins at a terminal, or insert coins into a simulated acceptor.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "../../../http/route.ts";
import { amount, done, terminalName } from "../../../http/schemas/shapes.ts";

const coin = z.strictObject({ amount });

export const coinRoutes = defineRoutes("screen", {
  "POST /api/v1/terminals/{terminal}/coins": {
    summary: {
      en: "Drop a coin or note into a simulated acceptor; refused where the slot is closed",
      fr: "Insérer une pièce ou un billet dans un monnayeur simulé ; refusé si la fente est fermée",
    },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "when-large",
    repeat: "runs-again",
    params: z.object({ terminal: terminalName }),
    body: coin,
    answer: done,
  },
  "POST /api/v1/kiosk/coins": {
    summary: {
      en: "Drop a coin or note into the simulated acceptor; refused where the slot is closed",
      fr: "Insérer une pièce ou un billet dans le monnayeur simulé ; refusé si la fente est fermée",
    },
    who: "kiosk",
    permission: "none",
    ...usualSafeguards,
    body: coin,
    answer: done,
  },
  "POST /api/v1/kiosk/coins/return": {
    summary: {
      en: "Return the coins inserted in this session, as far as there is change. The rest stays as credit",
      fr: "Rendre les pièces de cette visite, selon la monnaie disponible ; le reste est du crédit",
    },
    who: "kiosk",
    permission: "none",
    ...usualSafeguards,
    answer: done,
  },
});
