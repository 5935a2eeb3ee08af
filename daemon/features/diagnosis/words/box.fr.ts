// French texts for the box's messages to its administrators: on its own console, in `doctor` and on its home
// page.

import type { Translation } from "#words/shape.ts";
import type { box as english } from "./box.en.ts";

export const box: Translation<typeof english> = {
  "door.not-authenticated":
    "Il faut une clé d'API de la console, en « Bearer ». Le jeton du boîtier, dans secrets/api-token, convient aussi.",
  "door.not-authorized": "Lancez cette commande sur le boîtier, avec son utilisateur.",
  "door.not-allowed": "Seul un administrateur peut le faire.",
  "door.not-a-person": "Connectez-vous d'abord, ou utilisez l'écran d'une imprimante.",
  "door.stale-page": "Cette page n'est plus à jour. Rechargez-la.",
  "door.foreign-origin": "Cette demande vient d'un autre site. Ouvrez le boîtier par sa propre adresse.",
  "door.unnamed-proxy":
    "Le boîtier ne connaît pas ce proxy. Un administrateur doit l'inscrire sous « Proxys inverses ».",
  "door.unknown-host": "Le boîtier ne connaît pas ce nom. Utilisez son adresse ou son nom local.",
  "door.no-such-route": "Cette adresse n'existe pas. La liste est à /api/openapi.json.",
  "door.tls-required": "Il faut une connexion sécurisée. Ouvrez l'adresse en https://.",
  "door.second-factor-required": "Activez d'abord la connexion en deux étapes dans votre compte.",
  "door.too-many-requests": "Trop de demandes depuis votre compte. Réessayez dans un instant.",
  "door.too-many-tries": "Trop d'essais avec un mauvais jeton. Réessayez dans un quart d'heure.",

  "doctor.no-price": "Aucun prix : les impressions payantes sont bloquées.",
  "doctor.no-price.remedy": "quoin price set default --mono 0.05 --color 0.20",
  "doctor.price-missing": "{name} : le tarif {price} n'existe pas.",
  "doctor.price-missing.remedy": "quoin price set {price} --mono 0.05 --color 0.20",
  "doctor.no-printer": "Aucune imprimante.",
  "doctor.no-printer.remedy": "Ajoutez une imprimante dans la console.",
  "doctor.no-queue": "Aucune file : personne ne peut imprimer.",
  "doctor.no-queue.remedy": "Ajoutez une file dans la console.",
  "doctor.no-default-queue": "Aucune file par défaut.",
  "doctor.no-default-queue.remedy": "Choisissez-en une dans la console.",
  "doctor.queue-without-printer": "La file {name} n'a pas d'imprimante.",
  "doctor.queue-without-printer.remedy": "Donnez-lui une imprimante dans la console.",
  "doctor.terminal-without-printer": "Le terminal {name} n'a pas d'imprimante.",
  "doctor.terminal-without-printer.remedy": "Donnez-lui une imprimante dans la console, ou retirez-le.",
  "doctor.printer-without-queue": "{name} n'est dans aucune file.",
  "doctor.printer-without-queue.remedy":
    "Ajoutez-la à une file dans la console. La presse d'une reprographie s'en passe : imprimez-y une commande.",
  "doctor.printer-unreachable": "{name} ne répond pas.",
  "doctor.printer-unreachable.remedy":
    "Vérifiez qu'elle est allumée. Si son adresse a changé, remplacez-la ici : quoin printer add {name} --uri {uri}",
  "doctor.printer-certificate": "Le certificat de {name} a changé. Ses impressions attendent.",
  "doctor.printer-certificate.remedy":
    "Imprimante remplacée ou réinitialisée ? Acceptez-la : quoin printer add {name} --uri {uri}",
  "doctor.printer-replaced":
    "L'appareil à l'adresse de {name} donne un autre numéro de série, ou aucun. Ses impressions attendent.",
  "doctor.printer-replaced.remedy":
    "Déplacée ? Cherchez-la. Sinon, vérifiez son accès SNMP, ou acceptez-la : quoin printer add {name} --uri {uri}",
  "doctor.printer-model": "{name} a changé de modèle : {model} au lieu de {former}.",
  "doctor.printer-model.remedy": "Vérifiez ses prix, puis acceptez-la : quoin printer add {name} --uri {uri}",
  "doctor.printer-stopped": "{name} est arrêtée : {reasons}.",
  "doctor.printer-stopped.remedy": "Allez voir l'imprimante.",
  "doctor.printer-unusable": "Le boîtier ne peut pas utiliser {name} : {reasons}.",
  "doctor.printer-fails": "Les dernières impressions à {name} ont échoué : {reasons}.",
  "doctor.printer-never-asked": "{name} n'a pas indiqué ce qu'elle sait imprimer.",
  "doctor.printer-never-asked.remedy": "Allumez-la, puis : quoin printer add {name} --uri {uri}",
  "doctor.printer-copies-unproven":
    "{name} a peut-être imprimé un seul exemplaire quand plusieurs étaient débités.",
  "doctor.printer-copies-unproven.remedy":
    "Le boîtier produit désormais ses exemplaires. Pour la vérifier : quoin printer calibrate {name}",
  "doctor.printer-test-failed": "L'impression d'essai a échoué sur {name} : {reason}.",
  "doctor.printer-test-unconfirmed":
    "{name} est étalonnée, mais personne n'a confirmé la sortie des pages d'essai.",
  "doctor.printer-test-unconfirmed.remedy":
    "Regardez les feuilles, puis répondez : quoin printer answer {name}",
  "doctor.printer-uncalibrated": "{name} n'est pas étalonnée.",
  "doctor.printer-uncalibrated.remedy": "Mettez du papier, puis : quoin printer calibrate {name}",
  "doctor.snmp-anywhere": "Votre communauté ou votre utilisateur SNMP part vers toute imprimante ajoutée.",
  "doctor.snmp-anywhere.remedy": "Renseignez le réglage « Réseaux des imprimantes ».",
  "doctor.printer-snmp": "{name} ne donne pas tous ses détails : {reason}.",
  "doctor.printer-snmp.remedy": "Vérifiez ses réglages SNMP, sur l'imprimante et dans la console.",
  "doctor.codes-short": {
    one: "Code trop court pour {logins} : avec {users} personnes, il faut {digits} chiffres.",
    other: "{n} codes trop courts ({logins}) : avec {users} personnes, il faut {digits} chiffres.",
  },
  "doctor.codes-short.remedy": "Donnez à {login} un code d'au moins {asked} chiffres.",
  "doctor.device-failed": "{name} : l'appareil ne marche pas.",
  "doctor.device-failed.remedy": "Débranchez-le, puis rebranchez-le.",
  "doctor.device-profile": "{name} : le profil lecteur {problem} n'existe plus.",
  "doctor.device-profile.remedy": "Sous Appareils, apprenez-le de nouveau ou choisissez-en un autre.",
  "doctor.device-ambiguous": "{name} : plusieurs appareils identiques sont branchés.",
  "doctor.device-ambiguous.remedy": "Sous Appareils, retirez-le, puis installez chacun d'eux.",
  "doctor.device-not-allowed": "{name} : le boîtier n'a pas le droit de l'utiliser.",
  "doctor.device-not-allowed.remedy":
    "Ajoutez l'utilisateur du boîtier au groupe de ce port, puis redémarrez.",
  "doctor.device-address-closed":
    "{name} : le boîtier ne se connecte jamais à {problem}, réservé à un service.",
  "doctor.device-address-closed.remedy":
    "Vérifiez l'adresse et le port de l'appareil. Puis retirez-le, et ajoutez-le de nouveau.",
  "doctor.device-library": "{name} : un composant manque sur le boîtier.",
  "doctor.device-library.remedy": "Lancez npm install dans le dossier de Quoin, puis redémarrez le boîtier.",
  "doctor.device-package": "{name} : un composant n'a pas pu être chargé.",
  "doctor.device-package.remedy": "apt install {package}, puis redémarrez le boîtier.",
  "doctor.device-absent": "{name} : l'appareil n'est pas connecté.",
  "doctor.device-absent.remedy":
    "Vérifiez son câble, son alimentation et son éventuelle adresse réseau. Ou retirez-le sous Appareils.",
  "doctor.reviews": {
    one: "{n} impression ou copie à vérifier depuis sept jours.",
    other: "{n} impressions ou copies à vérifier depuis sept jours.",
  },
  "doctor.reviews.remedy": "quoin job list --review",
  "doctor.unexplained": {
    one: "{n} page imprimée sans Quoin en sept jours ({names})[[ : au moins {amount}]].",
    other: "{n} pages imprimées sans Quoin en sept jours ({names})[[ : au moins {amount}]].",
  },
  "doctor.unexplained.remedy": "La fiche de {name}, dans la console, indique quels accès fermer.",
  "doctor.store-quarantined": "Des données abîmées ont été mises de côté dans {file}.",
  "doctor.store-quarantined.remedy":
    "Restaurez la dernière sauvegarde dans la console, puis supprimez ce fichier.",
  "doctor.data-mended":
    "Un fichier était abîmé ({file}). Le boîtier l'a réparé à partir de sa propre copie, et rien n'est perdu.",
  "doctor.data-mended.remedy":
    "Le disque faiblit peut-être. Téléchargez une sauvegarde maintenant, et changez le disque si cela se reproduit.",
  "doctor.data-unmirrored": "Le disque n'a pas de place pour la copie que le boîtier garde de ses données.",
  "doctor.data-unmirrored.remedy":
    "Libérez de la place ou installez un disque plus grand, puis redémarrez le boîtier.",
  "doctor.box-copy": "{name} n'imprime plus : ses données sont une ancienne copie.",
  "doctor.box-copy.remedy":
    "Arrêtez tout autre boîtier qui utilise ces données. Puis remettez {name} en service dans sa console, page Boîtiers.",
  "doctor.box-damaged": "{name} n'imprime plus : son journal hors connexion est abîmé.",
  "doctor.box-damaged.remedy": "Remettez {name} en service dans sa console, page Boîtiers.",
  "doctor.keys-damaged": "Cartes, codes et mots de passe ne marchent plus : fichier de clés abîmé ({files}).",
  "doctor.keys-damaged.remedy":
    "Remettez ce fichier depuis une copie, ou restaurez la dernière sauvegarde en suivant le manuel.",
  "doctor.keys-damaged.remedy.cluster":
    "Remettez le fichier depuis une copie, ou remplacez {box} sous Boîtiers. Ne restaurez pas de sauvegarde.",
  "doctor.documents-unreadable": {
    one: "Un document en attente est illisible et ne s'imprimera pas.",
    other: "{n} documents en attente sont illisibles et ne s'imprimeront pas.",
  },
  "doctor.documents-unreadable.remedy":
    "Demandez à leurs propriétaires de les renvoyer. Si secrets/box.key est abîmé, remettez-le depuis une copie.",
  "doctor.spool-full": "Place pour les documents : {percent} % utilisés.",
  "doctor.spool-full.remedy": "Imprimez ou supprimez des impressions en attente : quoin job list --held",
  "doctor.scans-full":
    "Place pour les numérisations : {percent} % utilisés. À 100 %, les nouvelles sont refusées.",
  "doctor.scans-full.remedy":
    "Supprimez des numérisations en attente, ou augmentez le réglage « Numérisations, en tout ».",
  "doctor.store-large": "Sur {name}, l'espace réservé au livre est plein à {percent} %.",
  "doctor.store-large.remedy":
    "Il reste normalement presque vide. Vérifiez que tous les boîtiers principaux fonctionnent : quoin cluster status",
  "doctor.store-full":
    "Sur {name}, l'espace réservé au livre est plein à {percent} %. À 100 %, plus personne ne peut imprimer ni payer.",
  "doctor.store-full.remedy":
    "Démarrez tous les boîtiers principaux et cherchez « store » dans le journal : quoin cluster status",
  "doctor.state-contradicts": {
    one: "Les données du boîtier contiennent une erreur : {breach}.",
    other: "Les données du boîtier contiennent {n} erreurs, dont : {breach}.",
  },
  "doctor.state-contradicts.remedy":
    "Copiez le dossier de données, puis restaurez la dernière sauvegarde dans la console.",
  "doctor.state-contradicts.remedy.cluster":
    "Redémarrez {box}, et remplacez-le si cela persiste. Ne restaurez une sauvegarde que si tous les boîtiers trouvent l'erreur au démarrage.",
  "doctor.assertion-broken":
    "Le boîtier a trouvé une erreur dans l'un de ses propres calculs, et n'en a rien comptabilisé. Le contrôle en échec : {rules}.",
  "doctor.assertion-broken.remedy":
    "Les comptes sont inchangés. Téléchargez le diagnostic pour votre assistance, avant de redémarrer le boîtier.",
  "doctor.books-unsound": "Erreur dans les comptes. {sentence}",
  "doctor.books-unsound.mended": "Elle a été réparée à partir d'un autre boîtier.",
  "doctor.books-unsound.remedy":
    "Le boîtier n'encaisse plus. Téléchargez une nouvelle sauvegarde et restaurez-la : seules les écritures abîmées sont perdues. Une plus ancienne perd les paiements suivants.",
  "doctor.books-unsound.remedy.awaited":
    "Ne restaurez pas de sauvegarde, et laissez allumés les autres boîtiers s'il y en a. Celui-ci répare les comptes automatiquement, à partir d'une copie. D'ici là, il n'encaisse plus.",
  "doctor.books-unsound.remedy.impossible":
    "Aucun autre boîtier n'a de copie saine, et celui-ci n'encaisse plus. Faites une nouvelle sauvegarde d'un boîtier principal et restaurez-la. Une plus ancienne perd les paiements suivants.",
  "doctor.books-unsound.remedy.done": "Si cela se reproduit, changez le disque de ce boîtier.",
  "doctor.books-stopped":
    "Les comptes ne peuvent pas être enregistrés : {problem}. {rows} mouvements attendent.",
  "doctor.books-stopped.remedy": "Vérifiez que le disque n'est ni plein ni en panne.",
  "doctor.books-incomplete": "Des mouvements manquent ici : les rapports et les exports sont incomplets.",
  "doctor.books-incomplete.remedy":
    "Laissez les boîtiers principaux allumés et reliés. Celui-ci y recopie les mouvements automatiquement.",
  "doctor.books-behind": "{rows} mouvements ne sont pas encore dans les comptes.",
  "doctor.books-behind.remedy": "Vérifiez le disque et le journal.",
  "doctor.no-engine": "Les documents ne peuvent pas être analysés : leurs impressions restent sans prix.",
  "doctor.no-engine.remedy": "apt install poppler-utils, puis redémarrez le boîtier.",
  "doctor.no-poppler":
    "Poppler manque : les documents ne peuvent pas être convertis pour les imprimantes PostScript et PCL.",
  "doctor.no-poppler.remedy": "apt install poppler-utils",
  "doctor.office-incomplete":
    "Des paquets manquent : certains documents bureautiques sont refusés ou mal mis en page.",
  "doctor.office-incomplete.remedy": "apt install {packages}, puis redémarrez le boîtier.",
  "doctor.sandbox-none": "Les documents sont analysés sans limite de mémoire ni de temps.",
  "doctor.sandbox-none.remedy": "apt install util-linux",
  "doctor.sandbox-limits": "L'analyse des documents n'est pas coupée du réseau.",
  "doctor.sandbox-limits.remedy":
    "Autorisez les espaces de noms : sysctl kernel.unprivileged_userns_clone=1. Pour un conteneur, voyez « Installer un boîtier » dans le manuel.",
  "doctor.sandbox-network":
    "Les programmes qui ouvrent les documents peuvent lire les fichiers de ce boîtier.",
  "doctor.sandbox-network.remedy":
    "Installez bubblewrap. Pour un conteneur, voyez « Installer un boîtier » dans le manuel.",
  "doctor.no-tls": "La connexion au boîtier n'est pas sécurisée : on peut intercepter les mots de passe.",
  "doctor.no-tls.remedy": "Démarrez le boîtier avec --https 0.0.0.0:8443.",

  "doctor.not-running": "Aucun boîtier ne tourne avec les données de {data}.",
  "doctor.not-running.remedy": "quoin run --data {data}",
  "doctor.no-answer": "Le boîtier ne répond pas sur {socket}.",
  "doctor.no-answer.remedy": "Redémarrez le boîtier. Si cela recommence, consultez son journal.",
  "doctor.data-unreadable": "Cet utilisateur ne peut pas lire les données dans {data}.",
  "doctor.data-unreadable.remedy": "Lancez la commande avec l'utilisateur du boîtier.",
  "doctor.data-open": "D'autres utilisateurs de cette machine peuvent lire {file}.",
  "doctor.data-open.remedy": "chmod go= {file}",
  "doctor.data-readonly": "Impossible d'écrire dans {data}.",
  "doctor.data-readonly.remedy":
    "Donnez ce dossier à l'utilisateur du boîtier (chown), ou montez-le en écriture.",
  "doctor.disk-low": "Il reste {free} Mo sur le disque de {data}.",
  "doctor.disk-low.remedy": "Libérez de la place : sous {least} Mo, les documents sont refusés.",
  "doctor.node-old": "Quoin demande Node {needed}, et non {version}.",
  "doctor.node-old.remedy": "Lancez npx quoin dans le dossier du projet.",
  "doctor.clock-wrong": "L'horloge indique {date} : c'est faux.",
  "doctor.clock-wrong.remedy": "timedatectl set-ntp true",
  "doctor.clock-unsynchronised": "L'horloge n'est pas synchronisée.",
  "doctor.clock-unsynchronised.remedy": "timedatectl set-ntp true, ou apt install systemd-timesyncd",
  "doctor.port-taken": "Un autre programme utilise déjà {address}.",
  "doctor.port-taken.remedy": "Arrêtez-le, ou choisissez une autre adresse avec --{option}.",
  "doctor.config-invalid": "Erreur dans les réglages : {problem}",
  "doctor.config-invalid.remedy": "Corrigez-la, puis relancez quoin doctor.",

  "home.title": "Quoin sur {name}",
  "home.lead": "Ce boîtier reçoit les impressions et les libère au lecteur de cartes.",
  "home.runs": "Ce qui tourne ici",
  "home.printing": "Imprimer sur",
  "home.queues": "Files",
  "home.printers": "Imprimantes",
  "home.terminals": "Terminaux",
  "home.none": "pas encore",
  "home.next": "Ensuite",
  "home.next.price": "Fixer le prix d'une page",
  "home.next.printer": "Ajouter une imprimante",
  "home.next.queue": "Ajouter une file",
  "home.next.user": "Ajouter une personne",
  "home.next.card": "Lui donner une carte",
  "home.next.topup": "Lui ajouter du crédit",
  "home.next.jobs": "Voir les impressions en attente",
  "home.next.terminal": "Voir un terminal",
  "home.next.doctor": "Vérifier le boîtier",
  "home.where": "Sur cette machine, dans le dossier du projet :",
  "home.state.ready": "prêt",
  "home.state.starting": "démarre",

  "ledger.right": {
    one: "Comptes en ordre : {n} mouvement vérifié.",
    other: "Comptes en ordre : {n} mouvements vérifiés.",
  },
};
