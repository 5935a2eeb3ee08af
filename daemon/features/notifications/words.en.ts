// All English texts of notifications.
import { mail } from "./words/mail.en.ts";
import { messages } from "./words/messages.en.ts";

export const words = { ...mail, ...messages };
