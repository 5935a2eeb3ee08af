// Waits for a restarting box. If it returns with another role, every user has to sign in again, and the page begins anew.
import { useQuery } from "@tanstack/react-query";
import { ask, Problem } from "../../shared/api.ts";

const lookMs = 500;

/** State of a box that had started at `since`: not back yet, back, or back in another role, without its former sessions. */
export type RestartProgress = "coming" | "back" | "another";

/** Follows the restart of a box. undefined: nothing is waited for. */
export function useBackAgain(since: number | undefined): RestartProgress | undefined {
  const { data = "coming" } = useQuery({
    queryKey: ["boxes", "back", since],
    queryFn: async (): Promise<RestartProgress> => {
      try {
        return (await ask("GET /api/v1/status")).startedAt === since ? "coming" : "back";
      } catch (error) {
        if (error instanceof Problem && error.status === 401) return "another";
        throw error;
      }
    },
    refetchInterval: ({ state }) => (state.data === "back" || state.data === "another" ? false : lookMs),
    enabled: since !== undefined,
    staleTime: 0,
  });
  return since === undefined ? undefined : data;
}
