// French descriptions of the valid values of a setting, by type of value.
export const musts: Readonly<Record<string, string>> = {
  whole: "un nombre entier de {least} à {most}",
  size: "une taille de {least} à {most}, en octets ou avec son unité",
  duration: "une durée de {least} à {most}, avec son unité",
  choice: "l'un de {options}",
  yes: "true ou false",
  address: "HÔTE:PORT ; le port 0 prend le premier libre",
  name: "lettres, chiffres, points, tirets ou soulignés, 63 au plus, sans signe au début",
};
