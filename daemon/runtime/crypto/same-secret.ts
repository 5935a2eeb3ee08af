// Compares secrets in a time that reveals nothing but their length.
import { timingSafeEqual } from "node:crypto";

export function isSameSecret(expected: string, given: string): boolean {
  const [a, b] = [Buffer.from(expected), Buffer.from(given)];
  return a.length === b.length && timingSafeEqual(a, b);
}
