// Builds a user's record for tests of rules that need no state.
import type { User } from "../../../../daemon/domain/people/user.ts";
import { amelie } from "../../state/school.ts";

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
