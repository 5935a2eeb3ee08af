// Derives the types of a command's arguments from its usage and options, and compares them with its route.
import type { Contract, RouteName } from "#contract.ts";
import type { ClientInput } from "#http/route.ts";
import type { OrUndefined } from "./client.ts";
import type { OptionTable } from "./options.ts";

/** The names between `Open` and `Close` in a usage or a path. */
type Between<
  Text,
  Open extends string,
  Close extends string,
> = Text extends `${string}${Open}${infer Name}${Close}${infer Rest}`
  ? Name | Between<Rest, Open, Close>
  : never;
type Demanded<Usage> = Between<Usage, "<", ">">;
type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name & string;

type Positionals<Usage> = {
  readonly [Word in Demanded<Usage> | Between<Usage, "[", "]"> as Word extends `${infer Name}..`
    ? Name
    : Word]: Word extends `${string}..`
    ? string[]
    : Word extends Demanded<Usage>
      ? string
      : string | undefined;
};

/** What a command receives. A positional argument that is not among the options is a text. */
export type Arguments<Options extends OptionTable, Usage = ""> = Omit<Positionals<Usage>, keyof Options> & {
  readonly [Name in keyof Options as Options[Name]["parts"]["field"] extends string
    ? Options[Name]["parts"]["field"]
    : CamelCase<Name>]: Name extends Demanded<Usage>
    ? Exclude<Options[Name]["value"], undefined>
    : Options[Name]["value"];
};

type Part<N extends RouteName> = N extends `${"GET" | "DELETE"} ${string}`
  ? "query"
  : Contract[N] extends { readonly document: object }
    ? "query"
    : "body";

/** The fields of a route's query or body. */
export type Fields<N extends RouteName, Input = ClientInput<Contract[N]>> =
  Part<N> extends keyof Input ? OrUndefined<NonNullable<Input[Part<N>]>> : object;

/** The parameters of the path that no argument is named after. The first positional argument fills them. */
type UnnamedParameters<N, Args> = Exclude<Between<N, "{", "}">, keyof Args>;
export type Subject<Usage> = Usage extends `${string}<${infer Name}>${string}` ? Name : never;

/** The names in `Sent` for which a request has no place. */
export type UnknownFields<N extends RouteName, Usage, Args, Sent> = Exclude<
  keyof Sent,
  | (N extends RouteName ? keyof Fields<N> : never)
  | Between<N, "{", "}">
  | ([UnnamedParameters<N, Args>] extends [never] ? never : Subject<Usage>)
  | (Contract[N] extends { readonly repeat: "by-key" } ? "once" : never)
  | (keyof Contract[N] & ("document" | "file"))
>;

export type UnfilledParameters<N, Usage, Args> = [Subject<Usage>] extends [never]
  ? UnnamedParameters<N, Args>
  : never;
