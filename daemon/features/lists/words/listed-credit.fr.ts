// French texts for the money in an imported list.
import type { Translation } from "../../../words/shape.ts";
import type { listedCredit as english } from "./listed-credit.en.ts";

export const listedCredit: Translation<typeof english> = {
  "import.reason.taken": "Paiement d'après une liste",
  "import.reason.offered": "Crédit offert d'après une liste",
  "import.credit.due": "À enregistrer",
  "import.credit.booked": "Enregistré à l'instant",
  "import.credit.already": "Déjà enregistré",
  "import.credit.refused": "Refusé",
  "import.credit.unreadable": {
    one: "{n} montant illisible ne figure dans aucune somme.",
    other: "{n} montants illisibles ne figurent dans aucune somme.",
  },
  "import.credit.already.row": "Ligne {row} · {login} a reçu {amount} le {date}.",
  "import.credit.newcomers": "De nouveaux comptes sont crédités : {logins}. Vérifiez l'orthographe.",
  "import.credit.overlap":
    "Une liste précédente avait aussi {n} de ces montants. Si celle-ci la remplace, annulez l'import précédent.",
  "import.credit.again": "Ce sont de nouvelles sommes ? Nommez l'occasion",
  "import.credit.again.hint": "Par exemple « mars 2027 ». Toute la liste est enregistrée une fois par nom.",
  "import.credit.count": { one: "{n} montant à enregistrer", other: "{n} montants à enregistrer" },
  "import.credit.go": "Enregistrer {amount}",
  "import.past.credit": "{amount} de crédit",
  "import.why.other-opening":
    "{what} a déjà reçu un autre solde initial. Importez une nouvelle somme comme encaissée ou offerte, sans logiciel.",
  "import.why.source-credit-once":
    "Le nouveau montant de {what} est ignoré : une source ne crédite qu'une fois. Importez une liste de paiements.",
  "import.why.same-amount":
    "Même personne et même montant qu'à la ligne {what}. Si les deux comptent, mettez celle-ci dans une liste à part.",
  "import.why.credit-of-leaver": "Le compte de {what} est terminé ou désactivé, et n'est pas crédité.",
  "import.why.credit-account-gone":
    "{what} n'est pas ajouté : ce montant est allé à un compte fermé ou renommé depuis.",
  "import.why.credit-too-large": "Le montant de {what} est trop élevé pour une seule écriture.",
  "import.why.credit-not-now":
    "Le montant de {what} n'a pas pu être enregistré. Renvoyez la même liste plus tard.",
  "cli.option.credit-again":
    "Enregistrer de nouveau une liste identique, une fois pour ce nom, comme 2027-03",
  "cli.import.again":
    "Ces lignes ne sont pas enregistrées de nouveau. Si toute la liste est nouvelle, nommez l'occasion : --again 2027-03.",
  "cli.import.again.undo": "Dans ce cas, annulez d'abord cet import.",
  "cli.import.credited":
    "Personnes : {added} nouvelles, {changed} dont la fiche change. Nouveaux montants : {credited}.",
};
