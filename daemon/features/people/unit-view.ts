// Units as the API shows them.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import { plain } from "../../domain/plain.ts";
import type { UnitView as Found } from "../../domain/unit.ts";
import type { UnitDetails, UnitView } from "./routes/units.ts";

export function details(deps: Core, found: Found): UnitDetails {
  const prices = deps.accounting.query({ name: "prices" }).flatMap(({ name, groups = {} }) => {
    // Prices know groups without regard to accents and capitals.
    const share = Object.entries(groups).find(
      ([group]) => found.unit.kind === "group" && plain(group) === plain(found.unit.name),
    );
    return share ? [{ price: name, permille: share[1] }] : [];
  });
  return { ...unitView(deps, found), prices };
}

export function unitView({ accounting }: Core, { unit, members }: Found): UnitView {
  const { kind, name, title, comment, source, zone, boxes, closed = false, version = 0 } = unit;
  const manager = unit.manager === undefined ? undefined : accounting.query({ name: "user", id: unit.manager });
  return {
    kind,
    name,
    closed,
    members,
    version,
    ...defined({ title, comment }),
    ...(manager ? { manager: { login: manager.login, name: manager.name } } : {}),
    ...defined({ source, zone }),
    ...(boxes === undefined ? {} : { boxes: [...boxes] }),
  };
}
