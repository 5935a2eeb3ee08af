// Tous les textes français des notifications.
import { mail } from "./words/mail.fr.ts";
import { messages } from "./words/messages.fr.ts";

export const words = { ...mail, ...messages };
