// The least length of a password that somebody chooses. Routes, pages and texts take it from here.

export const minPasswordLength = 8;
