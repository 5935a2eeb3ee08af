// French texts for signing in: external services, directories and the second factor.

import type { Translation } from "#words/shape.ts";
import type { signIn as english } from "./words.en.ts";

export const signIn: Translation<typeof english> = {
  "thing.provider": "service de connexion",

  "thing.lock": "blocage",
  "menu.locks": "Blocages",
  "locks.hint": "Après trop d'erreurs. Chaque blocage se lève tout seul.",
  "locks.none": "Rien n'est bloqué.",
  "locks.kind": "Type",
  "locks.what": "Trop d'essais",
  "locks.until": "Jusqu'à",
  "locks.locked-until": "Blocage jusqu'à {until}",
  "locks.lift": "Débloquer",
  "locks.lift.named": "Débloquer {name}",
  "locks.kind.login": "Identifiant et mot de passe",
  "locks.kind.known-browsers": "Mot de passe, sur ses navigateurs habituels",
  "locks.kind.pin": "PIN après la carte",
  "locks.kind.second-factor": "Code de connexion en deux étapes",
  "locks.kind.known-browsers-second-factor": "Code en deux étapes, sur ses navigateurs habituels",
  "locks.kind.job-secrets": "PIN ou mot de passe d'un document",
  "locks.kind.vouchers": "Codes de bons",
  "locks.kind.card-numbers": "Numéros de carte saisis",
  "locks.kind.reader": "Cartes et codes inconnus à ce terminal",
  "locks.kind.readers": "Cartes et codes inconnus à ce boîtier",
  "locks.kind.web-codes": "Codes saisis sur les pages de ce boîtier",
  "locks.kind.recovery-code": "Code de récupération, depuis cette adresse",
  "locks.kind.setup-code": "Code d'installation, depuis cette adresse",
  "locks.kind.scanner": "Mot de passe de ce scanner",
  "locks.kind.visits-of-address": "Impression sans compte, depuis cette adresse",
  "locks.kind.visitors-mails": "Envoi par e-mail sans compte, à ce boîtier",
  "locks.kind.visits": "Impression sans compte, à ce boîtier",
  "locks.kind.registrations-of-address": "Nouveaux comptes, depuis cette adresse",
  "locks.kind.registrations": "Nouveaux comptes, à ce boîtier",
  "sessions.end": "Déconnecter partout",
  "sessions.ended": "Toutes les sessions de {login} sont fermées.",
  "cli.help.sign-out": "Déconnecter une personne de tous ses navigateurs",
  "cli.help.lock": "Les blocages après trop d'erreurs",
  "cli.help.lock.list": "Liste ce qui est bloqué en ce moment",
  "cli.help.lock.lift": "Débloque une personne, un terminal, un boîtier ou une adresse",
  "cli.option.lock-kind": "Type de blocage, comme dans la liste ; utile si un nom en a plusieurs",
  "cli.lock-lifted": "Blocage levé : {name}.",

  "refused.code-wrong": "Ce code n'est pas le bon. Prenez le dernier affiché par votre application.",
  "refused.patron-blocked":
    "Votre carte de bibliothèque est bloquée. Voyez l'accueil, puis reconnectez-vous.",
  "refused.patron-needs-pin": "Tapez le PIN de votre carte. Sans carte, vérifiez votre code.",
  "refused.patron-password": "Vous vous connectez avec le PIN de votre carte. Changez-le à la bibliothèque.",
  "sign-in.card-number": "Numéro de carte ou identifiant",
  "sign-in.card-pin": "PIN ou mot de passe",
  "patrons.hint": "Demandez un compte SIP2 à qui gère votre catalogue, comme pour un automate de prêt.",
  "refused.directory-away":
    "Votre annuaire ne répond pas. Réessayez plus tard, ou utilisez votre carte si l'imprimante a un lecteur.",
  "refused.directory-locked":
    "Votre compte réseau est verrouillé. Réessayez plus tard, ou voyez votre administrateur.",
  "refused.directory-must-change":
    "Votre mot de passe doit d'abord être changé, là où vous vous connectez d'habitude.",
  "refused.directory-restricted":
    "Votre compte réseau n'est pas autorisé ici ou à cette heure. Voyez votre administrateur.",
  "refused.proof-needed": "Reconnectez-vous pour continuer.",
  "refused.proof-needed.most": "Reconnectez-vous pour modifier plus de {most}.",
  "refused.provider-off": "Ce service de connexion est désactivé. Connectez-vous autrement.",
  "refused.provider-refused": "Le service de connexion n'a pas confirmé votre identité. Réessayez.",
  "refused.provider-refused.named": "{name} n'a pas confirmé votre identité. Réessayez.",
  "refused.provider-unapproved":
    "Google n'autorise pas Quoin pour votre compte. Demandez à votre administrateur Google de l'autoriser.",
  "refused.provider-silent":
    "Le service de connexion ne répond pas. Réessayez plus tard, ou utilisez votre carte si l'imprimante a un lecteur.",
  "refused.provider-silent.named":
    "{name} ne répond pas. Réessayez plus tard, ou utilisez votre carte si l'imprimante a un lecteur.",
  "refused.provider-unknown-person": "Vous n'avez pas encore de compte ici. Adressez-vous à l'accueil.",
  "refused.provider-unknown-person.named": "« {login} » n'a pas de compte ici. Adressez-vous à l'accueil.",
  "refused.public-name-needed": "Donnez d'abord un nom aux boîtiers, dans les réglages.",
  "refused.second-factor-needed": "Tapez le code de votre application, ou utilisez une clé d'accès.",
  "refused.passkey-refused": "Cette clé d'accès n'a pas été acceptée. Réessayez.",
  "refused.passkey-unknown": "Cette clé d'accès n'est pas sur votre compte. Rechargez la page.",
  "refused.passkeys-unavailable":
    "Les clés d'accès demandent une adresse https avec le nom de domaine du boîtier.",
  "refused.too-many-passkeys": "Vous ne pouvez pas avoir plus de clés d'accès. Retirez-en une d'abord.",
  "refused.sign-in-over": "Cette connexion a expiré. Recommencez.",

  "detail.https": "l'adresse commence par https://",
  "detail.certificate": "ce n'est pas un certificat",

  "field.client": "Identifiant client",
  "field.metadata": "Métadonnées",

  "sign-in.with": "Continuer avec {name}",
  "sign-in.or": "ou",
  "sign-in.passkey": "Utiliser une clé d'accès",
  "sign-in.passkey.failed": "Aucune clé d'accès n'a répondu. Réessayez, ou faites autrement.",
  "sign-in.passkey.elsewhere": "Vos clés d'accès ne fonctionnent que sur {hosts}, en https.",
  "sign-in.recovery": "Code de secours",
  "sign-in.recovery.hint": "Plus de code ? Un administrateur peut désactiver votre connexion en deux étapes.",
  "sign-in.code": "Code de votre application",
  "sign-in.code.hint": "Téléphone perdu ? Tapez un code de secours.",
  "sign-in.again": "Recommencer",

  "admin.page.sign-in": "Services de connexion",
  "services.hint": "Chacun se connecte avec le compte qu'il a déjà.",
  "services.none": "Aucun service de connexion.",
  "services.none.hint": "Ajoutez CAS, OpenID Connect ou SAML.",
  "services.add": "Ajouter un service",
  "services.on": "Activé",
  "services.off": "Désactivé",
  "services.failing": "En panne",
  "services.kind": "Protocole",
  "services.kind.cas": "CAS",
  "services.kind.oidc": "OpenID Connect",
  "services.kind.saml": "SAML 2",
  "services.name.hint": "Affiché sur le bouton.",
  "services.state": "État",
  "services.address": "Adresse",
  "services.address.cas": "Adresse du serveur CAS",
  "services.address.oidc": "Émetteur (issuer)",
  "services.address.saml": "Page de connexion",
  "services.client": "Identifiant client",
  "services.secret": "Secret client",
  "services.metadata": "Métadonnées du fournisseur d'identité (XML)",
  "services.metadata.hint": "Collez-les pour remplir le reste.",
  "services.certificate": "Certificat de signature",
  "services.sign-out": "Page de déconnexion",
  "services.register": "À déclarer auprès du service",
  "services.register.cas": "Adresse du service",
  "services.register.oidc": "URI de redirection",
  "services.register.saml": "Adresse de réponse (ACS)",
  "services.register.sign-out": "URL de déconnexion",
  "services.register.entity": "Identifiant d'entité et métadonnées",
  "services.register.name": "Il faut d'abord un nom pour les boîtiers.",
  "services.finds": "Reconnaître les personnes par",
  "services.finds.login": "Identifiant",
  "services.finds.email": "Adresse e-mail",
  "services.attribute": "Attribut",
  "services.attribute.hint": "Laissez vide pour l'attribut habituel.",
  "services.domain": "Votre domaine",
  "services.domain.hint": "amelie@site.example devient amelie.",
  "refused.provider-other-account":
    "Votre compte est lié à un autre compte de ce service. Adressez-vous à l'accueil.",
  "refused.provider-untrusted":
    "Votre rôle ne permet pas de passer par ce service. Adressez-vous à un administrateur.",
  "services.operators": "Aussi pour les personnes ayant un rôle",
  "services.operators.hint": "Le gestionnaire de ce service pourra se connecter comme administrateur.",
  "services.unlink": "Délier les services de connexion",
  "services.unlinked": "Compte de {login} délié. La prochaine connexion le liera de nouveau.",
  "cli.help.sign-in.unlink":
    "Permettre à une personne d'utiliser un autre compte de ses services de connexion",
  "cli.option.operators": "Accepter les personnes ayant un rôle, ou avec --no-operators les refuser",
  "doctor.service-operators": "Le service de connexion « {name} » peut connecter des administrateurs.",
  "doctor.service-operators.remedy":
    "Confirmez avec quoin sign-in set {subject} --operators, ou refusez avec --no-operators.",
  "admin.fix.sign-in": "Voir les services",
  "services.adds": "Créer les comptes manquants",
  "services.offered": "Afficher sur la page de connexion",
  "services.try": "Essayer",
  "services.try.hint": "Enregistrez, puis connectez-vous vous-même pour voir la réponse.",
  "services.try.elsewhere": "L'essai se fait sur {origin}. Connectez-vous là-bas, puis réessayez.",
  "services.removed": "« {name} » est supprimé.",
  "services.trial": "Réponse de {name}",
  "services.trial.user": "Ce compte connecte {name} ({login}).",
  "services.trial.nobody": "Personne ne s'appelle « {named} » ici.",
  "services.trial.failed": "L'essai a échoué. Les détails sont dans le journal.",
  "services.trial.attribute": "Attribut",
  "services.trial.value": "Valeur",

  "refused.provider-outsider": "Ce compte vient d'un autre établissement. Utilisez votre compte d'ici.",
  "refused.provider-still-signed-in":
    "La session précédente est encore ouverte dans le service. Fermez-la là-bas, puis réessayez.",
  "services.sign-out.refused":
    "Votre session est peut-être restée ouverte dans le service. Fermez le navigateur.",
  "services.sign-out.unproven":
    "Votre session Quoin est peut-être restée ouverte. Déconnectez-vous dans Quoin.",

  "field.metadataAddress": "Adresse des métadonnées",
  "field.metadataCertificate": "Certificat de la fédération",
  "field.issuer": "Identifiant d'entité",
  "field.otherDomains": "Autres domaines",
  "detail.one-tenant":
    "mettez l'identifiant de votre locataire à la place de « common » ou « organizations »",
  "detail.metadata-twice": "donnez le fichier ou son adresse, pas les deux",
  "detail.metadata-unreachable": "le téléchargement a échoué ({told})",
  "detail.metadata-unreadable": "ce ne sont pas les métadonnées d'un fournisseur d'identité SAML ({told})",
  "detail.metadata-too-large": "le fichier dépasse 256 Mo",
  "detail.metadata-unsigned": "le fichier n'est pas signé, le certificat ne peut donc pas servir",
  "detail.metadata-signature": "la signature ne correspond pas au certificat de la fédération ({told})",
  "detail.metadata-algorithm": "ce type de signature n'est pas accepté ({told})",
  "detail.metadata-expired": "le fichier a expiré, ou l'heure du boîtier est fausse",
  "detail.metadata-needs-certificate":
    "pour la liste d'une fédération, il faut aussi le certificat qui la signe",
  "detail.metadata-needs-choice":
    "il y a plusieurs fournisseurs, indiquez l'identifiant d'entité du vôtre, comme {told}",
  "detail.metadata-not-listed": "aucun fournisseur n'y a cet identifiant d'entité",
  "detail.metadata-similar": "aucun fournisseur n'y a cet identifiant d'entité, mais il y a {told}",
  "detail.metadata-no-redirect":
    "le fournisseur doit proposer la connexion par redirection, à une adresse https",
  "detail.metadata-no-key": "le fournisseur n'y a pas de certificat de signature",

  "services.metadata.source": "Origine des réglages du fournisseur",
  "services.metadata.source.address": "Adresse",
  "services.metadata.source.list": "Fédération",
  "services.metadata.source.file": "Fichier",
  "services.metadata.address.hint": "Relue régulièrement : les nouvelles clés sont prises en compte.",
  "services.metadata.list": "Adresse de la liste de la fédération",
  "services.metadata.certificate.hint": "Copiez-le sur le site de la fédération.",
  "services.issuer": "Identifiant d'entité de votre fournisseur",
  "services.issuer.hint": "Ou enregistrez une partie de son nom pour voir des suggestions.",
  "services.metadata.read": "Dernière lecture des métadonnées : {at}",
  "services.metadata.failed": "La dernière lecture a échoué : {problem}.",
  "services.metadata.refresh": "Relire",
  "services.signs": "Signer les requêtes",
  "services.signs.hint": "Le fournisseur doit d'abord avoir les métadonnées actuelles de Quoin.",
  "services.register.after-sign-out": "URI de redirection après déconnexion",
  "services.register.start": "Lien pour votre portail",
  "services.fenced": "Refuser les autres domaines et les invités",
  "services.other-domains": "Accepter aussi ces domaines",
  "services.other-domains.hint": "Séparez-les par des virgules.",
  "services.groups": "Attribut des groupes",
  "services.department": "Attribut du département",
  "services.brought.hint": "Mis à jour à chaque connexion. Un annuaire ou une liste l'emporte.",
  "services.trial.groups": "Groupes : {names}",
  "services.trial.department": "Département : {name}",
  "services.trial.advice": "À modifier",
  "services.trial.sign-out": "Essayer la déconnexion",
  "services.trial.sign-out.done": "Le service vous a déconnecté, et il signe ses messages.",
  "services.trial.sign-out.unsigned":
    "Se déconnecter du service ne déconnectera pas de Quoin. Faites-lui signer ses messages de déconnexion. Dans SimpleSAMLphp, mettez « sign.logout » à true.",
  "services.trial.sign-out.refused":
    "Le service a refusé la déconnexion. Redonnez-lui les métadonnées de Quoin, et signez les requêtes.",

  "advice.discovery":
    "Aucun fournisseur n'a cet émetteur. Copiez exactement « issuer » depuis sa page /.well-known/openid-configuration.",
  "advice.client-secret": "Le service refuse l'identifiant ou le secret client. Recopiez les deux.",
  "advice.token-signature":
    "La signature du jeton est invérifiable. Faites signer le service en RS256. Pour HS512, saisissez le secret client. ({value})",
  "advice.signature": "Le service signe avec une clé inconnue ici. Indiquez ses métadonnées actuelles.",
  "advice.unsigned": "La réponse n'est pas signée. Faites signer ses réponses ou ses assertions au service.",
  "advice.other-key":
    "La réponse est indéchiffrable. Redonnez au service les métadonnées de Quoin. Il doit chiffrer avec rsa-oaep et AES. ({value})",
  "advice.weak-encryption":
    "Le service chiffre en RSA 1.5 ou en Triple DES. Faites-lui utiliser rsa-oaep et AES.",
  "advice.audience":
    "La réponse vise une autre application. Dans le service, saisissez exactement l'identifiant d'entité de Quoin. ({value})",
  "advice.recipient":
    "La réponse est destinée à une autre adresse. Redonnez au service les métadonnées de Quoin. ({value})",
  "advice.issuer": "La réponse vient d'un autre fournisseur que celui choisi. ({value})",
  "advice.clock": "L'heure du boîtier diffère de celle du service. Réglez les deux.",
  "advice.metadata-expired":
    "Les métadonnées du fournisseur ont expiré et ne se relisent pas. Vérifiez leur adresse.",
  "advice.app-unapproved":
    "Google bloque Quoin pour ce compte, comme par défaut avant 18 ans. Sur admin.google.com, autorisez son ID client sous Commandes des API.",
  "advice.under-18":
    "Google bloque les moins de 18 ans sans votre accord. Sur admin.google.com, autorisez cet ID client sous Commandes des API. Essayez aussi un compte de mineur.",
  "advice.service-error": "Le service a refusé. Vérifiez-y que votre compte a accès à Quoin. ({value})",
  "advice.other": "La réponse n'a pas été acceptée. Montrez ceci à l'administrateur du service : {value}",
  "advice.no-name":
    "Le service n'envoie pas « {value} ». Faites-lui transmettre cet attribut, ou choisissez-en un autre.",
  "advice.choose-attribute":
    "L'attribut « {value} » correspond à quelqu'un ici. Choisissez-le sous Avancé, si personne ne peut modifier le sien.",
  "advice.choose-domain": "Saisissez le domaine {value} sous Avancé pour reconnaître cette personne.",
  "advice.email-unverified":
    "L'adresse e-mail n'est pas déclarée vérifiée. Faites envoyer « email_verified » au service, ou choisissez un autre attribut.",
  "advice.outsider":
    "Ce compte est extérieur à votre domaine ({value}). S'il est des vôtres, ajoutez son domaine sous Avancé.",
  "advice.no-fence":
    "Ce fournisseur connecte aussi des personnes extérieures. Saisissez votre domaine sous Avancé, et refusez les autres.",
  "advice.encrypted-attributes":
    "Les attributs chiffrés un par un ne sont pas lus. Faites chiffrer toute l'assertion par le service.",
  "advice.no-groups": "Aucun groupe reçu dans « {value} ». Faites transmettre cet attribut par le service.",
  "advice.no-department":
    "Aucun département reçu dans « {value} ». Faites transmettre cet attribut par le service.",
  "advice.group-ids":
    "Les groupes arrivent sous forme d'identifiants. Faites envoyer leurs noms par le service.",
  "advice.too-many-groups":
    "Ce compte a trop de groupes pour que Microsoft les envoie. Choisissez-y les seuls groupes affectés à l'application.",
  "advice.unusable-names":
    "Ces noms sont trop longs, ou contiennent « , » ou « = ». Ils sont écartés : {value}",
  "advice.withheld":
    "Ceux-ci donnent le droit Admin et sont donc écartés : {value}. Pour les accepter, ouvrez le service aux personnes ayant un rôle.",
  "advice.no-sign-out": "Se déconnecter ici ne déconnecte pas du service. Activez-y la déconnexion unique.",
  "advice.no-new-password":
    "Le service n'a pas redemandé votre mot de passe. Faites-lui respecter « ForceAuthn » ou « prompt=login ».",
  "advice.no-authentication-time":
    "Le service ne dit pas quand le mot de passe a été tapé. Faites-lui envoyer « auth_time », pour les postes partagés.",
  "advice.fixed-keys":
    "La connexion cessera quand le service changera de clés. Indiquez l'adresse de ses métadonnées pour l'éviter.",

  "doctor.service-failing": "La connexion avec « {name} » échoue.",
  "doctor.service-failing.remedy": "{problem}",
  "doctor.service-needed": {
    one: "{n} personne n'a aucun moyen de se connecter.",
    other: "{n} personnes n'ont aucun moyen de se connecter.",
  },
  "doctor.service-needed.remedy":
    "Ajoutez un service de connexion, et affichez-le sur la page de connexion. Microsoft, Google et SCIM ne donnent aucun mot de passe.",
  "doctor.service-fence":
    "Le service de connexion « {name} » accepte des comptes existants extérieurs à {domain}.",
  "doctor.service-fence.remedy":
    "Refusez-les avec quoin sign-in set {subject} --fence, ou acceptez tout le monde avec --no-fence.",
  "doctor.service-metadata": "Les métadonnées de « {name} » sont illisibles : {problem}.",
  "doctor.service-metadata.remedy":
    "Les clés connues servent encore. Vérifiez l'adresse, puis lancez quoin sign-in refresh {subject}.",
  "doctor.service-metadata-expired": "Personne ne peut se connecter avec « {name} » : {problem}.",
  "doctor.service-metadata-expired.remedy":
    "Ses clés ne comptent plus. Vérifiez l'adresse et l'identifiant d'entité, puis lancez quoin sign-in refresh {subject}.",
  "cli.help.sign-in.refresh": "Relire maintenant les métadonnées d'un service SAML",
  "cli.option.metadata-certificate": "Fichier du certificat qui signe la liste de la fédération",
  "cli.option.issuer": "Identifiant d'entité de votre fournisseur dans cette liste",
  "cli.option.sign-out": "Adresse de déconnexion, si les métadonnées SAML n'en ont pas",
  "cli.option.sign-requests": "Signer les requêtes SAML, ou non avec --no-sign-requests",
  "cli.option.fence": "Refuser les autres domaines et les invités, ou les accepter avec --no-fence",
  "cli.option.other-domains": "Autres domaines acceptés, séparés par des virgules",
  "cli.option.groups-attribute": "Attribut qui apporte les groupes",
  "cli.option.department-attribute": "Attribut qui apporte le département",
  "cli.sign-in.metadata": "Ou donnez-lui les métadonnées de Quoin : {address}",
  "cli.sign-in-refreshed": "Les métadonnées de {name} sont à jour.",

  "recovery.title": "Code de récupération de l'administrateur",
  "recovery.hint":
    "Il vous rend l'accès une fois, si vous perdez votre mot de passe ou votre second facteur.",
  "recovery.keep": "Il n'est affiché que maintenant. Notez-le, et gardez-le sous clé, loin du boîtier.",
  "recovery.noted": "J'ai noté le code",
  "recovery.made": "Le code du {at} ouvre le compte {login}. Un nouveau code le remplace.",
  "admin.fix.recovery-code": "Créer un code de récupération",
  "recovery.lost": "Mot de passe d'administrateur perdu ?",
  "recovery.code": "Code de récupération",
  "recovery.password": "Nouveau mot de passe",
  "recovery.effects":
    "Cela désactive votre connexion en deux étapes et déconnecte vos autres navigateurs. Les administrateurs reçoivent un e-mail.",
  "recovery.enter": "Retrouver l'accès",
  "recovery.back": "Revenir à la connexion",
  "recovery.mail.stick": "Une clé USB demande à récupérer le compte {login}",
  "recovery.mail.stick.text":
    "Le boîtier {where} a lu une clé USB ({at}). Pendant une heure, son code permet de changer le mot de passe de {login}.",
  "recovery.mail.console": "La console a été ouverte à {address}",
  "recovery.mail.console.text":
    "Le réseau « USB » des clés de récupération a été défini sur {where} ({at}). L'ordinateur {address} peut maintenant se connecter à la console.",
  "recovery.mail.console.unexpected":
    "Si ce n'était pas prévu, protégez le boîtier, supprimez ce réseau et lisez le journal d'audit.",
  "recovery.mail.used": "Le compte {login} a été récupéré avec un code",
  "recovery.mail.used.text":
    "Depuis {where}, un code de récupération a servi à changer le mot de passe de {login} ({at}). Sa connexion en deux étapes est désactivée.",
  "recovery.mail.unexpected":
    "Si ce n'était pas prévu, protégez le boîtier, changez ce mot de passe et lisez le journal d'audit.",
  "doctor.recovery-code": "Aucun administrateur n'a de code de récupération.",
  "doctor.recovery-code.remedy": "Créez-en un et gardez-le sous clé, en cas de mot de passe perdu.",
  "cli.help.recovery-code": "Le code qui rend l'accès à un administrateur",
  "cli.help.recovery-code.show": "Afficher quel compte le code ouvre",
  "cli.help.recovery-code.make": "Créer un nouveau code pour un administrateur",
  "factor.title": "Connexion en deux étapes",
  "factor.off": "Désactivée. Activez-la pour protéger votre compte.",
  "factor.on": {
    one: "Activée. Il reste {n} code de secours.",
    other: "Activée. Il reste {n} codes de secours.",
  },
  "factor.begin": "Activer",
  "factor.app": "Ajouter une application",
  "factor.passkeys": "Clés d'accès",
  "factor.passkey.hint": "Votre empreinte, votre visage ou une clé de sécurité à la place d'un code.",
  "factor.passkey.name": "Nom de la clé d'accès",
  "factor.passkey.example": "Portable du bureau",
  "factor.passkey.add": "Ajouter une clé d'accès",
  "factor.passkey.added": "Ajout : {date}",
  "factor.passkey.used": "Dernier usage : {date}",
  "factor.passkey.host": "Ne fonctionne que sur {host}",
  "factor.passkey.rename": "Renommer {name}",
  "factor.passkey.remove": "Retirer {name}",
  "factor.passkey.remove.sure": "Retirer cette clé d'accès",
  "factor.passkey.exists": "Cet appareil a déjà une clé d'accès pour votre compte.",
  "factor.passkey.elsewhere":
    "Les clés d'accès demandent une adresse https avec le nom de domaine du boîtier, comme {address}.",
  "factor.passkey.unnamed":
    "Les clés d'accès demandent une adresse https avec un nom de domaine, que ce boîtier n'a pas.",
  "factor.anew": "Changer de téléphone",
  "factor.scan": "Scannez ce code avec votre application d'authentification.",
  "factor.picture": "QR code pour votre application d'authentification",
  "factor.typed": "Ou tapez cette clé",
  "factor.before": "Code de votre application actuelle",
  "factor.code": "Code de votre application",
  "factor.confirm": "Confirmer",
  "factor.recovery": "Gardez ces codes de secours",
  "factor.recovery.hint": "Chacun sert une fois si vous perdez téléphone ou clé. Ils ne s'afficheront plus.",
  "factor.end": "Désactiver",
  "factor.needed": "Votre rôle demande la connexion en deux étapes",
  "factor.needed.hint": "Activez-la maintenant pour ouvrir la console.",
  "factor.needed.portal":
    "Activez la connexion en deux étapes pour gérer votre budget ou exercer votre rôle.",
  "doctor.second-factor-roles": "Un mot de passe peut suffire à ouvrir la console.",
  "doctor.second-factor-roles.remedy": "Exigez la connexion en deux étapes des personnes qui ont un rôle.",
  "doctor.second-factor-heads": "Un mot de passe peut suffire à gérer un budget.",
  "doctor.second-factor-heads.remedy": "Exigez la connexion en deux étapes des responsables de budget.",
  "factor.continue": "Continuer",
  "factor.remove": "Désactiver la connexion en deux étapes",

  "proof.title": "C'est bien vous ?",
  "proof.hint": "Nous le redemandons avant les changements importants.",
  "proof.service": "Confirmer avec {name}",
  "proof.secret": "Mot de passe, ou code de votre application",

  "cli.help.sign-in": "Services de connexion : CAS, OpenID Connect, SAML",
  "cli.help.sign-in.set": "Ajouter ou modifier un service de connexion",
  "cli.help.sign-in.list": "Lister les services de connexion",
  "cli.help.sign-in.remove": "Supprimer un service de connexion",
  "cli.help.second-factor": "Connexion en deux étapes d'un utilisateur",
  "cli.help.second-factor.remove": "La désactiver pour qui a perdu son téléphone",
  "cli.option.kind": "cas, oidc ou saml",
  "cli.option.address": "Serveur CAS, émetteur OpenID ou page de connexion SAML",
  "cli.option.client": "Identifiant client (OpenID Connect)",
  "cli.option.secret-stdin": "Lire le secret client sur l'entrée standard",
  "cli.option.metadata":
    "Fichier ou adresse des métadonnées d'un fournisseur SAML, ou de la liste d'une fédération",
  "cli.option.service-title": "Nom sur le bouton",
  "cli.option.attribute": "Attribut qui désigne les personnes",
  "cli.option.finds": "login ou email",
  "cli.option.domain": "Votre domaine : il est retiré des identifiants, et les autres sont refusés",
  "cli.option.adds": "Créer les comptes manquants",
  "cli.option.on": "L'afficher sur la page de connexion, ou avec --no-on le cacher",
  "cli.sign-in-set": "Le service de connexion {name} est enregistré.",
  "cli.sign-in-removed": "Le service de connexion {name} est supprimé.",
  "cli.no-sign-in": "Aucun service de connexion pour l'instant.",
  "cli.sign-in.register": "Adresse à déclarer auprès du service : {address}",
  "cli.second-factor-removed": "La connexion en deux étapes de {login} est désactivée.",
};
