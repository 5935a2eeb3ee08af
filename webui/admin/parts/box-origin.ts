// The box's address for what the console hands to other machines and people: slips, commands and scripts.
import { useQuery } from "@tanstack/react-query";
import { isExternalHost } from "#words/index.ts";
import { statusQuery } from "./queries.ts";

/**
 * Returns the origin at which this browser reaches the box, which is known to work. A loopback address works for
 * nobody else, so it gives way to the box's own.
 */
export function useBoxOrigin(): string {
  const isExternal = isExternalHost(location.hostname);
  const { data: status } = useQuery({ ...statusQuery, enabled: !isExternal });
  const own = status?.https ?? status?.http;
  return own && !isExternal ? new URL(own).origin : location.origin;
}
