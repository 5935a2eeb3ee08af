// French texts for the instructions with which users add the printer to their own devices.

import type { Translation } from "#words/shape.ts";
import type { adding as english } from "./adding.en.ts";

export const adding: Translation<typeof english> = {
  "adding.title": "Imprimer depuis votre appareil",
  "adding.title.other": "Imprimer depuis un autre appareil : {system}",
  "adding.title.windows": "Imprimer depuis ce PC Windows",
  "adding.title.ios": "Imprimer depuis cet iPhone",
  "adding.title.ipad": "Imprimer depuis cet iPad",
  "adding.title.mac": "Imprimer depuis ce Mac",
  "adding.title.android": "Imprimer depuis cet appareil Android",
  "adding.title.chromeos": "Imprimer depuis ce Chromebook",
  "adding.title.linux": "Imprimer depuis cet ordinateur Linux",
  "adding.what": "Ajoutez l'imprimante une seule fois. Vos documents seront toujours à votre nom.",
  "adding.anywhere": "Cela fonctionne aussi de chez vous, et en données mobiles.",
  "adding.queue": "Imprimer vers",
  "adding.prepare": "Obtenir l'adresse",
  "adding.once": "Ne partagez pas cet accès : il imprime à votre nom. Il ne s'affiche qu'une fois.",
  "adding.scan": "Scannez ce code avec l'appareil :",
  "adding.profile": "Télécharger le profil",
  "adding.address": "Adresse",
  "adding.path": "File d'attente",
  "adding.line": "Ligne à coller",
  "adding.trust": "Faites d'abord confiance au boîtier sur cet appareil.",
  "adding.trust.how": "Comment faire",
  "adding.windows.steps":
    "Ouvrez Paramètres › Imprimantes et scanners › Ajouter un appareil › Ajouter manuellement.\nChoisissez « Sélectionner une imprimante partagée par nom », puis collez l'adresse.",
  "adding.ios.steps": "Ouvrez Réglages › Profil téléchargé, puis installez-le.",
  "adding.mac.steps":
    "Ouvrez le profil téléchargé.\nOuvrez Réglages Système › Général › Gestion des appareils, puis installez « Quoin ».",
  "adding.android.steps":
    "Ouvrez Paramètres › Appareils connectés › Préférences de connexion › Impression › Service d'impression par défaut.\nOuvrez le menu ⋮ › Ajouter une imprimante › Ajouter au moyen de l'adresse IP. Collez l'adresse.",
  "adding.chromeos.steps":
    "Ouvrez Paramètres, cherchez « imprimantes », puis touchez « Ajouter une imprimante ».\nNommez-la « {name} », et collez l'adresse et la file ; le protocole est {scheme}. Appuyez sur Ajouter.",
  "adding.linux.steps": "Ouvrez l'application Terminal, collez la ligne, puis appuyez sur Entrée.",
  "adding.step.address": "Copiez votre adresse personnelle.",
  "adding.step.line": "Copiez la ligne qui contient votre adresse personnelle.",
  "adding.step.profile": "Téléchargez votre profil personnel avec Safari.",
  "adding.step.print": "Imprimez un document vers « {name} ».",
  "adding.copy": "Copier l'adresse",
  "adding.line.windows": "Ligne pour PowerShell, en administrateur",
  "adding.password.ios":
    "Sur le Wi-Fi de l'établissement, ouvrez un document.\nTouchez Partager › Imprimer, puis choisissez « {name} ».",
  "adding.password.mac":
    "Sur le réseau de l'établissement, ouvrez un document.\nChoisissez Fichier › Imprimer, puis l'imprimante « {name} ».",
  "adding.password": "À la demande, tapez l'identifiant « {login} » et le mot de passe de cette page.",
  "adding.waiting": "En attente de votre premier document",
  "adding.ready": "Votre appareil est prêt",
  "adding.ready.what": "Votre premier document est arrivé. Les suivants seront aussi à votre nom.",
  "adding.ready.card": "Présentez votre carte à une imprimante.",
  "adding.ready.list": "Voir mes documents",
  "adding.another": "Un autre appareil ?",
  "adding.help": "Cela ne marche pas",
  "adding.help.network":
    "L'appareil doit être sur le réseau de l'établissement. Ailleurs, utilisez « Envoyer un document ».",
  "adding.help.anywhere":
    "Certains réseaux bloquent l'impression. Changez de réseau, ou utilisez « Envoyer un document ».",
  "adding.help.address": "Utiliser plutôt un profil",
  "adding.upload": "Pas le temps ?",
  "adding.upload.shared":
    "Sur ce réseau, les ordinateurs peuvent être partagés. La personne suivante imprimerait à votre nom. Si d'autres utilisent celui-ci, envoyez votre document ici.",
  "adding.upload.no-printing":
    "Impossible d'ajouter l'imprimante depuis ce réseau. Envoyez plutôt votre document ici.",
  "adding.upload.unknown": "Cet appareil n'est pas reconnu. Envoyez plutôt votre document ici.",
  "adding.anyway": "Cet appareil ne sert qu'à moi",
  "adding.devices": "Vos appareils",
  "adding.office": "ajoutée par l'administration",
  "adding.remove": "Retirer",
  "adding.others": "Ordinateurs partagés ou gérés",
  "adding.page": "Ajouter une imprimante",
  "adding.own.open": "Ajouter à mon appareil",
  "adding.shared.what":
    "Ces étapes valent pour un poste où chacun ouvre sa propre session. Son réseau doit être déclaré dans la console.",
  "adding.script": "Télécharger le script",
  "adding.script.added": "« {name} » est ajoutée. Choisissez-la au moment d'imprimer.",
  "adding.script.missing":
    "Ce système ne permet pas l'ajout par script. Ajoutez-la à la main avec son adresse.",
  "adding.script.shell":
    "Ou téléchargez le script. Dans l'application Terminal, tapez « sh », une espace, puis déposez-le.",
  "adding.script.windows": "Ou téléchargez le script : clic droit, puis « Exécuter avec PowerShell ».",
  "adding.fleet": "Un parc géré",
  "adding.fleet.what": "Des fichiers pour votre outil de gestion, avec le certificat du boîtier si besoin.",
  "adding.fleet.apple": "macOS, iPhone, iPad : profil de configuration",
  "adding.fleet.chromeos": "ChromeOS : règles en JSON. Elles masquent les imprimantes réseau non chiffrées",
  "adding.fleet.windows": "Windows 11 : script d'installation pour Intune ou une stratégie de groupe",
  "adding.fleet.untried": "Pas encore essayés sur un vrai Mac, iPhone, Chromebook ou PC Windows.",
  "adding.script.away": "« {name} » est injoignable. Réessayez sur le réseau de l'établissement.",
  "adding.fleet.intune": "Windows 11 : script de détection pour Intune",
  "deploy.title": "Postes Windows",
  "deploy.what": "Ajoutez l'imprimante à tous vos postes Windows 11. Chacun imprime sous son nom Windows.",
  "deploy.intune": "Microsoft Intune",
  "deploy.intune.how":
    "Créez une correction avec les scripts de détection et d'installation. Lancez-la chaque heure, en compte système.",
  "deploy.group-policy": "Stratégie de groupe",
  "deploy.group-policy.how":
    "Lancez le script d'installation chaque heure, par une tâche planifiée en compte système.",
  "deploy.lacks.name":
    "Ces scripts utilisent l'adresse de ce boîtier. Donnez-lui d'abord un nom, pour qu'ils servent aussi à son remplaçant.",
  "deploy.lacks.certificate":
    "Ces scripts n'acceptent que ce boîtier. Envoyez ou commandez d'abord un certificat, commun à tous les boîtiers.",
  "deploy.detect": "Script de détection",
  "deploy.install": "Script d'installation",
  "deploy.remove": "Script de retrait",
  "deploy.window": "Lancer la petite fenêtre avec la session",
  "deploy.window.how":
    "Distribuez ces scripts de la même façon. Edge et Chrome ouvrent alors la petite fenêtre de {origin}, avec ses notifications.",
  "deploy.window.plain": "Activez d'abord la connexion sécurisée (https) du boîtier.",
  "deploy.untried": "Pas encore essayé sur un vrai poste Windows. Commencez par un seul.",
  "cli.help.queue.scripts": "Enregistrer les scripts Windows pour Intune et la stratégie de groupe",
  "cli.option.scripts-host": "Le nom ou l'adresse où les postes joignent le boîtier",
  "cli.usage.scripts-folder": "Impossible d'écrire dans {folder}. Choisissez un autre dossier.",
  "cli.scripts-written": "Scripts enregistrés pour {uri} :",
};
