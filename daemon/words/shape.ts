// The types that check a translation catalogue's keys and its texts' {placeholders}.

/** A text, or its singular and plural forms for a count `{n}`. */
export type Text = string | { readonly one: string; readonly other: string };

/** The forms of a text by CLDR's plural categories. `other` stands in for those that are left out. */
type PluralForms = Readonly<Partial<Record<Intl.LDMLPluralRule, string>>> & { readonly other: string };

/** The texts that any language has, by key. */
export type Catalogue = Readonly<Record<string, string | PluralForms>>;

/**
 * The type of a translation of the catalogue `Source`. It must have the same keys, and plural forms wherever
 * `Source` has them. A missing or an extra key does not compile.
 */
export type Translation<Source> = {
  readonly [K in keyof Source]: Source[K] extends string
    ? string
    : { readonly one: string; readonly other: string };
};

export type Placeholders<T> = T extends string
  ? T extends `${string}{${infer Name}}${infer Rest}`
    ? Name | Placeholders<Rest>
    : never
  : T extends { readonly one: infer One; readonly other: infer Other }
    ? Placeholders<One> | Placeholders<Other> | "n"
    : never;
