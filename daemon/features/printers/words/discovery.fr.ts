// French texts for discovering printers that are not set up yet.
import type { Translation } from "#words/shape.ts";
import type { discovery as english } from "./discovery.en.ts";

export const discovery: Translation<typeof english> = {
  "discovery.silent": "Pas de réponse à cette adresse. Vérifiez que l'imprimante est allumée.",
  "discovery.silent-port":
    "Le port 9100 est ouvert, mais rien ne s'y présente. Si c'est votre imprimante, tapez {uri}",
  "discovery.title": "Imprimantes de ce réseau",
  "discovery.looking": "Recherche d'imprimantes…",
  "discovery.repeats": "Cette liste se met à jour automatiquement.",
  "discovery.none": "Aucune imprimante trouvée.",
  "discovery.none.hint": "Vérifiez qu'elle est allumée, ou tapez son adresse.",
  "discovery.search": "Chercher sur le réseau",
  "discovery.added": "Déjà ajoutée : {name}",
  "discovery.moved": "{name} a une nouvelle adresse",
  "discovery.moved.act": "Utiliser cette adresse",
  "discovery.moved.done": "{name} utilise sa nouvelle adresse.",
  "discovery.moved.command":
    "{name} a changé d'adresse. Pour la suivre : quoin printer add {name} --uri {uri}",
  "discovery.accept": "Accepter cet appareil",
  "discovery.address": "Nom ou adresse de l'imprimante",
  "discovery.address.hint": "Affichée sur l'écran de l'imprimante ou sur sa page d'état.",
  "discovery.ask": "Chercher",
};
