// Exports `defined` for the web pages, which import the pure rules only through this folder.
export { defined } from "#domain/defined.ts";
