// Parses SCIM's filters and attribute paths (RFC 7644, sections 3.4.2.2 and 3.5.2). Pure.
import { parseTimestamp } from "#runtime/clock.ts";
import { ScimError } from "./scim-error.ts";
import { type Attribute, enterpriseExtension, findSubAttribute, isSameName } from "./scim-schemas.ts";

export interface Step {
  readonly name: string;
  /** Undefined within an extension that the box has no schema of. */
  readonly attribute: Attribute | undefined;
  /** Chooses among the values of a list, as in `emails[type eq "work"]`. */
  readonly filter?: Filter;
}
export type Path = readonly Step[];

const operators = ["eq", "ne", "co", "sw", "ew", "gt", "ge", "lt", "le"] as const;

export interface Comparison {
  readonly operator: (typeof operators)[number] | "pr";
  readonly path: Path;
  readonly value?: string | boolean | null;
}
export type Filter = Comparison | { readonly join: "and" | "or" | "not"; readonly parts: readonly Filter[] };

const maxLength = 4_000;
const maxDepth = 20;

export const isAttributeName = (name: string): boolean => /^\$?[a-z][\w-]{0,99}$/i.test(name);
export const isSchemaId = (name: string): boolean => /^urn:[\w:.-]{1,200}$/i.test(name);

export function parseFilter(text: string, root: Attribute): Filter {
  const parser = new Parser(text, "bad-filter");
  return parser.finish(parser.readAlternatives(root, 0));
}

export function parsePath(text: string, root: Attribute): Path {
  const parser = new Parser(text, "bad-path");
  return parser.finish(parser.readPath(root, 0));
}

/** Finds the attributes that a name like `name.givenName` or `urn:…:User:department` passes through. */
export function resolveName(text: string, parent: Attribute | undefined): Step[] | undefined {
  const isRoot = parent !== undefined && isSchemaId(parent.name);
  if (isRoot && isSchemaId(text)) return resolveQualifiedName(text, parent);
  const [name = "", inner, ...more] = text.split(".");
  if (!isAttributeName(name) || more.length > 0) return undefined;
  const attribute = findSubAttribute(parent, name);
  if (isRoot && !attribute) {
    // Entra ID writes `manager` and `department` without their schema.
    const extension = findSubAttribute(parent, enterpriseExtension.name);
    return findSubAttribute(extension, name) && resolveName(`${extension?.name}:${text}`, parent);
  }
  const step = { name: attribute?.name ?? name, attribute };
  if (inner === undefined) return [step];
  const rest = attribute && attribute.type !== "complex" ? undefined : resolveName(inner, attribute);
  return rest && [step, ...rest];
}

function resolveQualifiedName(text: string, root: Attribute): Step[] | undefined {
  const at = text.lastIndexOf(":");
  const isWholeSchema = /:(User|Group)$/i.test(text);
  const [schema, name] = isWholeSchema ? [text] : [text.slice(0, at), text.slice(at + 1)];
  if (isSameName(schema, root.name)) return name === undefined ? [] : resolveName(name, root);
  const attribute = findSubAttribute(root, schema);
  const rest = name === undefined ? [] : resolveName(name, attribute && { ...attribute, name: "" });
  return rest && [{ name: attribute?.name ?? schema, attribute }, ...rest];
}

class Parser {
  readonly #error: () => ScimError;
  readonly #tokens: readonly string[];
  #at = 0;

  constructor(text: string, code: "bad-filter" | "bad-path") {
    this.#error = () => new ScimError(code, text);
    if (text.length > maxLength) throw this.#error();
    this.#tokens = text.match(/[()[\]]|"(?:[^"\\]|\\.?)*"?|[^\s()[\]"]+/gs) ?? [];
  }

  finish<T>(result: T): T {
    if (this.#at < this.#tokens.length) throw this.#error();
    return result;
  }

  readAlternatives(parent: Attribute | undefined, depth: number): Filter {
    if (depth > maxDepth) throw this.#error();
    return this.#readJoined("or", () => this.#readJoined("and", () => this.#readTerm(parent, depth)));
  }

  readPath(parent: Attribute | undefined, depth: number): Path {
    const steps = this.#resolve(this.#next(), parent);
    if (!this.#take("[")) return steps;
    const list = steps.pop();
    if (!list || (list.attribute && !list.attribute.multiValued)) throw this.#error();
    const filter = this.#readUpTo("]", list.attribute, depth);
    const hasInner = this.#tokens[this.#at]?.startsWith(".");
    return [
      ...steps,
      { ...list, filter },
      ...(hasInner ? this.#resolve(this.#next().slice(1), list.attribute) : []),
    ];
  }

  #resolve(name: string, parent: Attribute | undefined): Step[] {
    const steps = resolveName(name, parent);
    if (!steps) throw this.#error();
    return steps;
  }

  #readJoined(join: "and" | "or", read: () => Filter): Filter {
    const first = read();
    const parts = [first];
    while (this.#take(join)) parts.push(read());
    return parts.length === 1 ? first : { join, parts };
  }

  #readUpTo(closing: string, parent: Attribute | undefined, depth: number): Filter {
    const filter = this.readAlternatives(parent, depth + 1);
    if (!this.#take(closing)) throw this.#error();
    return filter;
  }

  #readTerm(parent: Attribute | undefined, depth: number): Filter {
    if (this.#take("(")) return this.#readUpTo(")", parent, depth);
    if (this.#take("not")) {
      if (!this.#take("(")) throw this.#error();
      return { join: "not", parts: [this.#readUpTo(")", parent, depth)] };
    }
    const path = this.readPath(parent, depth);
    // Groups and passwords are not stored in a user's record, so a filter on them would wrongly find nobody.
    if (path.length === 0 || ["groups", "password"].includes(path[0]?.name ?? "")) throw this.#error();
    if (path.at(-1)?.filter || this.#take("pr")) return { operator: "pr", path };
    const word = this.#next();
    const operator = operators.find((each) => isSameName(each, word));
    if (!operator) throw this.#error();
    const value = this.#readValue();
    if (path.at(-1)?.attribute?.type === "dateTime" && Number.isNaN(parseTimestamp(String(value))))
      throw this.#error();
    return { operator, path, value };
  }

  /** Also takes a text without quotes, as examples in Entra ID's manual have it. */
  #readValue(): string | boolean | null {
    const token = this.#next();
    if (/^[()[\]]$/.test(token)) throw this.#error();
    if (!token.startsWith('"') && !/^(true|false|null)$/.test(token)) return token;
    try {
      return JSON.parse(token);
    } catch {
      throw this.#error();
    }
  }

  #next(): string {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw this.#error();
    return token;
  }

  #take(word: string): boolean {
    const isNext = isSameName(this.#tokens[this.#at] ?? "", word);
    if (isNext) this.#at += 1;
    return isNext;
  }
}
