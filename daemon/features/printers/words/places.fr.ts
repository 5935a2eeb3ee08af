// French texts for the display names of printers and queues, and who may print to a queue.

import type { Translation } from "#words/shape.ts";
import type { places as english } from "./places.en.ts";

export const places: Translation<typeof english> = {
  "place.title": "Nom affiché",
  "place.title.hint": "Par exemple : Hall, rez-de-chaussée",
  "place.address-name.label": "Nom dans les adresses",
  "place.address-name": "Dans les adresses : {name}",

  "queue.who": "Qui peut imprimer ici ?",
  "queue.who.none": "Tout le monde",
  "queue.who.none.hint": "Même sans nom.",
  "queue.who.named": "Toute personne qui a un compte",
  "queue.who.named.hint": "Elle confirme à l'écran de l'imprimante ou sur sa page.",
  "queue.who.bound": "Les personnes connectées",
  "queue.who.bound.hint": "Sur un ordinateur de confiance. Les autres confirment sur leur page.",
  "queue.who.proven": "Avec un mot de passe",
  "queue.who.proven.hint": "L'ordinateur le demande au moment d'imprimer.",
  "queue.trusted": "Ordinateurs de confiance",
  "queue.trusted.hint": "Leurs utilisateurs n'ont rien à confirmer. Adresse, réseau ou serveur d'impression.",
  "queue.trusted.add": "10.2.0.0/16",
  "queue.trusted.also": "{who}, ordinateurs de confiance",
  "queue.trusted.lacking":
    "Un document envoyé avec un simple nom de session attendra son propriétaire. Pour l'éviter, remplissez « Ordinateurs de confiance ».",
  "cli.queue-untrusting":
    "Un document envoyé avec un simple nom de session attendra son propriétaire. Pour l'éviter, indiquez les ordinateurs avec --trust.",
  "doctor.queue-untrusting": "Des documents attendent dans la file {name}, faute d'ordinateur de confiance.",
  "doctor.queue-untrusting.remedy":
    "Si chacun ouvre sa session, ajoutez ces postes à ses « Ordinateurs de confiance ».",
  "doctor.reader-alone":
    "Le terminal {name} n'a ni écran ni clavier : la carte laisse des documents en attente.",
  "doctor.reader-alone.remedy":
    "Réglez la file {queue} sur « tout imprimer », et remplissez ses « Ordinateurs de confiance ». Ou liez un écran.",
  "queue.release": "Avec la carte",
  "queue.release.manual": "afficher la liste",
  "queue.release.automatic": "tout imprimer",
  "cli.option.queue-release":
    "Avec la carte : manual affiche la liste, automatic imprime ce qui n'est pas à confirmer (voir --trust)",
  "queue.none": "Dans aucune file",
  "queue.own": "Une file pour elle seule",

  "detail.network": "une adresse comme 10.2.0.12, ou un réseau comme 10.2.0.0/16",
  "cli.option.title": "Le nom que les gens lisent, comme « Hall, rez-de-chaussée »",
  "cli.option.trust":
    "Ordinateurs de confiance : adresses et réseaux, comme 10.2.0.0/16,10.3.0.5. Vide : aucun",
  "cli.head.title": "nom affiché",
  "cli.head.trusted": "de confiance",
};
