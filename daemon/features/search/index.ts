// The search of the help desk, which finds records of several features by one text.

export { handlers } from "./handlers.ts";
