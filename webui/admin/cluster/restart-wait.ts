// Waits for a restarting box. If the box comes back with another role in a cluster, everyone must sign in
// again and the page reloads.
import { useQuery } from "@tanstack/react-query";
import { callApi, Problem } from "../../shared/api.ts";
import { derivedKey } from "../../shared/queries.ts";

const pollMs = 500;

/**
 * Progress of a restart: "coming" is not back yet, "back" is running again, and "another" is running in
 * another role, with all sessions ended.
 */
export type RestartProgress = "coming" | "back" | "another";

/** Polls the box until its start time differs from `since`. Returns undefined when no restart is awaited. */
export function useRestartProgress(since: number | undefined): RestartProgress | undefined {
  const { data = "coming" } = useQuery({
    queryKey: derivedKey("GET /api/v1/status", since),
    queryFn: async (): Promise<RestartProgress> => {
      try {
        return (await callApi("GET /api/v1/status")).startedAt === since ? "coming" : "back";
      } catch (error) {
        if (error instanceof Problem && error.status === 401) return "another";
        throw error;
      }
    },
    refetchInterval: ({ state }) => (state.data === "back" || state.data === "another" ? false : pollMs),
    enabled: since !== undefined,
    staleTime: 0,
  });
  return since === undefined ? undefined : data;
}
