// Notice for a list that could not be loaded: the box does not answer, or gives a reason.
import { OutOfReach } from "../../shared/api.ts";
import { Lost, ProblemNotice } from "../../shared/states.tsx";

export function Failed({ error, again }: { readonly error: unknown; readonly again: () => void }) {
  return error instanceof OutOfReach ? <Lost again={again} /> : <ProblemNotice error={error} />;
}
