// Builds a user's record for tests of rules that need no state.
import type { User } from "#domain/people/user.ts";
import { amelie } from "#test/daemon/state/school.ts";

export const buildUser = (changes: Partial<User> = {}): User => ({
  id: amelie,
  realm: "",
  login: "amelie",
  name: "Amélie",
  limited: true,
  release: "default",
  cards: [],
  closed: false,
  ...changes,
});
