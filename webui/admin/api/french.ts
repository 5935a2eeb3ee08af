// French descriptions of routes: the contract has them in English. A missing one does not compile. They are loaded with the API's page only.
import type { RouteName } from "../../../daemon/api/contract/index.ts";

export const frenchSummaries: Readonly<Record<RouteName, string>> = {
  "POST /api/v1/users": "Ajouter une personne",
  "GET /api/v1/users":
    "Les personnes, page par page ; closed : celles qui sont parties et dont l'argent est encore ici",
  "GET /api/v1/users/{login}": "Une personne",
  "GET /api/v1/users/{login}/timeline":
    "Ce qui est arrivé aux documents et au crédit d'une personne, le plus récent d'abord, avec la raison et ce qui y remédie",
  "PATCH /api/v1/users/{login}": "Modifier une personne",
  "DELETE /api/v1/users/{login}":
    "Fermer le compte d'une personne : cartes retirées, impressions en attente supprimées, argent gardé et listé",
  "POST /api/v1/users/{login}/cards": "Donner une carte",
  "POST /api/v1/users/{login}/cards/remove": "Retirer une carte",
  "PUT /api/v1/users/{login}/code": "Choisir le code qui se tape à la place d'une carte",
  "PUT /api/v1/users/{login}/pin": "Choisir le PIN demandé après une carte ou un code",
  "PUT /api/v1/users/{login}/password": "Choisir le mot de passe",
  "POST /api/v1/users/{login}/top-ups": "Recréditer",
  "POST /api/v1/users/{login}/adjustments": "Corriger le crédit, en plus ou en moins",
  "POST /api/v1/users/{login}/queue-tokens":
    "Faire une adresse personnelle d'une file : qui y imprime est cette personne",
  "DELETE /api/v1/queue-tokens/{token}": "Mettre fin à une adresse personnelle",
  "GET /api/v1/papers/{paper}":
    "La déclaration d'accessibilité, ou la fiche du registre des traitements avec le modèle d'analyse d'impact : une page à remplir et à imprimer, ou un PDF",
  "GET /api/v1/me/clouds": "Les clouds dont je peux imprimer les fichiers, et si le boîtier peut les lire",
  "POST /api/v1/me/clouds/{cloud}/sign-in":
    "Commencer la connexion sur la page du cloud. Aucun mot de passe n'est tapé ici",
  "POST /api/v1/me/clouds/{cloud}/permission": "Demander si la connexion qui a donné ce ticket est faite",
  "DELETE /api/v1/me/clouds/{cloud}/permission": "Retirer l'autorisation, ici et dans le cloud",
  "POST /api/v1/me/clouds/{cloud}/folder":
    "Les fichiers d'un dossier à moi, les dossiers d'abord. Ne modifie rien",
  "POST /api/v1/me/clouds/{cloud}/documents":
    "Aller chercher un fichier à moi pour l'imprimer. Il attend comme tout autre document",
  "GET /api/v1/me/addresses": "Mes adresses de files, une par appareil, la plus ancienne d'abord",
  "POST /api/v1/me/addresses":
    "Faire une adresse pour un appareil à moi : ce qu'il imprime est à moi. Elle n'est montrée qu'une fois",
  "DELETE /api/v1/me/addresses/{address}":
    "Mettre fin à une adresse à moi : ce qui y est envoyé est désormais refusé",
  "POST /api/v1/jobs/acts": "Supprimer, libérer, réallouer ou déplacer plusieurs impressions en attente",
  "POST /api/v1/users/acts":
    "Fermer plusieurs comptes, en fixer les groupes ou la limite, ou en déplacer le crédit",
  "GET /api/v1/print-room": "Ce que propose la reprographie, et si elle prend des commandes",
  "PUT /api/v1/print-room":
    "Fixer ce que propose la reprographie : papiers à la feuille, reliures à l'exemplaire",
  "GET /api/v1/orders": "Commandes de la reprographie : d'abord celles en cours, puis les récentes",
  "PUT /api/v1/orders/{order}/quote":
    "Donner le prix d'une commande, ou sans prix la refuser. La personne lit `answer`",
  "PUT /api/v1/orders/{order}/state":
    "Marquer une commande acceptée comme imprimée, ce qui débite son prix, ou une imprimée comme retirée",
  "GET /api/v1/scanning": "Les scanners, et où vont les numérisations",
  "PUT /api/v1/scanning":
    "Fixer où vont les numérisations, pour tous et pour des groupes, et le compte des dossiers. Ce qui n'est pas donné reste",
  "PUT /api/v1/scanning/scanners/{scanner}":
    "Ajouter ou modifier un scanner. Ce qui n'est pas donné reste, un texte vide le retire",
  "DELETE /api/v1/scanning/scanners/{scanner}": "Retirer un scanner",
  "POST /api/v1/scanning/trial":
    "Écrire un petit fichier dans le dossier d'une personne, comme le serait une numérisation",
  "GET /api/v1/scans": "Les numérisations de ce boîtier, les plus récentes d'abord, sans leurs documents",
  "PUT /api/v1/scans/{scan}/owner": "Attribuer à une personne une numérisation que personne n'a réclamée",
  "DELETE /api/v1/scans/{scan}": "Supprimer une numérisation",
  "GET /api/v1/me/scans":
    "Mes numérisations, les plus récentes d'abord, et celles de personne qui peuvent être les miennes",
  "GET /api/v1/me/scans/{scan}/document": "Télécharger une de mes numérisations",
  "PUT /api/v1/me/scans/{scan}":
    "Envoyer une de mes numérisations à mon adresse e-mail ou dans mon dossier, ou l'envoyer à nouveau",
  "POST /api/v1/me/scans/{scan}/claim": "Dire qu'une numérisation de personne est la mienne",
  "DELETE /api/v1/me/scans/{scan}":
    "Supprimer une de mes numérisations. Elle peut être reprise pendant dix secondes",
  "POST /api/v1/me/scans/{scan}/keep": "Reprendre une numérisation que je viens de supprimer",
  "GET /api/v1/kiosk/scan":
    "Les scanners à côté de cet écran, les destinations de la personne connectée, et où en est sa numérisation",
  "POST /api/v1/kiosk/scan":
    "Numériser ce qui est dans le chargeur, sinon sur la vitre, pour la personne connectée",
  "PUT /api/v1/kiosk/scan":
    "Envoyer ou supprimer la numérisation qui est prête. Sans réponse, elle est envoyée au départ de la personne",
  "DELETE /api/v1/kiosk/scan": "Arrêter la numérisation. Les pages déjà arrivées sont gardées",
  "GET /api/v1/me/orders": "Mes commandes, les plus récentes d'abord, et ce que propose la reprographie",
  "POST /api/v1/me/orders":
    "Faire imprimer un de mes documents en attente par la reprographie, qui répond par un prix",
  "PUT /api/v1/me/orders/{order}":
    "Accepter le prix affiché, qui est mis de côté, ou sans prix annuler la commande",
  "POST /api/v1/print-servers/driver-trials":
    "Examiner un fichier écrit par un pilote, comme le ferait une file. N'imprime et ne garde rien",
  "GET /api/v1/overruns":
    "Originaux dont une imprimante a compté plus de pages qu'il n'en était réservé. Les fichiers de ces personnes sont convertis",
  "DELETE /api/v1/overruns/{job}":
    "Classer un dépassement : les fichiers de cette personne passent de nouveau sans conversion",
  "POST /api/v1/print-servers/windows/preview":
    "Lire les files d'un serveur d'impression Windows dans ce que disent Get-Printer et Get-PrinterPort (CSV ou JSON). Ne change rien",
  "POST /api/v1/print-servers/windows/scripts":
    "Scripts PowerShell qui font passer par ce boîtier des imprimantes d'un serveur Windows, et qui les rendent. Ne change rien",
  "POST /api/v1/print-offers":
    "Proposer au propriétaire d'un document (le corps) une imprimante moins chère que celle qui est comptée : une autre d'une file qui attend les cartes. Sans `job`, il n'y a pas d'offre",
  "GET /api/v1/print-offers/{job}": "Ce qu'est devenue une offre",
  "DELETE /api/v1/print-offers/{job}":
    "Retirer une offre, sauf si elle est acceptée : l'ordinateur imprime le document lui-même",
  "POST /api/v1/print-logs/script":
    "Scripts avec lesquels des ordinateurs disent à ce boîtier ce qu'ils impriment seuls : PowerShell, et un script shell pour Linux. Ne change rien",
  "POST /api/v1/print-logs":
    "Compter ce qu'un serveur ou un ordinateur a imprimé seul : son journal avec l'événement 307 (XML), ou le page_log de CUPS. Rien n'est débité, et un journal envoyé deux fois compte une fois",
  "GET /api/v1/visits": "Si on imprime ici sans compte, et les formats de documents",
  "POST /api/v1/visits":
    "Commencer une visite sans compte. Elle dure une heure. Dépose un cookie qu'aucun script ne lit",
  "GET /api/v1/me/visit": "Ma visite : sa fin, et le code avec lequel j'imprime à chaque terminal",
  "POST /api/v1/me/visit/voucher": "Changer en bon ce qui reste de l'argent de ma visite",
  "GET /api/v1/registration": "Si chacun peut créer son compte, et les domaines e-mail acceptés",
  "POST /api/v1/registration": "Envoyer un code à une adresse e-mail, pour un nouveau compte",
  "POST /api/v1/registration/confirmation":
    "Créer le compte avec le code reçu, et se connecter. Pose un cookie qu'aucun script ne peut lire",
  "GET /api/v1/mail": "Les e-mails en route ou non remis, les plus récents d'abord",
  "POST /api/v1/mail/trial": "Envoyer un e-mail maintenant, pour essayer les réglages",
  "POST /api/v1/mail/retry": "Réessayer tous les e-mails non remis",
  "POST /api/v1/guests":
    "Faire le compte d'un invité, avec une fin et un code tiré par le boîtier, dit cette seule fois",
  "GET /api/v1/users/{login}/cards": "Les cartes d'une personne, par leurs derniers caractères",
  "DELETE /api/v1/users/{login}/cards/{card}": "Retirer l'une de ces cartes",
  "GET /api/v1/groups": "Les groupes, avec leur nombre de membres",
  "GET /api/v1/groups/{name}": "Un groupe, et les prix de ses membres",
  "PUT /api/v1/groups/{name}": "Ajouter ou modifier un groupe",
  "DELETE /api/v1/groups/{name}": "Supprimer un groupe sans membre",
  "GET /api/v1/departments": "Les départements, avec leur nombre de membres",
  "GET /api/v1/departments/{name}": "Un département",
  "PUT /api/v1/departments/{name}": "Ajouter ou modifier un département",
  "DELETE /api/v1/departments/{name}": "Supprimer un département sans membre",
  "GET /api/v1/activities": "Les activités, avec le nombre de personnes qui impriment pour elles",
  "GET /api/v1/activities/{name}": "Une activité",
  "PUT /api/v1/activities/{name}": "Ajouter ou modifier une activité",
  "DELETE /api/v1/activities/{name}": "Supprimer une activité pour laquelle personne n'imprime",
  "GET /api/v1/sites": "Les sites, avec leur nombre de personnes",
  "GET /api/v1/sites/{name}": "Un site",
  "PUT /api/v1/sites/{name}": "Ajouter ou modifier un site",
  "DELETE /api/v1/sites/{name}": "Supprimer un site sans personne",
  "GET /api/v1/payment-contracts":
    "Les contrats avec des prestataires de paiement, et les prestataires connus",
  "PUT /api/v1/payment-contracts/{contract}":
    "Ajouter ou modifier un contrat. Un champ absent reste tel quel",
  "DELETE /api/v1/payment-contracts/{contract}": "Supprimer un contrat",
  "POST /api/v1/payment-contracts/{contract}/trial":
    "Essayer un contrat sans payer : créer une page, la relire, la fermer, et dire ce qui reste à vérifier",
  "POST /api/v1/payment-contracts/{contract}/statement":
    "Comparer le relevé d'un prestataire aux paiements d'ici. Le corps est le fichier, CSV ou XLSX",
  "GET /api/v1/payments":
    "Les paiements en ligne, les plus récents d'abord : ceux qui sont crédités sans limite de durée, les autres quelques semaines",
  "GET /api/v1/payments/{payment}": "Un paiement de toute date, par notre référence ou celle du prestataire",
  "GET /api/v1/payment-findings":
    "Les avis des prestataires qui n'ont pas pu être comptabilisés, les plus anciens d'abord",
  "POST /api/v1/payment-findings/{finding}/settlement":
    "Traiter un paiement à vérifier : le créditer à `login`, ou sans `login` le marquer comme traité",
  "POST /api/v1/payments/{payment}/question": "Redemander au prestataire ce qu'est devenu un paiement",
  "POST /api/v1/payments/{payment}/reversal":
    "Reprendre le crédit que le prestataire a repris : ce qui est déjà dépensé reste dû. `total` : de ce paiement, en tout",
  "GET /api/v1/me/payments": "Comment je peux payer en ligne, et ce que j'ai payé récemment",
  "POST /api/v1/me/payments": "Commencer un paiement en ligne : `page` est l'adresse où payer",
  "POST /api/v1/me/payments/return":
    "Je reviens de la page du prestataire : il est interrogé aussitôt, puis toutes les trois secondes pendant une minute",
  "GET /api/v1/me/refund-requests": "Les remboursements que j'ai demandés, les plus récents d'abord",
  "POST /api/v1/me/refund-requests":
    "Demander le remboursement d'une de mes impressions. `pages` : de tant de pages ; absent : de toutes",
  "POST /api/v1/me/transfers": "Donner de mon crédit à quelqu'un",
  "GET /api/v1/refund-requests": "Les remboursements demandés, les plus récents d'abord",
  "PUT /api/v1/refund-requests/{reservation}":
    "Décider un remboursement : de `pages`, ou d'un montant `amount` ; 0 le refuse",
  "GET /api/v1/pay-outs": "Les personnes parties, et le crédit à leur rendre",
  "POST /api/v1/pay-outs":
    "Noter que des personnes parties ont été remboursées, avec la référence du paiement",
  "GET /api/v1/debts":
    "Les dettes des invités et des personnes parties, par montant. `all` : aussi celles des utilisateurs actuels",
  "POST /api/v1/debts/settlements":
    "Noter des dettes comme réglées, ou les passer en perte, avec une référence ou un motif",
  "GET /api/v1/transfers": "Si chacun peut donner du crédit à d'autres",
  "PUT /api/v1/transfers": "Permettre ou non de donner du crédit à d'autres",
  "GET /api/v1/overview":
    "Ce que les derniers jours ont donné, le plus ancien d'abord, aujourd'hui en dernier ; les jours sont ceux du lieu",
  "GET /api/v1/ledger/vat": "La TVA d'une année, par mois et par taux : la somme de ses reçus",
  "GET /api/v1/me/receipt":
    "Le reçu d'un débit ou d'un recrédit à moi. `of` : son identifiant dans mon relevé",
  "GET /api/v1/ledger/entries":
    "Les mouvements d'argent, les plus récents d'abord : par genre, par date, par montant quel que soit son sens, et par une partie de l'identifiant, du motif ou de l'auteur",
  "GET /api/v1/sign-in-services": "Les services où l'on se connecte",
  "PUT /api/v1/sign-in-services/{service}":
    "Ajouter ou modifier un service de connexion. Un champ qui n'est pas donné reste comme il est",
  "DELETE /api/v1/sign-in-services/{service}": "Supprimer un service de connexion",
  "GET /api/v1/sign-in-services/{service}/trial":
    "La réponse du service à l'essai que ce navigateur vient de faire",
  "GET /api/v1/me/second-factor": "Ma connexion en deux étapes",
  "POST /api/v1/me/second-factor":
    "Tirer un secret pour mon application. Il compte dès qu'un code a prouvé qu'elle l'a",
  "PUT /api/v1/me/second-factor":
    "Activer ma connexion en deux étapes. Donne des codes de secours, cette seule fois ; les autres navigateurs sont déconnectés",
  "POST /api/v1/me/second-factor/remove": "Désactiver ma connexion en deux étapes, avec l'un de ses codes",
  "DELETE /api/v1/users/{login}/second-factor": "Désactiver la connexion en deux étapes de qui l'a perdue",
  "POST /api/v1/session/proof":
    "Prouver encore que c'est moi, par mon mot de passe ou un code de mon application : les gros montants le demandent",
  "POST /api/v1/session/entry": "Se connecter après le retour d'un service de connexion",
  "GET /api/v1/session/services": "Les services où l'on peut se connecter",
  "GET /api/v1/printers": "Toutes les imprimantes, et comment elles vont",
  "GET /api/v1/printers/{printer}": "Une imprimante",
  "PUT /api/v1/printers/{printer}":
    "Ajouter ou modifier une imprimante, et lui demander ce qu'elle sait faire",
  "DELETE /api/v1/printers/{printer}": "Retirer une imprimante dont aucune file ne se sert",
  "POST /api/v1/printers/{printer}/calibration":
    "Imprimer les pages d'étalonnage et apprendre comment l'imprimante compte",
  "POST /api/v1/printers/{printer}/test-page":
    "Imprimer une page, débitée à personne ; répond quand elle est sortie",
  "GET /api/v1/privacy": "Pendant combien de jours chaque type de données personnelles est conservé",
  "PATCH /api/v1/privacy":
    "Changer la durée de conservation des données personnelles. Ce qui est plus ancien est supprimé sous six heures, sur chaque boîtier",
  "GET /api/v1/users/{login}/data":
    "Tout ce qui est connu d'une personne, en une page HTML qui contient aussi les données en JSON",
  "DELETE /api/v1/users/{login}/data":
    "Effacer définitivement une personne ; pages et montants restent sans nom. `backupsEnd` : jusque-là, une sauvegarde peut encore la contenir",
  "GET /api/v1/me/data":
    "Tout ce qui est connu de moi, en une page HTML qui contient aussi les données en JSON",
  "GET /api/v1/me/privacy": "Pendant combien de jours les titres de mes documents sont conservés",
  "POST /api/v1/imports/preview":
    "Lire une liste de personnes (CSV ou XLSX ; le corps est le fichier même) et dire ce qu'elle ferait. Ne change rien",
  "POST /api/v1/imports":
    "Ajouter et modifier des personnes par une liste. Personne n'est retiré, et une case vide n'enlève rien",
  "POST /api/v1/imports/accounts/preview":
    "Lire une liste de comptes partagés, comme ceux de PaperCut, et dire ce qu'elle ferait. Ne change rien",
  "POST /api/v1/imports/accounts":
    "Faire de chaque compte partagé un département ou une activité : son solde devient un budget, ses utilisateurs des membres",
  "GET /api/v1/imports": "Les derniers imports, le plus récent d'abord, tant qu'on peut les reprendre",
  "DELETE /api/v1/imports/{import}":
    "Reprendre l'un des cinq derniers imports. `kept` : les personnes qui ont imprimé, ont du crédit ou ont changé depuis, et restent telles quelles",
  "GET /api/v1/sources": "Les annuaires et listes d'où viennent les personnes, avec leur dernière lecture",
  "GET /api/v1/sources/{source}":
    "Une source, avec les fiches que sa dernière lecture n'a pas pu prendre telles quelles",
  "PUT /api/v1/sources/{source}":
    "Ajouter ou modifier une source. Ce qui n'est pas donné reste tel quel ; une nouvelle a besoin de `directory` ou de `list`",
  "DELETE /api/v1/sources/{source}":
    "Retirer une source. Ses personnes restent, et tous leurs champs se modifient",
  "POST /api/v1/sources/trial":
    "Lire dix personnes d'un annuaire avec ces réglages, et les attributs qu'elles ont. N'enregistre et ne change rien",
  "POST /api/v1/sources/{source}/preview":
    "Lire tout le monde et dire ce qu'une lecture ferait, avec les noms. Ne change rien",
  "POST /api/v1/sources/{source}/runs": "Lire une source maintenant. Répond quand la lecture a commencé",
  "POST /api/v1/sources/{source}/file":
    "Apporter la liste d'une source (CSV ou XLSX ; le corps est le fichier même) et la lire. Crée la source s'il n'y en a pas",
  "GET /api/v1/discovery/devices": "Les lecteurs et claviers branchés qu'aucun réglage ne nomme",
  "GET /api/v1/printers/{printer}/ways-in":
    "Les ports où une imprimante prend des documents, à part celui de ce boîtier : qui les atteint imprime sans passer par lui",
  "GET /api/v1/printers/{printer}/unexplained":
    "Les pages de la dernière semaine sorties d'une imprimante et qu'aucune impression n'explique, par jour ; counted : si elle donne son compteur",
  "GET /api/v1/discovery/printers":
    "Cherche des imprimantes : branchées à ce boîtier, annoncées sur le réseau (DNS-SD) ou, sauf si `announced` les exclut, répondant par SNMP. `pluggedIn` : seulement celles d'un câble, et rien ne quitte cette machine. Prend quelques secondes",
  "POST /api/v1/discovery/printers":
    "Ce qui répond à une adresse : un nom, une IP ou l'URI d'une imprimante. Ne change rien. `sentence` : ce qui a été entendu à la place d'une imprimante",
  "GET /api/v1/network": "Le réseau et l'horloge du boîtier",
  "PUT /api/v1/network":
    "Changer le réseau d'un boîtier Quoin. Une nouvelle adresse est annulée si elle n'est pas confirmée : `confirm` dit où et comment",
  "POST /api/v1/network/confirmation":
    "Confirmer que le boîtier répond à sa nouvelle adresse, avec le jeton du changement",
  "POST /api/v1/network/trial":
    "Essayer un serveur de noms, de temps ou syslog, un proxy, ou le nom des boîtiers. Ne change rien",
  "POST /api/v1/clock/confirmation":
    "Quelqu'un a comparé l'horloge du boîtier avec une autre, qui dit `now` : elle est digne de confiance dès maintenant",
  "GET /api/v1/queues": "Toutes les files, avec leur adresse",
  "PUT /api/v1/queues/{queue}":
    "Ajouter ou modifier une file. `least` et `tell` restent ce qu'ils sont s'ils ne sont pas donnés ; une nouvelle file a named et auto",
  "POST /api/v1/queues/zone/check":
    "Demander ces lignes au serveur de noms de ce réseau, dans le domaine où cherchent les appareils. Ne modifie rien",
  "GET /api/v1/queues/addresses": "Les adresses où imprimer, pour la page qui ajoute une imprimante",
  "GET /api/v1/queues/zone":
    "Des lignes pour le fichier de zone d'un serveur de noms : par elles, les appareils trouvent les files depuis des réseaux que la diffusion n'atteint pas",
  "DELETE /api/v1/queues/{queue}": "Retirer une file",
  "GET /api/v1/me/push":
    "La clé que demande un navigateur, et les adresses de ceux qui reçoivent mes messages",
  "PUT /api/v1/me/push": "Afficher aussi mes messages dans ce navigateur, sans page ouverte",
  "DELETE /api/v1/me/push": "Ne plus les y afficher",
  "GET /api/v1/budgets": "Les quotas des départements et des activités, les plus entamés d'abord",
  "GET /api/v1/report-files":
    "Les fichiers de rapports que j'ai demandés, le dernier d'abord ; chacun est gardé un jour",
  "POST /api/v1/report-files": "Préparer le fichier d'un rapport en arrière-plan",
  "GET /api/v1/report-files/{file}": "Un de ces fichiers",
  "GET /api/v1/tills": "Les caisses, avec leurs derniers reçus",
  "PUT /api/v1/tills/{till}": "Ajouter ou modifier une caisse. Une nouvelle caisse est sur ce boîtier",
  "DELETE /api/v1/tills/{till}": "Retirer une caisse. Si elle revient, sa numérotation continue",
  "GET /api/v1/tills/{till}/people": "Les personnes pour qui payer, par carte ou par une partie du nom",
  "POST /api/v1/tills/{till}/opening": "Ouvrir une caisse avec son fonds",
  "POST /api/v1/tills/{till}/payments": "Encaisser un paiement et l'ajouter au crédit d'une personne",
  "POST /api/v1/tills/{till}/reversals":
    "Annuler un paiement : le caissier tant que la caisse n'est pas comptée, ensuite un administrateur avec un motif",
  "POST /api/v1/tills/{till}/payouts": "Rendre du crédit en espèces, si la caisse y est autorisée",
  "POST /api/v1/tills/{till}/deposits": "Verser au comptable",
  "POST /api/v1/tills/{till}/count":
    "Compter et fermer une caisse. `left` : les espèces qui y restent ; le reste va au comptable",
  "POST /api/v1/tills/{till}/receipts":
    "Remettre un reçu, ou l'envoyer par e-mail. Tous les suivants sont des duplicatas",
  "GET /api/v1/tills/{till}/receipts": "Retrouver un reçu par son numéro, quel que soit son âge",
  "GET /api/v1/tills/{till}/lines":
    "Les lignes d'une caisse, la dernière d'abord ; `closings` : seulement les comptages et les clôtures du jour, du mois et de l'année",
  "GET /api/v1/ledger/vat-rule": "Quand la TVA est due, et le taux des paiements",
  "PUT /api/v1/ledger/vat-rule": "Rendre la TVA due à l'impression ou au paiement, dès maintenant",
  "GET /api/v1/ledger/mistakes":
    "Les écritures à la TVA fausse ou au numéro de reçu en double, avec la correction proposée",
  "POST /api/v1/ledger/corrections":
    "Ajouter l'écriture de correction de chacune, ou de celle qui est nommée. Une seule fois",
  "GET /api/v1/ledger/archive": "Les comptes d'une année, avec un programme qui les vérifie sans Quoin",
  "GET /api/v1/vouchers": "Les séries de bons, la dernière d'abord",
  "POST /api/v1/vouchers": "Créer une série de bons",
  "POST /api/v1/vouchers/preview":
    "Lire une liste de cartes et dire ce qu'elle apporterait, avec ses sommes. Ne change rien",
  "POST /api/v1/vouchers/file":
    "Reprendre des cartes d'une liste avec leurs numéros, valeurs et fins, comme celle de PaperCut",
  "GET /api/v1/vouchers/{batch}/sheets": "Les bons d'une série en PDF, à imprimer et découper",
  "DELETE /api/v1/vouchers/{batch}": "Mettre fin à une série : ses bons ne valent plus rien",
  "POST /api/v1/users/{login}/vouchers": "Utiliser un bon pour une personne",
  "POST /api/v1/me/vouchers": "Utiliser un bon",
  "GET /api/v1/api-keys": "Les clés d'API, avec leur dernière utilisation",
  "POST /api/v1/api-keys": "Créer une clé d'API. Son jeton n'est que dans cette réponse",
  "DELETE /api/v1/api-keys/{key}": "Retirer une clé d'API, tout de suite",
  "GET /api/v1/webhooks": "Les webhooks, avec leurs derniers envois",
  "POST /api/v1/webhooks":
    "Envoyer désormais chaque événement à cette adresse, dans l'ordre et signé. Le secret n'est que dans cette réponse",
  "DELETE /api/v1/webhooks/{hook}": "N'y envoyer plus rien",
  "POST /api/v1/webhooks/{hook}/send": "Renvoyer un des derniers événements ou, sans en nommer, un essai",
  "GET /api/v1/job-fields": "Les champs en plus que les gens remplissent avant d'imprimer",
  "PUT /api/v1/job-fields": "Fixer tous les champs en plus, dans leur ordre",
  "GET /api/v1/approvals":
    "Ce qui demande un second administrateur, le plus récent d'abord, et les limites à partir desquelles ; 0 : aucune",
  "PUT /api/v1/approvals":
    "Fixer les limites : argent donné en une fois, et personnes touchées en une fois. Les relever demande aussi un accord",
  "POST /api/v1/approvals/{act}":
    "Approuver la demande d'un autre administrateur, qui est alors exécutée ; ou la refuser, ce que peut aussi son auteur",
  "POST /api/v1/school-year/preview":
    "Lire la liste d'une rentrée et dire ce qu'elle ferait, avec les sommes avant et après. Ne change rien",
  "POST /api/v1/school-year":
    "Faire la rentrée à partir d'une liste. `DELETE /api/v1/imports/{import}` l'annule",
  "GET /api/v1/report-mails": "Les rapports qui partent par e-mail",
  "POST /api/v1/report-mails": "Envoyer désormais un rapport chaque jour, semaine ou mois",
  "DELETE /api/v1/report-mails/{mail}": "Ne plus envoyer ce rapport",
  "POST /api/v1/report-mails/{mail}/send": "Envoyer maintenant le rapport de la dernière période",
  "POST /api/v1/users/{login}/grants":
    "Donner un crédit qui a une fin : il sert en premier et n'est jamais remboursé",
  "GET /api/v1/grants": "Les dotations régulières des groupes",
  "PUT /api/v1/grants/{group}": "Donner régulièrement du crédit à chaque membre d'un groupe",
  "DELETE /api/v1/grants/{group}": "Arrêter la dotation d'un groupe",
  "GET /api/v1/quotas": "Tous les quotas",
  "GET /api/v1/quotas/{kind}/{name}":
    "Ce qu'il reste des quotas d'une personne, d'un département ou d'une activité",
  "PUT /api/v1/quotas/{kind}/{name}": "Fixer un quota. Celui d'un groupe vaut pour chacun de ses membres",
  "DELETE /api/v1/quotas/{kind}/{name}": "Retirer un quota",
  "POST /api/v1/quotas/{kind}/{name}/reset": "Remettre le compteur à zéro",
  "GET /api/v1/me/quotas": "Ce qu'il reste de mes quotas",
  "GET /api/v1/me/activities": "Les activités que je peux imputer : la dernière choisie d'abord",
  "GET /api/v1/users/{login}/rights":
    "Ce qu'une personne peut faire sur une imprimante, ou partout, et le groupe qui en décide",
  "GET /api/v1/rights":
    "Qui peut faire quoi sur quelle imprimante : une ligne par groupe, et * pour tous les autres",
  "PUT /api/v1/rights/{group}":
    "Cocher des fonctions pour un groupe, sur toutes les imprimantes, un groupe d'imprimantes ou une. null retire la coche",
  "GET /api/v1/rules": "Les règles d'impression dans leur ordre, et leurs versions précédentes",
  "POST /api/v1/rules/trial": "Les dernières impressions qu'une règle aurait touchées",
  "PUT /api/v1/rules": "Fixer toutes les règles d'impression, dans leur ordre",
  "GET /api/v1/reports/{report}": "Un rapport sur une période",
  "GET /api/v1/reports/{report}/file": "Le même en fichier : CSV, XLSX ou PDF",
  "GET /api/v1/prices": "Tous les profils de prix",
  "POST /api/v1/prices/preview":
    "Lire une liste de prix (CSV ou XLSX ; le corps est le fichier même), un tarif par ligne. Ne change rien",
  "PUT /api/v1/prices/{price}":
    "Fixer un profil de prix. Ce qui n'est pas donné reste, seul un nouveau profil demande mono et color ; 1000 fait coûter un format autant que l'A4",
  "DELETE /api/v1/prices/{price}": "Retirer un profil de prix qu'aucune imprimante ne suit",
  "GET /api/v1/copiers": "Tous les copieurs, et à quel point ils sont contrôlés",
  "PUT /api/v1/copiers/{copier}":
    "Ajouter ou modifier un copieur. Ce qui n'est pas donné reste, un texte vide le retire",
  "DELETE /api/v1/copiers/{copier}": "Retirer un copieur",
  "POST /api/v1/copiers/proposal":
    "Demander à une machine qui l'a fabriquée, et proposer le profil de ses compteurs",
  "POST /api/v1/copiers/{copier}/trial":
    "Comparer des copies faites maintenant avec ce qui est compté ; répond quand elles le sont. `stopped` : il est fermé à la première, pour voir si cela le verrouille",
  "GET /api/v1/copiers/{copier}/codes":
    "La liste des codes à charger dans un copieur qui a ses propres codes, en CSV",
  "POST /api/v1/copiers/{copier}/codes":
    "Lire les compteurs par code qu'un copieur a enregistrés ; ce qui est nouveau depuis le dernier fichier est débité",
  "GET /api/v1/me/copier-code":
    "Le code que je tape aux copieurs qui ont leurs propres codes ; absent s'il n'y en a pas",
  "POST /api/v1/kiosk/copies":
    "Appuyer sur le panneau du copieur simulé à côté de cet écran ; refusé si aucune carte ne l'a ouvert",
  "GET /api/v1/terminals": "Tous les terminaux, avec ce qui y est branché",
  "POST /api/v1/terminals/{terminal}/devices":
    "Confier à un terminal un appareil branché, ou un lecteur sur le réseau : une ligne de ses réglages, en vigueur aussitôt",
  "PATCH /api/v1/terminals/{terminal}/devices/{device}":
    "Donner un profil lecteur à un appareil ; null : aucun",
  "DELETE /api/v1/terminals/{terminal}/devices/{device}": "Retirer un appareil d'un terminal",
  "POST /api/v1/terminals/{terminal}/forms":
    "Attendre qu'une carte connue soit lue deux fois à un terminal, et dire quelles formes usuelles font son numéro de ce que le lecteur écrit. `number` : d'une carte que personne n'utilise encore. `read` : combien de fois elle a été lue en une minute",
  "GET /api/v1/reader-profiles": "Comment les marques de lecteurs d'ici écrivent les cartes",
  "PUT /api/v1/reader-profiles/{profile}":
    "Ajouter ou modifier un profil lecteur. Les lecteurs qui le suivent le font aussitôt",
  "DELETE /api/v1/reader-profiles/{profile}": "Retirer un profil lecteur",
  "PUT /api/v1/terminals/{terminal}": "Ajouter ou modifier un terminal",
  "DELETE /api/v1/terminals/{terminal}": "Retirer un terminal, avec les écrans qui en tiennent lieu",
  "GET /api/v1/terminals/{terminal}/screen": "Ce que montre le terminal",
  "GET /api/v1/terminals/{terminal}/live": "Ce que montre le terminal, à chaque changement",
  "POST /api/v1/terminals/{terminal}/card": "Présenter une carte à un lecteur simulé",
  "POST /api/v1/terminals/{terminal}/coins":
    "Insérer une pièce ou un billet dans un monnayeur simulé ; refusé si la fente est fermée",
  "POST /api/v1/terminals/{terminal}/keys": "Appuyer sur des touches : 0 à 9, # ou * comme au clavier",
  "GET /api/v1/jobs":
    "Les impressions qui attendent ou s'impriment, les plus anciennes d'abord ; ou celles qui sont terminées, ou parmi elles celles à vérifier, les plus récentes d'abord",
  "GET /api/v1/jobs/{job}":
    "Une impression, même terminée. `printer` : ce qu'elle coûterait là, au lieu de l'endroit le moins cher",
  "POST /api/v1/jobs/{job}/release":
    "Libérer une impression en attente sur une imprimante. Répond dès que l'argent est réservé ; l'impression dit la suite. Une clé dont rien n'est sorti est refusée : prenez-en une nouvelle",
  "PUT /api/v1/jobs/{job}/refund":
    "Rembourser ce qui a été débité pour une impression finie, ou une partie, avec sa TVA. Une fois : la même demande répétée ne rend rien de plus",
  "PUT /api/v1/jobs/{job}/approval":
    "Dire que ce qui a été débité sans preuve est juste : l'impression n'est plus à vérifier",
  "DELETE /api/v1/jobs/{job}":
    "Supprimer une impression. En cours, elle est arrêtée : ce qui est sorti est débité, le reste remboursé",
  "POST /api/v1/jobs/{job}/keep":
    "Revenir sur la suppression d'une impression, pendant les secondes prévues pour cela",
  "POST /api/v1/jobs/{job}/stop":
    "Arrêter une impression en cours, sur n'importe quel boîtier : ce qui est sorti est débité, le reste remboursé. Si rien n'est sorti, elle reste en attente",
  "POST /api/v1/jobs/{job}/assignment":
    "Dire à qui est une impression en attente : à personne jusqu'ici, ou à quelqu'un d'autre, qui ne la paie plus",
  "POST /api/v1/jobs/{job}/queue":
    "Déplacer une impression en attente vers une autre file : ses imprimantes et ses prix valent désormais",
  "GET /api/v1/ledger/rows": "Toutes les lignes des livres, la plus ancienne d'abord",
  "GET /api/v1/ledger/verification": "Si les livres tombent juste, et la première rupture sinon",
  "POST /api/v1/ledger/verification":
    "Commencer la vérification des livres, ou rejoindre celle qui court ; elle continue d'elle-même",
  "GET /api/v1/ledger/verification/progress":
    "Où en est la vérification en cours, et ce qu'a donné la dernière",
  "GET /api/v1/ledger/statements/{login}":
    "Les lignes d'une personne, les plus récentes d'abord, page par page",
  "GET /api/v1/status": "Comment va le boîtier",
  "GET /api/v1/findings": "Ce qui ne va pas, et que faire",
  "POST /api/v1/backups":
    "Écrire une sauvegarde dans un fichier de cette machine ; sans phrase secrète, sa clé est tirée au sort et mise dans un fichier à côté",
  "GET /api/v1/update": "La version d'un boîtier, et le résultat de sa dernière mise à jour",
  "POST /api/v1/update":
    "Mettre un boîtier à jour : le corps est le fichier signé. Le boîtier redémarre en quelques minutes, et revient de lui-même à l'ancienne version si la nouvelle ne marche pas",
  "GET /api/v1/box/disk":
    "Où un boîtier garde la clé de son disque, et la clé de secours tant qu'elle n'est pas notée",
  "DELETE /api/v1/box/disk/recovery-key": "Supprimer la clé de secours du boîtier : elle est notée",
  "GET /api/v1/restore":
    "La sauvegarde apportée, et pourquoi la dernière restauration a échoué, si elle a échoué",
  "POST /api/v1/restore":
    "Apporter une sauvegarde : le corps est le fichier lui-même. Elle est vérifiée entière à côté des données, qui ne sont pas touchées",
  "DELETE /api/v1/restore": "Jeter la sauvegarde apportée",
  "POST /api/v1/restore/start":
    "La mettre à la place de tout : `name` est le nom de ce boîtier, `password` le mot de passe de la personne. Le boîtier redémarre avec elle",
  "GET /api/v1/outage":
    "Depuis quand ce boîtier est isolé de ceux qui décident ; `since` est absent tant qu'il ne l'est pas",
  "GET /api/v1/cluster": "Tous les boîtiers, tels que celui-ci les voit",
  "POST /api/v1/cluster":
    "Commencer un ensemble avec ce boîtier : son livre passe dans etcd, rien n'est perdu, et il redémarre",
  "POST /api/v1/cluster/tokens":
    "Faire un jeton qui laisse entrer un boîtier, pendant 15 minutes ; `replaces` : à la place de ce boîtier, qui est retiré",
  "GET /api/v1/cluster/invitations":
    "Les boîtiers attendus qui ne sont pas venus, avec la fin de leurs jetons",
  "POST /api/v1/cluster/invitations":
    "Attendre les boîtiers d'une liste (CSV ou XLSX ; le corps est le fichier même), un nom et un lieu par ligne. Chacun reçoit un jeton qui le fait entrer une fois, sous son nom, dans les 30 jours. Aucune réponse ultérieure ne dit les jetons",
  "DELETE /api/v1/cluster/invitations/{name}": "Reprendre le jeton d'un boîtier attendu",
  "POST /api/v1/cluster/membership":
    "Rejoindre l'ensemble d'où vient le jeton. Ce boîtier doit être neuf : il reprend tout, et redémarre",
  "DELETE /api/v1/cluster/membership":
    "Quitter l'ensemble : ce que ce boîtier a mis de côté est rendu, et il ne garde rien. Refusé tant qu'il a des impressions ou qu'il faut décider avec lui ; `forget` : même si aucun autre ne l'écoute, et ce qu'il n'a pas reporté est perdu",
  "POST /api/v1/cluster/boxes/{box}/vote": "Faire garder et décider par un boîtier : il devient principal",
  "DELETE /api/v1/cluster/boxes/{box}/vote": "Ne plus faire décider un boîtier principal",
  "DELETE /api/v1/cluster/boxes/{box}":
    "Retirer un boîtier pour toujours : quoi qu'il montre, on ne l'écoute plus. Ce qu'il a imprimé sans le dire est mis en suspens",
  "POST /api/v1/cluster/boxes/{box}/passed-over":
    "Poursuivre les mises à jour sans un boîtier muet depuis 30 jours. Il refonctionne une fois mis à jour lui-même",
  "DELETE /api/v1/cluster/boxes/{box}/holdings":
    "Libérer la réserve locale d'un boîtier et ce qui y est réservé : personne ne l'attend de sitôt. Ce qu'il reportera d'impressions sera mis en suspens, avec une alarme ; ce qui y a été rechargé sera crédité",
  "POST /api/v1/cluster/resumption":
    "Reprendre avec ce boîtier dont les données sont une copie ancienne : ce qu'il a fait seul, inconnu des autres, est mis de côté sur son disque",
  "POST /api/v1/cluster/recovery":
    "Continuer avec ce boîtier seul quand la plupart des principaux sont perdus pour de bon. Ce qu'ils étaient seuls à savoir au dernier moment est perdu",
  "POST /api/v1/cluster/takeover":
    "Continuer seul comme par le socket, mais seulement quand ce boîtier est isolé",
  "GET /api/v1/about": "Quel Quoin tourne ici, sur quoi, et où sont ses données",
  "GET /api/v1/about/packages": "Les paquets installés avec lui, et leurs licences",
  "POST /api/v1/backup":
    "Une sauvegarde à emporter, scellée sous une phrase secrète : sans elle personne n'ouvre le fichier, pas même le boîtier",
  "GET /api/v1/nightly-backup": "Quand et où le boîtier se sauvegarde, et comment cela s'est passé",
  "PUT /api/v1/nightly-backup":
    "Sauvegarder chaque nuit. `key` : choisie si aucune phrase secrète n'a jamais été donnée, et montrée ici seulement",
  "DELETE /api/v1/nightly-backup": "Ne plus se sauvegarder chaque nuit ; les sauvegardes restent",
  "POST /api/v1/nightly-backup/run":
    "Faire maintenant la sauvegarde de la nuit, et répondre quand elle est en sûreté dans son dossier",
  "GET /api/v1/settings":
    "Tous les réglages : ce que fait chacun, ce qu'il doit être, ce qu'il est, et d'où cela vient",
  "PATCH /api/v1/settings":
    "Changer des réglages, tous ou aucun ; null rend la valeur d'origine. Ce qu'un fichier ou la ligne de commande fixe est refusé",
  "POST /api/v1/box/restart": "Arrêter le boîtier et le redémarrer, un instant après cette réponse",
  "GET /api/v1/log": "Des lignes du journal, les plus récentes d'abord, par importance, partie, mots et date",
  "GET /api/v1/log/lines":
    "Toutes les lignes du journal qui correspondent, la plus récente d'abord, à garder en fichier",
  "GET /api/v1/diagnostics":
    "État, constats, versions, réglages sans secrets, imprimantes, machine et journal, en un .tar.gz pour qui vous aide",
  "POST /api/v1/session": "Se connecter. Pose un cookie qu'aucun script ne peut lire",
  "GET /api/v1/session": "Qui est connecté",
  "DELETE /api/v1/session": "Se déconnecter",
  "GET /api/v1/setup": "Si personne ne s'occupe encore de ce boîtier",
  "GET /api/v1/setup/notice":
    "Le contenu de l'écran du boîtier : ses adresses et, tant qu'il n'a pas d'administrateur, le code, dans `text` et dans `link`",
  "POST /api/v1/setup":
    "Devenir le premier administrateur, avec le code que le boîtier montre à sa console. Connecte ; refusé pour toujours ensuite",
  "GET /api/v1/first-run": "Jusqu'où la mise en service est arrivée",
  "PUT /api/v1/first-run":
    "Une étape est atteinte, ou tout est fait. En atteindre de nouveau une précédente ne change rien",
  "POST /api/v1/first-run/terminal":
    "Faire servir cette imprimante par un lecteur de cartes branché. `restarts` : le boîtier redémarre pour cela",
  "POST /api/v1/first-run/test-print":
    "Une page d'essai en trois faces, comme impression de cette personne : elle attend comme toute autre d'être libérée",
  "POST /api/v1/terminals/{terminal}/card-readings":
    "Attendre la prochaine carte au lecteur d'un terminal, et la prendre à sa session. `number` manque si aucune n'est venue en une demi-minute",
  "GET /api/v1/place": "La langue, la monnaie et le fuseau horaire du lieu",
  "PUT /api/v1/place":
    "Les changer. `restarts` : le boîtier redémarre avec cela. La monnaie est fixée dès que de l'argent a bougé",
  "GET /api/v1/me": "Mon compte",
  "PATCH /api/v1/me": "Changer ce qui m'appartient de changer",
  "PUT /api/v1/me/password": "Changer mon mot de passe ; tout autre navigateur est déconnecté",
  "POST /api/v1/me/code":
    "Un nouveau code à taper à la place d'une carte, tiré par le boîtier et dit cette seule fois ; l'ancien prend fin",
  "PUT /api/v1/me/pin": "Choisir le PIN demandé après ma carte ou mon code",
  "GET /api/v1/me/browsers": "Où je suis connecté",
  "DELETE /api/v1/me/browsers/{browser}": "Déconnecter un navigateur à moi",
  "GET /api/v1/me/printers": "Les imprimantes d'où mes impressions peuvent sortir",
  "GET /api/v1/users/{login}/delegations":
    "Qui peut libérer les documents d'une personne, et ceux de qui elle peut libérer",
  "PUT /api/v1/users/{login}/delegations/{to}":
    "Laisser quelqu'un libérer les documents d'une personne, jusqu'à un jour compris. Le propriétaire paie",
  "DELETE /api/v1/users/{login}/delegations/{to}":
    "Ne plus laisser quelqu'un libérer les documents d'une personne",
  "GET /api/v1/me/delegations": "Qui peut libérer mes documents, et ceux de qui je peux libérer",
  "PUT /api/v1/me/delegations/{to}":
    "Laisser quelqu'un libérer mes documents, jusqu'à un jour compris. Je les paie",
  "DELETE /api/v1/me/delegations/{to}": "Ne plus laisser quelqu'un libérer mes documents",
  "GET /api/v1/me/shared-jobs":
    "Les impressions en attente d'autres personnes que je peux libérer, la plus récente d'abord",
  "GET /api/v1/me/cards": "Mes cartes, et où le boîtier attend qu'on en présente une autre",
  "POST /api/v1/me/cards": "Ajouter une carte par son numéro ; sans lui : la carte qui vient d'être lue",
  "DELETE /api/v1/me/cards/{card}": "Retirer une carte à moi : elle n'ouvre plus rien",
  "POST /api/v1/me/cards/reading": "Attendre ma nouvelle carte à un lecteur",
  "DELETE /api/v1/me/cards/reading": "Ne plus attendre ; ce qui a été lu est oublié",
  "GET /api/v1/me/history":
    "Mes impressions terminées, les plus récentes d'abord. `before` : la dernière que j'ai vue",
  "GET /api/v1/me/statement":
    "Mon compte, ligne par ligne, les plus récentes d'abord. `before` : la dernière que j'ai vue",
  "GET /api/v1/me/use": "Ce que j'ai imprimé : ce mois-ci, en 30 jours, ou en un an",
  "GET /api/v1/me/jobs":
    "Mes impressions qui attendent ou s'impriment, les plus anciennes d'abord, avec où chacune peut sortir",
  "GET /api/v1/me/unclaimed":
    "Les documents venus de cet appareil même qui ne sont encore à personne : quand ils sont arrivés et leur longueur, jamais leur titre",
  "POST /api/v1/me/unclaimed/{job}": "Dire qu'un document venu de cet appareil est à moi",
  "GET /api/v1/me/quote":
    "Ce que coûtent ensemble plusieurs de mes impressions en attente, sur chaque imprimante qui en prend une",
  "GET /api/v1/me/jobs/{job}/picture":
    "La première page d'une de mes impressions en attente, en petite image (PNG)",
  "PATCH /api/v1/me/jobs/{job}": "Changer comment s'imprime une de mes impressions en attente ; le prix suit",
  "POST /api/v1/me/jobs/{job}/release":
    "Imprimer une de mes impressions en attente. `shown` : le prix que j'ai vu ; un autre est refusé. Une clé dont rien n'est sorti est refusée : prenez-en une nouvelle",
  "POST /api/v1/me/jobs/{job}/unlock":
    "Ce qui ouvre une de mes impressions. Le mot de passe d'un document n'est gardé nulle part : une copie ouverte prend sa place, sous un numéro à elle",
  "DELETE /api/v1/me/jobs/{job}": "Supprimer une de mes impressions en attente",
  "POST /api/v1/me/jobs/{job}/stop":
    "Arrêter une impression à moi : je paie les pages sorties. S'il n'y en a aucune, elle reste en attente",
  "POST /api/v1/me/jobs/{job}/keep": "Annuler la suppression d'une impression à moi",
  "POST /api/v1/me/documents":
    "Envoyer un document : le corps est le fichier lui-même (PDF, JPEG, PWG raster, URF). Il attend comme toute autre impression",
  "GET /api/v1/me/messages": "Ce qui m'a été dit et que je n'ai ni fermé ni confirmé, le plus ancien d'abord",
  "DELETE /api/v1/me/messages/{message}": "Fermer un message, ou le confirmer",
  "GET /api/v1/me/notices": "De quoi je suis averti, et comment",
  "PUT /api/v1/me/notices":
    "Comment je veux être averti d'un événement ; `usual` : comme le boîtier est réglé",
  "GET /api/v1/terminals/{terminal}/screens": "Les écrans qui tiennent lieu d'un terminal",
  "POST /api/v1/terminals/{terminal}/screens":
    "Lier un écran à un terminal : qui ouvre l'adresse est ce terminal. Montrée une seule fois",
  "DELETE /api/v1/terminals/{terminal}/screens/{screen}": "Délier un écran",
  "POST /api/v1/kiosk":
    "Devenir le terminal dont un jeton tient lieu. Pose un cookie qu'aucun script ne peut lire",
  "GET /api/v1/kiosk": "Quel terminal est cet écran",
  "GET /api/v1/kiosk/live":
    "Ce que montre le terminal et comment vont les imprimantes à côté, à chaque changement",
  "POST /api/v1/kiosk/keys": "Appuyer sur des touches : 0 à 9, # ou *",
  "POST /api/v1/kiosk/sign-in":
    "Taper un identifiant, et un mot de passe ou un PIN ; l'écran dit ce qu'il en est",
  "POST /api/v1/kiosk/activity": "Chercher l'activité que demande l'écran ; l'écran montre ce qui est trouvé",
  "POST /api/v1/kiosk/unlock":
    "Taper ce qui ouvre l'impression dont parle l'écran ; l'écran dit ce qu'il en est",
  "POST /api/v1/kiosk/read": "Dire que le message affiché a été lu ; le suivant s'affiche, ou la liste",
  "POST /api/v1/kiosk/coins":
    "Insérer une pièce ou un billet dans le monnayeur simulé ; refusé si la fente est fermée",
  "POST /api/v1/kiosk/coins/return":
    "Rendre les pièces de cette visite, selon la monnaie disponible ; le reste est du crédit",
  "POST /api/v1/kiosk/card": "Présenter une carte au lecteur simulé ; refusé s'il n'y en a pas",
  "GET /api/v1/kiosk/simulation":
    "Les cartes et imprimantes simulées à côté de cet écran ; refusé s'il n'y en a pas",
  "PUT /api/v1/kiosk/simulation/printers/{printer}":
    "Bourrer une imprimante simulée, lui prendre son papier, l'éteindre ; ou la remettre en marche, si aucune panne n'est nommée",
  "GET /api/v1/kiosk/simulation/sides/{side}": "L'image d'une face sortie d'une imprimante simulée",
  "GET /api/v1/certificate": "Quel certificat est en vigueur, et ce qui est en cours",
  "PUT /api/v1/certificate":
    "Mettre en vigueur un certificat à soi : les fichiers qui le portent, sa chaîne et sa clé, dans n'importe quel ordre, PEM, DER ou PFX",
  "DELETE /api/v1/certificate":
    "Revenir au certificat du boîtier ; celui qui a été apporté est détruit avec sa clé, celui qui a été commandé ne l'est plus",
  "PUT /api/v1/certificate/acme":
    "Commander un certificat à un serveur ACME, et le renouveler dès lors. Répond avant qu'il soit là",
  "POST /api/v1/certificate/acme/order": "Commander de nouveau maintenant",
  "GET /api/v1/trust": "Si ce boîtier répond de lui-même, et avec quelle autorité",
};
