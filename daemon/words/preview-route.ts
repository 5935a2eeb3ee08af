// The name of the route that previews a request, for the box and for its clients.

/**
 * A preview has a path of its own. A box that does not know previews then answers 404, where it would ignore a
 * header and carry out the request.
 */
export const previewRouteOf = (route: string): string => route.replace(" /api/v1/", " /api/v1/previews/");
