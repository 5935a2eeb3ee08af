// French texts for Microsoft Entra ID and Google Workspace as sources of people.

import type { Translation } from "#words/shape.ts";
import type { clouds as english } from "./clouds.en.ts";

export const clouds: Translation<typeof english> = {
  "source.cloud.entra": "Microsoft 365",
  "source.cloud.google": "Google Workspace",
  "source.kind.entra": "Microsoft",
  "source.kind.google": "Google",
  "source.steps.entra": "Où cliquer chez Microsoft",
  "source.steps.entra.1": "Ouvrez entra.microsoft.com en tant qu'administrateur général.",
  "source.steps.entra.2": "Inscriptions d'applications › Nouvelle inscription. Donnez un nom, puis validez.",
  "source.steps.entra.3": "Vue d'ensemble : copiez ci-dessous l'ID de l'annuaire et l'ID d'application.",
  "source.steps.entra.4":
    "API autorisées › Ajouter une autorisation › Microsoft Graph › Autorisations d'application. Ajoutez User.Read.All et GroupMember.Read.All.",
  "source.steps.entra.5":
    "Ajoutez Member.Read.Hidden pour lire les équipes aux membres masqués. Ajoutez MailboxSettings.Read pour reconnaître les salles et les boîtes partagées.",
  "source.steps.entra.6": "Choisissez Accorder un consentement d'administrateur, puis Oui.",
  "source.steps.entra.7":
    "Certificats & secrets › Nouveau secret client. Copiez ci-dessous sa Valeur et sa date d'expiration.",
  "source.steps.google": "Où cliquer chez Google",
  "source.steps.google.1": "Ouvrez console.cloud.google.com et créez un projet.",
  "source.steps.google.2": "API et services › Bibliothèque › Admin SDK API › Activer.",
  "source.steps.google.3":
    "IAM et administration › Comptes de service › Créer un compte de service. Aucun rôle n'est nécessaire.",
  "source.steps.google.4":
    "Ouvrez-le, puis Clés › Ajouter une clé › Créer une clé › JSON. Choisissez ce fichier ci-dessous.",
  "source.steps.google.5":
    "Ouvrez admin.google.com en tant que super-administrateur. Sécurité › Contrôle des accès et des données › Commandes des API. Ouvrez la délégation au niveau du domaine.",
  "source.steps.google.6":
    "Choisissez Ajouter, collez l'ID client et les champs d'application ci-dessous, puis Autoriser.",
  "source.steps.sign-in": "Permettre la connexion avec ces comptes",
  "source.steps.sign-in.entra.1":
    "Ajoutez un service OpenID Connect. Saisissez l'émetteur ci-dessous, l'ID d'application et son secret.",
  "source.steps.sign-in.entra.2":
    "Dans l'application chez Microsoft : Authentification › Ajouter une plateforme › Web. Collez l'URI de redirection du service.",
  "source.steps.sign-in.google.1":
    "Ouvrez console.cloud.google.com. API et services › Identifiants › Créer des identifiants › ID client OAuth › Application Web.",
  "source.steps.sign-in.google.2":
    "Ajoutez un service OpenID Connect. Saisissez l'émetteur ci-dessous, cet ID client et son secret.",
  "source.steps.sign-in.google.3":
    "Chez Google, collez l'URI de redirection du service sous URI de redirection autorisés.",
  "source.steps.sign-in.google.4":
    "Google bloque les applications non configurées pour les moins de 18 ans. Ouvrez admin.google.com. Sécurité › Contrôle des accès et des données › Commandes des API.",
  "source.steps.sign-in.google.5":
    "Sous Gérer l'accès des applications tierces, ajoutez cet ID client. Choisissez les unités des mineurs, puis Limité. Essayez un compte de mineur.",
  "source.steps.sign-in.open": "Ouvrir les services de connexion",
  "source.field.aliases": "Autres adresses",
  "source.cloud.tenant": "ID de l'annuaire (locataire)",
  "source.cloud.client": "ID d'application (client)",
  "source.cloud.secret": "Valeur du secret",
  "source.cloud.secret-ends": "Expiration du secret",
  "source.cloud.secret-ends.hint": "À saisir avec chaque nouveau secret, pour un rappel 30 jours avant.",
  "source.cloud.certificate": "Choisir une clé et son certificat (PEM) au lieu d'un secret",
  "source.cloud.key": "Choisir le fichier de clé",
  "source.cloud.key.kept": "Une clé est enregistrée.",
  "source.cloud.google-client": "ID client",
  "source.cloud.scopes": "Champs d'application OAuth",
  "source.cloud.administrator": "Adresse d'un administrateur Google",
  "source.cloud.administrator.hint": "Le boîtier lit les personnes et les groupes en son nom.",
  "source.cloud.only": "Prendre seulement ces groupes ou unités",
  "source.cloud.only.hint": "Un par ligne, comme Personnel ou /Lyon/Accueil. Vide : tout le monde.",
  "source.cloud.except": "Exclure ces groupes ou unités",
  "source.cloud.except.hint": "Les invités et les comptes bloqués sont toujours exclus.",
  "source.problem.cloud-busy": "Le service est surchargé. Réessayez dans quelques minutes.",
  "source.problem.cloud-garbled":
    "La réponse est tronquée ou illisible. Vérifiez qu'aucun filtre web ne bloque le service.",
  "source.problem.tenant-unknown":
    "Microsoft ne connaît pas cet ID d'annuaire. Copiez-le depuis la Vue d'ensemble de l'application.",
  "source.problem.application-unknown":
    "Cette application ou ce compte de service n'existe pas. Vérifiez l'ID d'application ou le fichier de clé.",
  "source.problem.application-disabled":
    "Cette application ou ce compte de service est désactivé. Réactivez-le chez Microsoft ou Google.",
  "source.problem.secret-wrong": "Microsoft refuse ce secret. Copiez sa Valeur, et non son ID.",
  "source.problem.secret-expired":
    "Le secret a expiré. Sur entra.microsoft.com, ouvrez Inscriptions d'applications › Certificats & secrets › Nouveau secret client. Saisissez sa Valeur ici, enregistrez, puis choisissez « Lire maintenant ».",
  "source.problem.secret-missing": "Saisissez le secret, ou choisissez le fichier de clé.",
  "source.problem.certificate-refused":
    "Ce certificat est inutilisable ou expiré. Fournissez une clé RSA avec son certificat. Chargez le certificat sous Certificats & secrets.",
  "source.problem.key-unreadable": "Ce n'est pas la clé d'un compte de service. Créez une clé de type JSON.",
  "source.problem.key-refused":
    "Cette clé est supprimée ou expirée. Sur console.cloud.google.com, ouvrez Comptes de service › Clés › Ajouter une clé. Choisissez ici le nouveau fichier.",
  "source.problem.delegation-missing":
    "Google n'autorise pas ce compte de service. Dans la délégation du domaine, ajoutez l'ID client {detail} avec les deux champs d'application. Comptez quelques minutes.",
  "source.problem.subject-unknown": "Google ne connaît pas cet administrateur. Vérifiez l'adresse.",
  "source.problem.clock-wrong": "Le boîtier n'est pas à l'heure. Réglez l'heure, puis réessayez.",
  "source.problem.cloud-refused": "Le service a refusé : {detail}",
  "source.problem.consent-missing":
    "L'application n'a pas accès aux personnes et aux groupes. Ajoutez les autorisations d'application User.Read.All et GroupMember.Read.All. Accordez ensuite le consentement d'administrateur.",
  "source.problem.api-disabled":
    "L'API Admin SDK est désactivée. Activez-la sous API et services › Bibliothèque.",
  "source.problem.not-administrator":
    "Ce compte Google n'a pas accès aux personnes et aux groupes. Saisissez l'adresse d'un administrateur.",
  "source.problem.attribute-unknown": "Un attribut n'existe pas. Vérifiez les champs sous Avancé. {detail}",
  "source.problem.group-unknown":
    "Le groupe « {detail} » n'existe pas. Corrigez la liste des groupes et unités.",
  "source.problem.group-hidden":
    "Les membres de « {detail} » sont masqués. Accordez l'autorisation Member.Read.Hidden.",
  "source.problem.unit-unknown":
    "L'unité « {detail} » est vide ou n'existe pas. Corrigez la liste des groupes et unités.",
  "source.problem.foreign-link":
    "La réponse renvoyait vers un autre serveur, qui n'a pas été contacté. Vérifiez votre filtre web. {detail}",
  "source.problem.cloud-incomplete":
    "Une partie des personnes ou des groupes manque. Réessayez dans quelques minutes.",
  "source.problem.cloud-nobody": "Personne n'a été trouvé. Vérifiez les groupes et unités choisis.",
  "source.problem.cloud-too-large": "Il y a trop de comptes ou de groupes. Reprenez moins de groupes.",
  "import.why.group-refused":
    "Google refuse de lister les membres de ce groupe, qui restent donc inchangés. Vérifiez les droits de l'administrateur sur ce groupe.",
  "import.why.maybe-left-out": "Compte non ajouté, car un groupe que vous excluez n'a pas pu être lu.",
  "import.why.leaver-unconfirmed":
    "Le service refuse de confirmer le départ de cette personne. Son compte reste ouvert. Fermez-le si elle est partie.",
  "import.why.mailbox-refused":
    "Microsoft refuse l'accès à cette boîte, qui compte donc comme une personne. Si c'est une salle ou une boîte partagée, bloquez-y sa connexion.",
  "import.why.mailbox-failed":
    "Compte pas encore ajouté, car Microsoft n'a pas pu dire si cette boîte est personnelle. La prochaine lecture le redemandera.",
  "import.why.group-hidden":
    "Microsoft masque les membres de ce type de groupe. Accordez l'autorisation Member.Read.Hidden.",
  "doctor.source-secret-ends": "Le secret de {name} expire le {day}.",
  "doctor.source-secret-ends.remedy":
    "Sur entra.microsoft.com, ouvrez Inscriptions d'applications › Certificats & secrets › Nouveau secret client. Saisissez sa Valeur et son expiration dans les réglages de l'annuaire.",
  "cli.help.source.entra": "Reprendre les personnes de Microsoft Entra ID, ou modifier les réglages",
  "cli.help.source.google": "Reprendre les personnes de Google Workspace, ou modifier les réglages",
  "cli.option.source-tenant": "ID de l'annuaire (locataire), ou un de ses domaines",
  "cli.option.source-client": "ID d'application (client)",
  "cli.option.source-secret": "fichier avec la valeur du secret, ou une clé et son certificat (PEM)",
  "cli.option.source-secret-ends": "jour d'expiration du secret, comme 2028-08-31",
  "cli.option.source-key": "fichier de clé du compte de service (JSON)",
  "cli.option.source-administrator": "adresse de l'administrateur au nom duquel le boîtier lit",
  "cli.option.source-only":
    "prendre seulement ce groupe ou cette unité, comme Personnel ou /Lyon ; répétable",
  "cli.option.source-except": "exclure ce groupe ou cette unité ; répétable",
  "cli.option.source-groups": "groupes à reprendre, séparés par des virgules ; * remplace tout texte",
  "cli.option.source-field": "attributs d'un champ, comme cards=employeeId ; répétable",
  "cli.usage.source-missing": "Une nouvelle source demande --{option}.",
};
