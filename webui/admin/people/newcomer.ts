// The values of the form that adds a person, and the requests that save them.
import { callApi } from "#shared/api.ts";
import type { audiences } from "#words/choices.ts";
import type { NewCreditOrigin } from "../parts/credit-origin.tsx";
import type { useSchoolGroups } from "../parts/school-groups.ts";
import type { PaymentTill } from "../tills/payment-till.tsx";

export interface Newcomer {
  readonly first: string;
  readonly last: string;
  readonly department: string;
  /** Undefined until the operator chooses. The department then decides. */
  readonly kind: (typeof audiences)[number] | undefined;
  /** Undefined while the box's proposal is kept. */
  readonly login: string | undefined;
  readonly email: string;
  readonly groups: readonly string[];
  readonly card: string;
  readonly code: string;
  readonly credit: number | undefined;
  readonly origin: NewCreditOrigin | undefined;
  readonly limited: boolean;
}

export const emptyNewcomer: Newcomer = {
  first: "",
  last: "",
  department: "",
  kind: undefined,
  login: undefined,
  email: "",
  groups: [],
  card: "",
  code: "",
  credit: undefined,
  origin: undefined,
  limited: true,
};

type School = ReturnType<typeof useSchoolGroups>;

/** Returns undefined where there is no group to put the person in. A library with only a staff group has none. */
export function findKind(school: School, { kind, department }: Newcomer): Newcomer["kind"] {
  if (!school?.pupils) return school?.isStaffOnly && school.staff ? (kind ?? "staff") : undefined;
  const isOfStaff =
    school.staff?.departments.includes(department) && !school.pupils.departments.includes(department);
  return kind ?? (isOfStaff ? "staff" : "pupils");
}

export function toProposalQuery(school: School, newcomer: Newcomer) {
  const { first, last, department } = newcomer;
  const kind = findKind(school, newcomer);
  return {
    first,
    last,
    department,
    group: (kind && kind !== "others" ? school?.[kind]?.group : undefined) ?? "",
  };
}

/**
 * Adds the person with the proposed login and groups. Returns undefined if there is no login to give them.
 */
export async function addNewcomer(school: School, newcomer: Newcomer) {
  // The proposal on the screen may be older than the last keystroke.
  const proposal = await callApi("GET /api/v1/user-proposal", { query: toProposalQuery(school, newcomer) });
  const login = newcomer.login?.trim() || proposal.login;
  if (login === "") return undefined;
  const name = `${newcomer.first.trim()} ${newcomer.last.trim()}`.trim();
  const department = newcomer.department.trim();
  const email = newcomer.email.trim();
  return callApi("POST /api/v1/users", {
    body: {
      login,
      limited: newcomer.limited,
      groups: [...new Set([...proposal.groups, ...newcomer.groups])],
      ...(name === "" ? {} : { name }),
      ...(department === "" ? {} : { department }),
      ...(email === "" ? {} : { email }),
    },
  });
}

interface FirstCredit {
  readonly params: { readonly login: string };
  readonly body: { readonly amount: number; readonly reason: string };
  readonly key: string;
}

/** Books a new user's first credit as a gift, or as a payment, which `till` may take. */
export function bookFirstCredit(
  origin: NewCreditOrigin,
  till: PaymentTill["paidAt"],
  request: FirstCredit,
): Promise<unknown> {
  if (origin === "offered") return callApi("POST /api/v1/users/{login}/grants", request);
  if (!till) return callApi("POST /api/v1/users/{login}/top-ups", request);
  return callApi("POST /api/v1/tills/{till}/payments", {
    params: { till: till.name },
    body: { login: request.params.login, amount: request.body.amount, form: till.form },
    key: request.key,
  });
}
