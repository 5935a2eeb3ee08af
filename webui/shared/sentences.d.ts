// Types for the per-app parts of the translation catalogues, which `webui/catalogue-parts.ts` generates.
declare module "*=portal" {
  export const words: object;
}
declare module "*=kiosk" {
  export const words: object;
}
declare module "*=admin" {
  export const words: object;
}
