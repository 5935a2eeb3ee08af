// Reloads the page when one of its lazily loaded files is missing.
/**
 * A missing file probably means that the box was updated, so reload the page, unless the box is unreachable.
 */
export async function reloadIfReachable(): Promise<void> {
  const isReachable = await fetch("/healthz").then(
    ({ ok }) => ok,
    () => false,
  );
  if (isReachable) location.reload();
}
