// French texts that stand under a field, and say what to type instead.
import type { mistakes as english } from "../en/mistakes.ts";
import type { Translation } from "../shape.ts";

export const mistakes: Translation<typeof english> = {
  "mistake.empty": "Remplissez « {label} ».",
  "mistake.missing": "Remplissez ce champ.",
  "mistake.options": "Faites un choix dans la liste.",
  "mistake.unticked": "Cochez cette case pour continuer.",
  "mistake.other": "Cette saisie ne convient pas. Vérifiez-la.",
  "mistake.wanted": "Saisissez {wanted}.",
  "mistake.like": "Suivez cet exemple : {example}",
  "mistake.without": "Retirez ces caractères : {characters}",
  "mistake.spaces": "Retirez les espaces.",
  "mistake.characters": "Utilisez seulement des lettres sans accent et des chiffres.",
  "mistake.email": "Saisissez une adresse e-mail, comme nom@exemple.fr",
  "mistake.too-short": {
    one: "Saisissez au moins {n} caractère.",
    other: "Saisissez au moins {n} caractères.",
  },
  "mistake.too-small": "Saisissez un nombre à partir de {n}.",
  "mistake.too-big": "Saisissez un nombre jusqu'à {n}.",
  "mistake.too-few": "Choisissez-en au moins {n}.",
  "mistake.too-many": "Gardez-en {n} au plus.",
  "mistake.last-page": "La dernière page est la {n}. Saisissez des pages jusqu'à {n}.",
  "mistake.self": "C'est vous. Choisissez une autre personne.",
  "mistake.past-day": "Choisissez aujourd'hui ou un jour à venir.",
  "mistake.past": "Choisissez une date et une heure à venir.",
  "mistake.too-early": "Choisissez le {day} ou un jour suivant.",
  "mistake.too-late": "Choisissez le {day} ou un jour précédent.",
  "mistake.amount.coin": "La plus petite pièce vaut {coin}. Saisissez par exemple {example}",
  "mistake.amount.least": "Saisissez un montant d'au moins {amount}.",
  "mistake.amount.most": "Saisissez un montant de {amount} au plus.",
  "mistake.login": "Utilisez des lettres, des chiffres et . _ + @ - ' &, sans espace. 64 au plus.",
  "mistake.name":
    "Commencez par une lettre ou un chiffre. Puis utilisez lettres, chiffres, points, tirets ou soulignés. 63 au plus.",
  "mistake.named": "{label} : {advice}",
  "detail.email": "une adresse e-mail, comme nom@exemple.fr",
};
