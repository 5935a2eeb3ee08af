// Declares a command: its arguments, its route, and how the answer is shown.
import type { Contract, RehearsableRoute, RouteName } from "#contract.ts";
import { defined } from "#domain/defined.ts";
import type { ClientAnswer } from "#http/route.ts";
import { fill, type Key, type Values } from "#words/index.ts";
import type { Arguments, Fields, Subject, UnfilledParameters, UnknownFields } from "./argument-types.ts";
import type { Context, Lines, Output } from "./context.ts";
import { dryRunOption, type Help, type OptionTable } from "./options.ts";
import { previewRequest } from "./previews.ts";
import type { NamesOf } from "./text-columns.ts";

interface Syntax<Options = OptionTable> {
  /** By default, that of `quoin user add` is `cli.help.user.add`. */
  readonly help?: Help;
  readonly alias?: string;
  /** In the order of `--help`. A positional argument is listed only if it is more than a text. */
  readonly options?: Options;
  readonly verbs?: readonly Command[];
  /** Replaces the usual sentence for a noun without its verb. */
  readonly missingVerb?: Key;
  /** Replaces the usual sentence for one word too many, which is its `{name}`. */
  readonly extraWord?: Key;
}

type AnyArguments = Readonly<Record<string, unknown>>;

export interface Command extends Syntax {
  /** Such as `add <name> [logins..]`. The verb `$0` runs if no other is named. */
  readonly usage: string;
  readonly run?: (context: Context, args: AnyArguments) => Promise<Output>;
}

/**
 * A command that sends one request. Each parameter of the path is the argument of its name, or else the first
 * positional argument. The other arguments are the query of a GET, a DELETE or an upload, or else the body.
 */
interface RouteCall<N, Args, Sent, Answered, Done> {
  readonly route: N;
  /** Builds the query or the body, where the arguments are not its fields as they are. */
  readonly input?: (args: Args, context: Context) => Sent | Promise<Sent>;
  /** Sends an idempotency key. A command that has `keyOption` does so anyway. */
  readonly repeat?: "by-key";
  /** Repeats what the route says, and gives the command the option `--dry-run`. */
  readonly rehearsable?: true;
  /** Saves the response under the argument `file`. */
  readonly download?: true;
  /**
   * A sentence for the outcome. Each placeholder is the argument of its name, or else the answer's field. `{name}`
   * is the first positional argument, if that is a text. Those in `amountNames` are shown as money.
   */
  readonly done?: Done;
  /** The lines for people, after `done`. */
  readonly show?: (context: Context, answer: Answered, args: Args) => Lines | Promise<Lines>;
  /** What `--json` prints, if not the answer. */
  readonly json?: (answer: Answered, args: Args) => unknown;
  /** Says whether the exit code is 1. */
  readonly failed?: (answer: Answered) => boolean;
}

export type Answer<N extends RouteName> = ClientAnswer<Contract[N]>;

const amountNames = ["amount", "balance", "total"] as const;
type Facts<Owner> = NamesOf<Owner, string> | Extract<NamesOf<Owner, number>, (typeof amountNames)[number]>;

/** Makes the compiler name the `Mistake`, unless there are no `Names`. */
type Forbid<Mistake extends string, Names> = [Names] extends [never] ? unknown : Record<Mistake, Names>;

/** The command line loads no route, so the compiler holds a declaration against its route. */
type RouteDemands<N extends RouteName, Usage, Args, Sent, Done extends Key> = ([
  Args,
  UnknownFields<N, Usage, Args, Args>,
] extends [Fields<N> & AnyArguments, never]
  ? unknown
  : { readonly input: unknown }) &
  (Contract[N] extends { readonly repeat: "by-key" }
    ? "once" extends keyof Args
      ? unknown
      : { readonly repeat: "by-key" }
    : { readonly repeat?: never }) &
  (Contract[N] extends { readonly file: true }
    ? { readonly download: true }
    : { readonly download?: never }) &
  (Contract[N] extends { readonly rehearsable: true }
    ? { readonly rehearsable: true }
    : { readonly rehearsable?: never }) &
  Forbid<"unknownFields", UnknownFields<N, Usage, Args, Sent>> &
  Forbid<"unfilledParameters", UnfilledParameters<N, Usage, Args>> &
  Forbid<
    "unfilledPlaceholders",
    Values<Done> extends [infer Needed]
      ? Exclude<
          keyof Needed,
          | Facts<Args>
          | Facts<Answer<N>>
          | ([Subject<Usage> & NamesOf<Args, string>] extends [never] ? never : "name")
        >
      : never
  >;

type NoOptions = Record<never, never>;

