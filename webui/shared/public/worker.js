// Keeps the pages themselves, so that an installed Quoin opens without the box and says so; what the box says is never kept.
const shelf = "quoin-pages";
/** The pages in one language have some 130; those of older builds go first. */
const maxKept = 160;
const faces = ["/", "/admin", "/kiosk", "/my/window"];

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));

/** A message of the box while no page is open. */
self.addEventListener("push", (event) => {
  const { title, text, page, tag } = event.data.json();
  event.waitUntil(
    self.registration.showNotification(title, { body: text, icon: "/pages/icon-192.png", data: page, tag }),
  );
});
self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data ?? "/"));
});

/** The small window, if it is open, answers for the list of documents. */
async function openPage(page) {
  const open = page === "/" ? await self.clients.matchAll({ type: "window" }) : [];
  const small = open.find(({ url }) => new URL(url).pathname === "/my/window");
  return small ? small.focus() : self.clients.openWindow(page);
}

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { pathname, origin } = new URL(request.url);
  if (request.method !== "GET" || origin !== self.location.origin) return;
  if (pathname.startsWith("/pages/assets/")) event.respondWith(keptOrAsked(request));
  else if (request.mode === "navigate" && !/^\/(api|help|panel|sign-in)(\/|$)/.test(pathname))
    event.respondWith(askedOrKept(request, faceOf(pathname)));
});

/** Every address of a face is the same page. */
function faceOf(pathname) {
  return faces.find((face) => face !== "/" && (pathname === face || pathname.startsWith(`${face}/`))) ?? "/";
}

/** The name of an asset holds a hash of it: what is kept is never old. */
async function keptOrAsked(request) {
  const pages = await caches.open(shelf);
  const known = await pages.match(request);
  if (known) return known;
  const answer = await fetch(request);
  if (answer.ok) await pages.put(request, answer.clone());
  const kept = await pages.keys();
  for (const old of kept.slice(0, Math.max(0, kept.length - maxKept))) await pages.delete(old);
  return answer;
}

async function askedOrKept(request, face) {
  const pages = await caches.open(shelf);
  try {
    const answer = await fetch(request);
    // A link can also lead to a download, such as a script with a personal address.
    if (answer.ok && answer.headers.get("content-type")?.startsWith("text/html"))
      await pages.put(face, answer.clone());
    return answer;
  } catch (error) {
    const kept = await pages.match(face);
    if (kept) return kept;
    throw error;
  }
}
