// The name of each language in that language.
export const languageNames = { fr: "Français", en: "English" } as const;
