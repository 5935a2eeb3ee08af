// French texts for moving in from another product, and for a site's export.
import type { Translation } from "#words/shape.ts";
import type { moving as english } from "./moving.en.ts";

export const moving: Translation<typeof english> = {
  "admin.page.move": "Changer de logiciel",
  "move.in": "Reprendre des données",
  "move.in.drop": "Ou déposez-les ici, dans n'importe quel ordre : exports de PaperCut, Gespage ou Quoin.",
  "move.in.choose": "Choisir les fichiers",
  "move.in.lacks":
    "De PaperCut ou Gespage, ni droits, ni quotas, ni règles ne sont repris. Réglez-les avant d'ouvrir l'impression.",
  "move.suspend": "Suspendre les nouvelles personnes en attendant de régler leurs droits",
  "move.suspend.hint":
    "Le fichier ne dit pas qui était bloqué. Levez les suspensions dans la liste des personnes.",
  "move.suspension.carried": "L'impression était déjà désactivée avant le changement de logiciel",
  "move.suspension.unchecked": "Votre compte est en cours de préparation",
  "cli.option.suspend-new": "Suspendre les nouvelles personnes, sauf si la liste dit qui pouvait imprimer",
  "move.holds": "Contenu de {name}",
  "move.holds.prices": "Tarifs",
  "move.holds.people": "Personnes et soldes",
  "move.holds.activity": "Comptes partagés, comme activités",
  "move.holds.department": "Comptes partagés, comme départements",
  "move.holds.vouchers": "Bons",
  "move.holds.money": "Tarifs, budgets, crédit offert et limites",
  "move.holds.nothing": "Ne pas importer",
  "move.imported": "Importé",
  "move.next": "Continuer",
  "move.money.budgets": "Soldes des budgets",
  "move.money.free": "Crédit offert",
  "move.money.lacks":
    "Les rôles, payeurs, crédits offerts et horaires ne sont pas repris. Les quotas repartent pleins.",
  "move.money.go": "Importer les prix et l'argent",
  "move.out": "Emporter vos données",
  "move.out.hint":
    "Un fichier ZIP avec les personnes, [[l'argent, les prix, ]]les règles et l'historique. Il n'est pas chiffré.",
  "move.out.cards": "Les numéros de carte ne sont pas exportables. Gardez-en votre propre liste.",
  "move.out.go": "Tout exporter",
  "detail.list-own-export":
    "il a été exporté ici, et ses soldes compteraient deux fois. Supprimez la colonne « Balance »",
  "detail.not-money-file": "ce n'est pas le fichier money.json d'un export, ou il est endommagé",
  "detail.people-first":
    "« {name} » n'a pas de compte ici. Importez d'abord people.csv, ou ajoutez cette personne",
  "import.account.unfinished-budget":
    "Le budget de « {what} » ne paie encore rien. Renvoyez ce fichier pour le terminer.",
  "detail.other-currency": "ses montants sont en {name}. Réglez d'abord cette devise",
  "site-export.readme":
    "Export du {day}, fait par Quoin {version}. Tous les fichiers sont du texte UTF-8. Dans les tableaux, la virgule sépare les cellules, et | les noms d'une cellule. Les montants y sont en {currency}, avec un point décimal. En JSON, l'argent est en dix-millièmes, et le temps en millisecondes depuis 1970. Une apostrophe devant =, +, - ou @ ne fait pas partie du texte. Dans un tableur, importez les identifiants et les codes comme texte, pour garder leurs premiers zéros.",
  "site-export.file.people.csv":
    "Une ligne par personne présente. « Balance » est son propre argent, hors crédit offert (« Free credit »). Négatif, c'est une dette si « Limited » vaut yes. Sinon, il ne fait que compter ses impressions. « Quoin id » désigne la personne dans rules.json et dans les comptes.",
  "site-export.file.money.json":
    "Les tarifs complets, sites, groupes, départements, activités, budgets, droits, quotas et règles. Aussi la suspension, le découvert et le crédit offert de chacun, avec son dernier jour. Les facteurs et la TVA sont en millièmes.",
  "site-export.file.other-people.csv":
    "Les invités, les personnes parties et les visiteurs, avec leur reste ou leur dette.",
  "site-export.file.budgets.csv":
    "Le solde de chaque budget. « Pays for » nomme des groupes de son département ; * désigne tous ses membres.",
  "site-export.file.prices.csv": "Le prix actuel d'une face imprimée, pour chaque tarif.",
  "site-export.file.printers.csv": "Le lieu, l'adresse et le tarif de chaque imprimante.",
  "site-export.file.vouchers.csv": "Ce qui reste à utiliser de chaque lot de bons.",
  "site-export.file.rules.json":
    "Les payeurs, quotas, crédits offerts réguliers, droits et règles, tels que Quoin les enregistre.",
  "site-export.file.ledger-1.jsonl":
    "Chaque impression, paiement et modification, dans l'ordre, un objet JSON par ligne. La suite éventuelle est dans ledger-2.jsonl. La référence de l'API décrit ces lignes.",
  "site-export.lacks":
    "Absents de cet export : documents, numérisations, mots de passe, PIN, codes et numéros de carte. Quoin ne garde qu'une empreinte de chaque numéro de carte. Gardez-en votre propre liste.",
  "site-export.back":
    "Un autre Quoin relit people.csv et money.json. Déposez le fichier ZIP sur sa page « Changer de logiciel ». Les rôles et les autres fichiers ne sont pas relus.",
};
