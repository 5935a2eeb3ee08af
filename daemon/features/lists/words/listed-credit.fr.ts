// French texts for the money in an imported list.
import type { Translation } from "#words/shape.ts";
import type { listedCredit as english } from "./listed-credit.en.ts";

export const listedCredit: Translation<typeof english> = {
  "import.reason.taken": "Paiement d'après une liste",
  "import.reason.offered": "Crédit offert d'après une liste",
  "import.credit.due": "À enregistrer",
  "import.credit.booked": "Enregistré à l'instant",
  "import.credit.already": "Déjà enregistré",
  "import.credit.refused": "Refusé",
  "import.credit.credits": "Crédits dans la liste",
  "import.credit.debts": "Dettes dans la liste",
  "import.credit.runningTotals": "Consommation des comptes non limités, non reprise",
  "import.credit.unreadable": {
    one: "{n} montant illisible ne figure dans aucune somme.",
    other: "{n} montants illisibles ne figurent dans aucune somme.",
  },
  "import.credit.already.row": "Ligne {row} · {login} a reçu {amount} le {date}.",
  "import.credit.newcomers": "De nouveaux comptes sont crédités : {logins}. Vérifiez l'orthographe.",
  "import.credit.overlap":
    "Une liste précédente avait aussi {n} de ces montants. Si celle-ci la remplace, annulez l'import précédent.",
  "import.credit.name": "Nom de cette liste",
  "import.credit.name.hint":
    "Par exemple « mars 2027, chèques ». Ne le réutilisez que pour corriger cette liste.",
  "import.credit.again": "Ce sont de nouvelles sommes : les enregistrer aussi",
  "import.credit.corrected": "{login} : {after} au lieu de {before}.",
  "import.why.credit-spent": "Le crédit de {what} ne suffit plus pour reprendre la différence.",
  "import.why.credit-kept": "Rien n'est repris à {what} avant la correction des lignes ignorées.",
  "detail.list-name": "seuls les paiements et les cadeaux en ont un",
  "detail.list-other-kind":
    "une liste de l'autre sorte, paiements ou cadeaux, le porte déjà. Choisissez-en un autre",
  "detail.list-no-amounts": "aucune colonne de montants n'est reconnue. Nommez-la « Montant »",
  "cli.option.list-name":
    "Nom d'une liste de paiements ou de cadeaux ; renvoyée, seule la différence est enregistrée",
  "import.credit.count": { one: "{n} montant à enregistrer", other: "{n} montants à enregistrer" },
  "import.credit.go": "Enregistrer {amount}",
  "import.past.credit": "{amount} de crédit",
  "import.why.other-opening":
    "{what} a déjà reçu un autre solde initial. Importez une nouvelle somme comme encaissée ou offerte, sans logiciel.",
  "import.why.source-credit-once":
    "Le nouveau montant de {what} est ignoré : une source ne crédite qu'une fois. Importez une liste de paiements.",
  "import.why.same-amount":
    "Même personne et même montant qu'à la ligne {what}. Si les deux comptent, additionnez-les sur une ligne.",
  "import.why.credit-of-leaver": "Le compte de {what} est terminé ou désactivé, et n'est pas crédité.",
  "import.why.credit-no-account":
    "Le compte {what} n'existe pas. Corrigez la ligne, ou indiquez que c'est une nouvelle personne.",
  "import.why.credit-similar-list":
    "Rien pour {what} : une liste récente est presque la même. Corrigez-la, annulez-la, ou confirmez de nouvelles sommes.",
  "import.why.credit-account-gone":
    "{what} n'est pas ajouté : ce montant est allé à un compte fermé ou renommé depuis.",
  "import.why.credit-too-large": "Le montant de {what} est trop élevé pour une seule écriture.",
  "import.why.credit-not-now":
    "Le montant de {what} n'a pas pu être enregistré. Renvoyez la même liste plus tard.",
  "cli.option.credit-again":
    "Enregistrer de nouveau une liste identique, une fois pour ce nom, comme 2027-03",
  "cli.import.again":
    "Ces lignes sont déjà enregistrées. Pour de nouvelles sommes, ajoutez --again et un nouveau --name.",
  "cli.import.credited":
    "Personnes : {added} nouvelles, {changed} dont la fiche change. Nouveaux montants : {credited}.",
};
