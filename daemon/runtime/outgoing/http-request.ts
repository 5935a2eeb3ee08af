// Node's `request`, for the modules that every command loads. An import of node:http evaluates all its exports,
// and one of them loads a second HTTP client, which takes 40 ms.
export const { request } = process.getBuiltinModule("node:http");
