// The refusals that only the library system causes.

export const libraryRefusals = {
  /** The library system cannot be asked, and this box does not remember the patron. */
  "library-away": { ipp: "server-error-temporary-error", http: 503 },
  /** The barcode is the login of somebody else. */
  "patron-taken": { ipp: "client-error-not-authorized", http: 403 },
  /** The library system calls any PIN right for this card. */
  "patron-without-pin": { ipp: "client-error-not-authenticated", http: 401 },
} as const;
