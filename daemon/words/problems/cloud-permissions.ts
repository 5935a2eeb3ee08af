// The permissions with which a box reads a cloud's directory. The console shows them for an administrator to copy.

export const googleDirectoryScopes = {
  users: "https://www.googleapis.com/auth/admin.directory.user.readonly",
  groups: "https://www.googleapis.com/auth/admin.directory.group.readonly",
} as const;
