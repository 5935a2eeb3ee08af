// Tous les textes français des notifications.
import { mail } from "./words/mail-setup.fr.ts";
import { messages } from "./words/user-notices.fr.ts";

export const words = { ...mail, ...messages };
