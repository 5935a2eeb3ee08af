// Exports what a box's console can show: the answer of every GET route, value by value.
import { contract } from "#contract.ts";
import { ask, type Caller } from "#test/daemon/http/safeguards-fixture.ts";

/** The values to try for a path's parameter, such as `{login}`. */
export type PathValues = Readonly<Record<string, readonly string[]>>;

function fillPath(path: string, values: PathValues): string[] {
  const [open] = /\{\w+\}/.exec(path) ?? [];
  if (open === undefined) return [path];
  return (values[open] ?? ["none"]).flatMap((value) => fillPath(path.replace(open, value), values));
}

function* listValues(where: string, value: unknown): Iterable<string> {
  if (typeof value !== "object" || value === null) yield `${where} = ${value}`;
  else
    for (const [key, inner] of Object.entries(value)) {
      // An entry goes by its name, so that the order of a list does not count.
      const step = Array.isArray(value)
        ? `[${inner?.removed ? "removed" : (inner?.name ?? inner?.code ?? inner?.key ?? "")}]`
        : `.${key}`;
      yield* listValues(where + step, inner);
    }
}

/** Returns lines such as `/tills .tills[desk].box = hall`. A route that answers no JSON gives its status. */
export async function exportConsole(caller: Caller, values: PathValues, skipped: RegExp): Promise<string[]> {
  const lines: string[] = [];
  for (const name of Object.keys(contract).filter((each) => each.startsWith("GET ")))
    for (const path of fillPath(name.replace("GET /api/v1", ""), values).filter(
      (each) => !skipped.test(each),
    )) {
      const { status, json } = await ask(caller, `GET ${path}`);
      lines.push(`${path} = ${status}`, ...listValues(`${path} `, status === 200 ? json : json?.code));
    }
  return lines;
}
