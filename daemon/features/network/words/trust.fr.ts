// French texts for the page that helps a device trust the box's certificate, and what does not work without
// that.

import type { Translation } from "#words/shape.ts";
import type { trust as english } from "./trust.en.ts";

export const trust: Translation<typeof english> = {
  "trust.title": "Faire confiance à ce boîtier",
  "trust.what":
    "Votre navigateur ne connaît pas {box}. Installez son certificat une fois : l'avertissement disparaîtra.",
  "trust.vouched": "Votre navigateur fait déjà confiance à {box}.",
  "trust.no-tls": "La connexion à {box} n'est pas sécurisée. Prévenez son administrateur.",
  "trust.first": "1. Comparer",
  "trust.compare": "Demandez l'empreinte à l'accueil. Si elle est différente de celle-ci, n'installez rien :",
  "trust.second": "2. Télécharger et installer",
  "trust.third": "3. Rouvrir le boîtier",
  "trust.open": "Ouvrir {page}",
  "trust.only": "Retirez ce certificat quand vous n'imprimerez plus ici.",
  "trust.until": "Valable jusqu'au {at}",
  "trust.file.pem": "Fichier PEM",
  "trust.file.crt": "Fichier CRT",
  "trust.file.profile": "Profil Apple",
  "trust.back": "Retour",
  "trust.windows": "Windows",
  "trust.windows.steps":
    "Téléchargez le fichier CRT et ouvrez-le.\nCliquez sur « Installer un certificat… », puis choisissez « Ordinateur local ».\nChoisissez « Placer tous les certificats dans le magasin suivant ».\nSélectionnez « Autorités de certification racines de confiance ».\nConfirmez, puis fermez le navigateur et rouvrez-le.\nPas administrateur ? « Utilisateur actuel » suffit au navigateur, mais pas pour imprimer.",
  "trust.mac": "macOS",
  "trust.mac.steps":
    "Téléchargez le profil Apple et ouvrez-le.\nOuvrez Réglages Système › Général › Gestion des appareils, et installez le profil « Quoin ».\nOuvrez Trousseaux d'accès, cherchez « Quoin » et, sous Se fier, choisissez « Toujours approuver ».",
  "trust.ios": "iPhone, iPad",
  "trust.ios.steps":
    "Téléchargez le profil Apple avec Safari, et autorisez-le.\nOuvrez Réglages › Profil téléchargé, et installez-le.\nOuvrez Réglages › Général › Informations › Réglages des certificats, et activez « Quoin ».",
  "trust.android": "Android",
  "trust.android.steps":
    "Téléchargez le fichier CRT.\nOuvrez Paramètres › Sécurité › Chiffrement et identifiants › Installer un certificat › Certificat CA.\nConfirmez « Installer quand même », et choisissez le fichier.",
  "trust.chromeos": "ChromeOS",
  "trust.chromeos.steps":
    "Téléchargez le fichier PEM.\nOuvrez chrome://certificate-manager, puis Certificats locaux › Personnalisés › Installés par vous.\nImportez le fichier sous « Certificats approuvés ».",
  "trust.firefox": "Firefox",
  "trust.firefox.steps":
    "Téléchargez le fichier PEM.\nOuvrez Paramètres › Vie privée et sécurité › Certificats › Afficher les certificats… › Autorités › Importer….\nChoisissez le fichier, et cochez « Confirmer cette AC pour identifier des sites web ».",
  "trust.linux": "Linux",
  "trust.linux.steps":
    "Téléchargez le fichier PEM.\nDebian, Ubuntu : copiez-le sous /usr/local/share/ca-certificates/quoin.crt, puis lancez sudo update-ca-certificates.\nChrome et Chromium : ouvrez chrome://certificate-manager, et importez-le sous « Installés par vous ».",

  "portal.untrusted": "Prendre une photo ou installer l'application n'est pas possible à cette adresse.",
  "portal.untrusted.how": "Comment faire",
};
