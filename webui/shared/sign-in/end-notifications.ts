// Keeps a person's messages, which name their documents, from the next person at the device.

/** Closes the notifications on the screen, and ends the push subscription, which the box then forgets. */
export async function endNotifications(): Promise<void> {
  try {
    const worker = await navigator.serviceWorker?.getRegistration();
    await (await worker?.pushManager.getSubscription())?.unsubscribe();
    for (const notification of (await worker?.getNotifications()) ?? []) notification.close();
  } catch {
    // A browser without push, or one that keeps no site data, has nothing to end.
  }
}
