// French texts for roles, their site and department scopes, and releasing other users' documents.

import type { Translation } from "#words/shape.ts";
import type { roles as english } from "./roles.en.ts";

export const roles: Translation<typeof english> = {
  "roles.untrusted.title": "Certains droits sont suspendus",
  "roles.untrusted.password":
    "Son mot de passe vient d'une personne moins habilitée. Définissez-en un autre.",
  "roles.untrusted.pin": "Son PIN vient d'une personne moins habilitée. Définissez-en un autre.",
  "roles.untrusted.code": "Son code vient d'une personne moins habilitée. Définissez-en un autre.",
  "roles.untrusted.email":
    "Son adresse e-mail vient d'une personne moins habilitée. Vérifiez-la et réenregistrez-la.",
  "roles.untrusted.logins":
    "Un de ses identifiants vient d'une personne moins habilitée. Vérifiez-les et réenregistrez-les.",
  "roles.untrusted.cards":
    "Une de ses cartes vient d'une personne moins habilitée. Vérifiez qui détient ses cartes, puis confirmez.",
  "roles.untrusted.addresses":
    "Une de ses adresses personnelles vient d'une personne moins habilitée. Vérifiez qui s'en sert, puis confirmez.",
  "roles.untrusted.still-prints": "Cette personne peut toujours imprimer ses documents.",
  "roles.untrusted.confirm": "Confirmer cartes et adresses",
  "roles.untrusted.mine.confirm": "Retirez les cartes et appareils qui ne sont pas à vous, puis confirmez.",
  "roles.untrusted.mine.choose": "Choisissez ci-dessous un nouveau PIN ou code.",
  "roles.untrusted.mine.ask":
    "Vos accès viennent d'une personne moins habilitée. Adressez-vous à un administrateur.",
  "roles.untrusted.mine.still-prints": "Vous pouvez toujours imprimer vos documents.",
  "roles.needs-password":
    "Avec un rôle, cette personne ne peut plus se connecter, même à sa page. Donnez-lui un mot de passe, ou ouvrez le service de connexion aux rôles.",
  "roles.ends-slip":
    "Un rôle annule le mot de passe et le code de sa fiche. Donnez-lui-en ensuite de nouveaux.",
  "roles.needs-new-password": "Vos rôles exigent un nouveau mot de passe. Demandez-le à un administrateur.",
  "refused.confirmation-too-weak": "Demandez à un administrateur de confirmer vos cartes et adresses.",
  "cli.help.card.confirm":
    "Confirmer les cartes et adresses personnelles venant d'une personne moins habilitée",
  "cli.cards-confirmed": "Cartes et adresses personnelles de {login} confirmées.",
  "doctor.credentials-untrusted":
    "Les accès de {name} viennent d'une personne moins habilitée. Certains de ses droits sont suspendus.",
  "doctor.credentials-untrusted.remedy":
    "Ouvrez sa fiche, puis confirmez ou redéfinissez ce qu'elle indique.",
  "doctor.delegate-untrusted":
    "{name} ne peut pas imprimer les documents de {owner}. Ses accès viennent d'une personne moins habilitée.",
  "doctor.delegate-untrusted.remedy": "Ouvrez sa fiche, puis confirmez ou redéfinissez ce qu'elle indique.",
  "doctor.leaver-role": "{person} a quitté l'annuaire, mais garde le rôle d'administrateur.",
  "doctor.leaver-role.remedy": "Fermez son compte. Pour le garder, donnez-lui un nouveau mot de passe.",
  "doctor.leaver-head": "Les responsables de ces budgets sont partis : {names}.",
  "doctor.leaver-head.remedy": "Choisissez un nouveau responsable pour chacun.",
  "doctor.leaver-rule": "Des règles d'impression citent des personnes parties : {names}.",
  "doctor.leaver-rule.remedy": "Modifiez ces règles. Leur identifiant peut être réattribué.",
  "doctor.leaver-alerts":
    "Les e-mails sur les problèmes ne sont plus envoyés à des personnes parties : {names}.",
  "doctor.leaver-alerts.remedy": "Remplacez ces adresses, ou choisissez plutôt un rôle.",
  "doctor.leaver-report": "Des rapports programmés ne sont plus envoyés à des personnes parties : {names}.",
  "doctor.leaver-report.remedy": "Arrêtez ces envois, puis reprogrammez-les pour les bonnes personnes.",
  "admin.fix.report-mails": "Voir les envois programmés",
  "admin.fix.rules": "Voir les règles",
  "admin.fix.person": "Voir la personne",
  "roles.title": "Rôles",
  "roles.administrator": "Administrateur",
  "roles.administrator.hint": "Peut tout faire.",
  "roles.operator": "Opérateur",
  "roles.operator.hint": "Imprime, supprime et rembourse les documents, et donne des cartes.",
  "roles.secretary": "Secrétaire",
  "roles.secretary.hint": "Ajoute des personnes, importe des listes, donne mots de passe et cartes.",
  "roles.secretary.needed":
    "Pour ajouter des personnes ou importer une liste, demandez le rôle « Secrétaire » à un administrateur.",
  "roles.cashier": "Caissier",
  "roles.cashier.hint": "Tient la caisse, et répond aux demandes de remboursement. Ne voit aucun document.",
  "roles.department-head": "Responsable de département",
  "roles.department-head.hint": "Voit les personnes, les documents et les coûts de son département.",
  "roles.technician": "Technicien",
  "roles.technician.hint": "S'occupe des imprimantes, des terminaux et du boîtier.",
  "roles.auditor": "Auditeur",
  "roles.auditor.hint": "Voit les personnes, les documents et les comptes, sans rien modifier.",
  "roles.print-room": "Reprographie",
  "roles.print-room.hint": "Chiffre et imprime les commandes. Seul rôle à voir leurs pages et fichiers.",
  "roles.director": "Direction",
  "roles.director.hint": "Lit tous les rapports et les budgets, sans rien modifier.",
  "roles.sites": "Seulement sur ces sites",
  "roles.departments": "Seulement dans ces départements",
  "roles.everywhere": "Laissez les deux champs vides pour partout.",
  "detail.outside": "hors de vos sites et départements",
  "detail.self": "c'est vous",
  "detail.delegation-end": "une date dans les 13 prochains mois",
  "delegation.title": "Qui imprime pour qui",
  "delegation.hint": "Laissez quelqu'un imprimer des documents en attente.[[ Leur propriétaire paie.]]",
  "delegation.login": "Identifiant",
  "delegation.until": "Jusqu'au",
  "delegation.until.day": "jusqu'au {day}",
  "delegation.until.optional": "Jusqu'au (facultatif)",
  "delegation.endless": "sans date de fin",
  "delegation.give": "Autoriser",
  "delegation.end": "Arrêter",
  "delegation.none": "Personne n'imprime pour quelqu'un d'autre ici.",
  "delegation.given": "peut imprimer pour elle",
  "delegation.received": "la laisse imprimer",
  "delegation.received.endless": "Vous pouvez imprimer les documents de {name}.",
  "delegation.received.of": "Vous pouvez imprimer les documents de {name} jusqu'au {day}.",
  "delegation.jobs": "Documents de {name}",
  "delegation.owner-only": "Seule la personne qui l'a envoyé peut le modifier[[ ou ajouter du crédit]].",
  "delegation.confidential": "Moi seul peux l'imprimer",
  "cli.help.delegation": "Libération des documents d'autres personnes",
  "cli.help.delegation.add": "Laisser quelqu'un libérer les documents d'une personne jusqu'à un jour",
  "cli.help.delegation.list":
    "Qui peut libérer les documents d'une personne, et ceux de qui elle peut libérer",
  "cli.help.delegation.remove": "Y mettre fin maintenant",
  "cli.option.delegation.until": "Dernier jour, par exemple `2027-01-31`",
  "cli.delegation.removed": "{to} ne peut plus libérer les documents de {login}.",
  "cli.option.roles": "Rôles, séparés par des virgules : {roles}",
  "cli.option.sites": "Seulement pour les personnes de ces sites ; vide : partout",
  "cli.option.departments": "Seulement pour les personnes de ces départements ; vide : partout",
};
