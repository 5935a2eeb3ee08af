// The reasons for which a SCIM request is refused, with their status and `scimType` (RFC 7644, section 3.12).

const kinds = {
  "not-json": [400, "invalidSyntax"],
  "no-operations": [400, "invalidSyntax"],
  "unknown-operation": [400, "invalidSyntax"],
  "unknown-attribute": [400, "invalidSyntax"],
  "bad-path": [400, "invalidPath"],
  "bad-filter": [400, "invalidFilter"],
  "bad-value": [400, "invalidValue"],
  "value-missing": [400, "invalidValue"],
  "no-login": [400, "invalidValue"],
  "unknown-member": [400, "invalidValue"],
  "no-sorting": [400, "invalidValue"],
  "no-target": [400, "noTarget"],
  "read-only": [400, "mutability"],
  "wrong-token": [401],
  "token-ended": [403],
  "not-found": [404],
  "wrong-method": [405],
  "name-taken": [409, "uniqueness"],
  "too-large": [413],
  "too-many-tries": [429],
  "not-offered": [501],
  observer: [503],
  "not-now": [503],
} as const;
export type ScimErrorCode = keyof typeof kinds;

/** How much of the client's own text an answer repeats. */
const maxQuoteLength = 200;

export class ScimError extends Error {
  override readonly name = "ScimError";
  readonly code: ScimErrorCode;
  readonly status: number;
  readonly scimType: string | undefined;
  readonly what: string;

  constructor(code: ScimErrorCode, what = "") {
    super(code);
    this.code = code;
    [this.status, this.scimType] = kinds[code] as readonly [number, string?];
    this.what = what.slice(0, maxQuoteLength);
  }
}
