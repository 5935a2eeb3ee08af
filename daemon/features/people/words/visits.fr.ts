// French texts for printing without an account.

import type { Translation } from "../../../words/shape.ts";
import type { visits as english } from "./visits.en.ts";

export const visits: Translation<typeof english> = {
  "thing.visit": "visite",

  "refused.visits-full": "Trop de personnes impriment en ce moment. Réessayez dans quelques minutes.",
  "refused.visits-off": "Il faut un compte pour imprimer ici.",

  "visit.name": "Invité",
  "visit.title": "Imprimer sans compte",
  "visit.hint": "Envoyez un document, payez, puis imprimez-le avec un code.",
  "visit.choose": "Choisir un document",
  "visit.off": "Il faut un compte pour imprimer ici.",
  "visit.sign-in": "Se connecter",
  "visit.documents": "Vos documents",
  "visit.copies": "Exemplaires",
  "visit.reading": "Comptage des pages…",
  "visit.total": "Total",
  "visit.paid": "Payé",
  "visit.to-pay": "À payer",
  "visit.pay": "Payer {amount}",
  "visit.pay.least": "Le paiement par carte commence à {amount}. Le reste vous est rendu en bon.",
  "visit.pay.desk": "Ou payez à l'accueil avec votre code.",
  "visit.voucher": "J'ai un bon",
  "visit.code": "Votre code",
  "visit.code.at": "Tapez-le à {printer} pour imprimer.",
  "visit.code.later": "Il imprime dès que vous avez payé.",
  "visit.until": "Vos documents sont supprimés à {at}.",
  "visit.left": "Il vous reste {amount}.",
  "visit.left.batch": "Reste des invités, {month}",
  "visit.left.keep": "Recevoir un bon",
  "visit.left.code": "Votre bon : {amount}",
  "visit.left.hint": "Notez-le. Il sert ici la prochaine fois, ou à l'accueil.",
};
