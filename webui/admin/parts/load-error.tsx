// Error notice for data that could not be loaded, because the box is unreachable or refused the request.
import { UnreachableError } from "../../shared/api.ts";
import { ProblemNotice, UnreachableNotice } from "../../shared/states.tsx";

export function LoadError({ error, again }: { readonly error: unknown; readonly again: () => void }) {
  return error instanceof UnreachableError ? (
    <UnreachableNotice again={again} />
  ) : (
    <ProblemNotice error={error} />
  );
}