/** Declares a command that needs more than one request, as a plain function. */
export function command<Usage extends string, Options extends OptionTable = NoOptions>(
  usage: Usage,
  declaration: Syntax<Options> & {
    readonly run: (context: Context, args: NoInfer<Arguments<Options, Usage>>) => Promise<Output>;
  },
): Command;
/** Declares a command by its route. */
export function command<
  Usage extends string,
  N extends RouteName,
  Options extends OptionTable = NoOptions,
  Sent extends Fields<N> = Fields<N>,
  Done extends Key = never,
>(
  usage: Usage,
  declaration: Syntax<Options> &
    RouteCall<N, NoInfer<Arguments<Options, Usage>>, Sent, NoInfer<Answer<N>>, Done> &
    NoInfer<RouteDemands<N, Usage, Arguments<Options, Usage>, Sent, Done>>,
): Command;
export function command(usage: string, declaration: Syntax): Command {
  if (!isRouteCall(declaration)) return { usage, ...declaration };
  if (!declaration.rehearsable)
    return { usage, ...declaration, run: (context, args) => callRoute(context, usage, declaration, args) };
  const route = declaration.route as RehearsableRoute;
  return {
    usage,
    ...declaration,
    options: { ...declaration.options, "dry-run": dryRunOption },
    run: async (context, { dryRun, ...args }) =>
      dryRun
        ? previewRequest(context, route, await buildRequest(context, usage, declaration, args))
        : callRoute(context, usage, declaration, args),
  };
}

/** Declares a word that only gathers verbs, such as `user`. */
export const noun = (
  name: string | (Syntax & { readonly name: string }),
  verbs: readonly Command[],
): Command => (typeof name === "string" ? { usage: name, verbs } : { ...name, usage: name.name, verbs });

/** Adds the verbs of extras to a noun of the core. */
export const withVerbs = (base: Command, verbs: readonly Command[]): Command => ({
  ...base,
  verbs: [...(base.verbs ?? []), ...verbs],
});

export const positionalsOf = (usage: string): string[] => usage.match(/(?<=[<[])[\w-]+/g) ?? [];

type AnyRouteCall = RouteCall<RouteName, AnyArguments, AnyArguments, unknown, Key>;
const isRouteCall = (declaration: Syntax): declaration is Syntax & AnyRouteCall => "route" in declaration;

async function callRoute(
  context: Context,
  usage: string,
  call: AnyRouteCall,
  args: AnyArguments,
): Promise<Output> {
  const { route, download, done, show, json, failed } = call;
  const request = await buildRequest(context, usage, call, args);
  const client: UntypedClient = context.client;
  const file = String(args["file"]);
  const answer = await (download
    ? client.save(route, request, file).then(() => ({ file }))
    : client.call(route, request));
  return {
    value: json ? json(answer, args) : answer,
    lines: [
      done && fill(context.language, done, gatherFacts(context, usage, args, answer)),
      await show?.(context, answer, args),
    ],
    code: failed?.(answer) ? 1 : 0,
  };
}

function gatherFacts(
  { money }: Context,
  usage: string,
  args: AnyArguments,
  answer: unknown,
): Record<string, string> {
  const subject = args[positionalsOf(usage)[0] ?? ""];
  const facts = {
    ...Object(answer),
    ...(typeof subject === "string" && { name: subject }),
    ...defined(args),
  };
  for (const name of amountNames) if (typeof facts[name] === "number") facts[name] = money(facts[name]);
  return facts;
}

/** The client, for requests whose types were checked at their declaration. */
interface UntypedClient {
  call(route: RouteName, input: unknown): Promise<unknown>;
  save(route: RouteName, input: unknown, path: string): Promise<void>;
}

async function buildRequest(
  context: Context,
  usage: string,
  { route, input, repeat, download }: AnyRouteCall,
  args: AnyArguments,
): Promise<object> {
  const { once, document } = args;
  const [subject = ""] = positionalsOf(usage);
  const placed = ["once", "document", ...(download ? ["file"] : [])];
  const params: Record<string, unknown> = {};
  for (const name of route.match(/(?<=\{)\w+/g) ?? []) {
    const source = name in args ? name : subject;
    const value = args[source];
    // An argument such as `department:Physics` is parsed into several parameters.
    params[name] = value instanceof Object ? Reflect.get(value, name) : value;
    placed.push(source);
  }
  // `input` may give a field the name of a parameter, such as the new login of the person whom the path names.
  const fields = Object.entries(input ? await input(args, context) : args).filter(
    ([name, value]) => !placed.includes(name) || (name in args && value !== args[name]),
  );
  const part = document || /^(GET|DELETE) /.test(route) ? "query" : "body";
  return {
    params,
    document,
    once: repeat || "once" in args ? (once ?? context.newKey()) : undefined,
    [part]: input || fields.length > 0 ? Object.fromEntries(fields) : undefined,
  };
}
