/** The host sees the processes of a sandbox. This part of their cgroup's path tells them from real services. */
export const sandboxScope: string = '/pairbeat-sandbox-';
