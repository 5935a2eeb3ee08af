// The callers who have less than an administrator of everything, and what the manual lets each of them do.
// This is written down from the manual, and imports only types from the product.
import type { KeyScope } from "#domain/access/api-key.ts";
import type { Role, RoleScope } from "#domain/people/user.ts";

/**
 * - `gives`: adds credit or lets somebody go into debt. `refunds`: gives back what was charged.
 * - `people`: changes people and their passwords. `cards`: changes cards, codes and PINs.
 * - `roles`: gives roles. `printers`: sets printers up. `titles`: reads the titles of documents.
 */
export type Power = "gives" | "refunds" | "people" | "cards" | "roles" | "printers" | "titles";

export interface LesserCaller {
  readonly name: string;
  readonly powers: readonly Power[];
  /** Whether the caller is limited to the site north, or to its department maths. */
  readonly isLimited: boolean;
  readonly roles?: readonly Role[];
  readonly scope?: RoleScope;
  /** Set for a program with an API key. */
  readonly key?: KeyScope;
}

const powersByRole = {
  operator: ["refunds", "cards", "titles"],
  cashier: ["gives", "refunds"],
  technician: ["printers"],
  auditor: [],
} as const;

const powersByKey: Readonly<Record<Exclude<KeyScope, "administrator">, readonly Power[]>> = {
  ...powersByRole,
  read: ["titles"],
  people: ["people", "cards"],
  jobs: ["titles"],
  money: ["gives", "refunds"],
  counting: [],
};

const powersOfAdministrator = ["gives", "refunds", "people", "cards", "roles", "printers", "titles"] as const;
const north = { sites: ["north"] };
const maths = { departments: ["maths"] };

export const lesserCallers: readonly LesserCaller[] = [
  { name: "a person without a role", powers: [], isLimited: false, roles: [] },
  { name: "the head of maths", powers: [], isLimited: true, roles: ["department-head"] },
  ...[north, maths].map(
    (scope): LesserCaller => ({
      name: `the administrator of ${Object.values(scope)}`,
      powers: powersOfAdministrator,
      isLimited: true,
      roles: ["administrator"],
      scope,
    }),
  ),
  ...Object.entries({ ...powersByRole, director: [], secretary: ["people", "cards"] as const }).flatMap(
    ([role, powers]): LesserCaller[] => [
      { name: `the ${role}`, powers, isLimited: false, roles: [role as Role] },
      { name: `the ${role} of north`, powers, isLimited: true, roles: [role as Role], scope: north },
    ],
  ),
  ...Object.entries(powersByKey).map(
    ([key, powers]): LesserCaller => ({
      name: `the key ${key}`,
      powers,
      isLimited: false,
      key: key as KeyScope,
    }),
  ),
];
