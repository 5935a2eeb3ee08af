// Splits a typed list of addresses or names at spaces, commas and semicolons.
export const splitList = (typed: string): string[] => typed.split(/[\s,;]+/).filter(Boolean);
