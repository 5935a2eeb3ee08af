// All English texts of notifications.
import { mail } from "./words/mail-setup.en.ts";
import { messages } from "./words/user-notices.en.ts";

export const words = { ...mail, ...messages };
