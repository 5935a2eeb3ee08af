// The papers that an establishment must be able to show: its accessibility statement and its privacy register.
export { handlers } from "./handlers.ts";
