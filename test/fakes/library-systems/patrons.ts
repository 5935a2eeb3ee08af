// The SIP account and the patrons that every library system has.

export const account = { user: "quoin", password: "sip-secret" } as const;

export interface Patron {
  readonly barcode: string;
  readonly pin: string;
  readonly firstName: string;
  readonly lastName: string;
  readonly email: string;
  /** The card's last day, as `YYYYMMDD`. */
  readonly expiry: string;
  readonly standing: "good" | "blocked" | "expired" | "lost";
}

const makePatron = (number: number, firstName: string, lastName: string, rest?: Partial<Patron>): Patron => ({
  barcode: `2100000000000${number}`,
  pin: `471${number}`,
  firstName,
  lastName,
  email: `patron${number}@library.example`,
  expiry: "20491231",
  standing: "good",
  ...rest,
});

export type PatronKind = "ordinary" | "accented" | "beyondLatin1" | "blocked" | "expired" | "lost";

export const patrons: Readonly<Record<PatronKind, Patron>> = {
  ordinary: makePatron(1, "Alice", "Martin"),
  accented: makePatron(2, "Zoé", "Müller", { pin: "clé4712" }),
  beyondLatin1: makePatron(3, "Łucja", "Wójcik"),
  blocked: makePatron(4, "Bruno", "Petit", { standing: "blocked" }),
  expired: makePatron(5, "Emma", "Roux", { standing: "expired", expiry: "20200131" }),
  lost: makePatron(6, "Louis", "Blanc", { standing: "lost" }),
};

export const findPatron = (barcode: string | undefined): Patron | undefined =>
  Object.values(patrons).find((patron) => patron.barcode === barcode);

export const isAccount = ({ CN, CO }: Partial<Record<string, string>>): boolean =>
  CN === account.user && CO === account.password;

export const firstNameFirst = ({ firstName, lastName }: Patron): string => `${firstName} ${lastName}`;

export const lastNameFirst = ({ firstName, lastName }: Patron): string => `${lastName}, ${firstName}`;
