// French texts for sources that push people by SCIM.

import type { Translation } from "#words/shape.ts";
import type { scim as english } from "./words.en.ts";

export const scim: Translation<typeof english> = {
  "source.scim.address": "Adresse SCIM",
  "source.scim.no-name":
    "Un service sur Internet exige un nom et un certificat publics. Réglez-les dans Réseau.",
  "source.scim.token.none": "Aucun jeton : aucun envoi n'est possible.",
  "source.scim.token.works": "Créé par {maker} le {day}. Il prend fin avec ses droits d'administrateur.",
  "source.scim.token.once": "Copiez le jeton maintenant : il ne s'affichera plus.",
  "source.scim.token.make": "Créer un jeton",
  "source.scim.token.replace": "Remplacer le jeton",
  "source.scim.token.end": "Révoquer le jeton",
  "source.scim.sample": "Voir les personnes reçues",
  "source.scim.sample.none": "Aucune personne reçue pour l'instant.",
  "source.scim.unused": "Reçus, mais utilisés pour aucun champ : {names}.",
  "source.scim.steps.entra": "Où cliquer dans Microsoft Entra ID",
  "source.scim.steps.entra.1":
    "Sur entra.microsoft.com : Applications d'entreprise › Nouvelle application › Créer votre propre application.",
  "source.scim.steps.entra.2": "Saisissez un nom, choisissez l'option hors galerie, puis Créer.",
  "source.scim.steps.entra.3":
    "Utilisateurs et groupes › Ajouter. Affectez les groupes des personnes qui impriment.",
  "source.scim.steps.entra.4":
    "Approvisionnement › Nouvelle configuration. Collez l'adresse dans URL du locataire, le jeton dans Jeton secret.",
  "source.scim.steps.entra.5":
    "Testez la connexion, enregistrez, puis démarrez l'approvisionnement. Les changements arrivent toutes les 40 minutes environ.",
  "source.scim.steps.okta": "Où cliquer dans Okta",
  "source.scim.steps.okta.1":
    "Applications › Create App Integration, ou ouvrez l'intégration qui sert déjà à la connexion.",
  "source.scim.steps.okta.2": "General › App Settings › Edit. Sous Provisioning, choisissez SCIM, puis Save.",
  "source.scim.steps.okta.3":
    "Provisioning › Edit. Collez l'adresse dans base URL. Saisissez userName comme identifiant unique. Cochez les actions Push.",
  "source.scim.steps.okta.4":
    "Choisissez HTTP Header, collez le jeton, puis Save. Dans To App, activez création, mise à jour et désactivation.",
  "source.scim.steps.okta.5":
    "Dans Assignments, affectez les personnes. Dans Push Groups, choisissez leurs groupes.",

  "scim.error.not-json": "Le corps n'est pas un objet JSON.",
  "scim.error.no-operations": "Le corps doit contenir une liste Operations.",
  "scim.error.unknown-operation": "Opération « {what} » inconnue. Utilisez add, replace ou remove.",
  "scim.error.unknown-attribute":
    "Attribut « {what} » inconnu. Retirez-le du mappage, ou envoyez-le dans une extension de schéma.",
  "scim.error.bad-path": "Chemin non compris : {what}",
  "scim.error.bad-filter": "Filtre non compris : {what}",
  "scim.error.bad-value": "La valeur de « {what} » n'est pas du bon type.",
  "scim.error.value-missing": "« {what} » est obligatoire.",
  "scim.error.no-login":
    "« {what} » ne donne aucun identifiant utilisable. Changez l'attribut qui fournit l'identifiant.",
  "scim.error.unknown-member":
    "Aucune personne ni aucun groupe n'a l'id « {what} ». Envoyez d'abord ce membre.",
  "scim.error.no-sorting": "Le tri n'est pas proposé. Retirez sortBy.",
  "scim.error.no-target": "L'opération n'a pas de chemin, ou son chemin ne désigne rien.",
  "scim.error.read-only": "« {what} » ne se modifie pas ainsi.",
  "scim.error.wrong-token": "Jeton absent ou incorrect. Créez-en un dans Personnes › Arrivées et départs.",
  "scim.error.token-ended":
    "L'auteur du jeton n'est plus administrateur. Créez un nouveau jeton dans Personnes › Arrivées et départs.",
  "scim.error.not-found": "Introuvable : {what}",
  "scim.error.wrong-method": "{what} n'est pas permis à cette adresse.",
  "scim.error.name-taken": "Le nom « {what} » est déjà pris.",
  "scim.error.too-large": "Trop grand, ou trop de valeurs : {what}",
  "scim.error.too-many-tries": "Trop de jetons incorrects. Réessayez plus tard.",
  "scim.error.not-offered": "{what} n'est pas proposé.",
  "scim.error.observer": "Ce boîtier est un observateur. Utilisez l'adresse d'un boîtier votant.",
  "scim.error.not-now": "Enregistrement impossible pour l'instant ({what}). Réessayez plus tard.",

  "cli.help.source.scim": "Laisser un service envoyer les personnes par SCIM, ou modifier les réglages",
  "cli.option.scim-new-token": "remplacer le jeton",
  "cli.option.scim-end-token": "révoquer le jeton",
  "cli.usage.not-scim": "« {name} » est une source d'un autre type. Choisissez un autre nom.",
  "cli.scim.address": "Adresse : {address}",
  "cli.scim.token": "Jeton : {token}",
  "audit.act.scim token made": "{by} a créé un jeton SCIM pour {subject}.",
  "audit.act.scim token ended": "{by} a révoqué le jeton SCIM de {subject}.",
};
