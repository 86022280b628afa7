/** Finds out whether SELinux keeps the kernel from running the fence handler of a volume, which no process can try. */

export const selinuxObstacle: string =
  'the enforced policy keeps DRBD from running its fence handler, so no write would succeed after the loss of a host';

/** Only the policy of Enterprise Linux 9 is known to permit it, and only without LINBIT's module, which forbids Node.js. */
export function forbidsFenceHandler(textAt: (path: string) => string): boolean {
  if (textAt('/sys/fs/selinux/enforce').trim() !== '1') return false;
  const hasOwnModule = [200, 400].some((priority) =>
    textAt(`/var/lib/selinux/targeted/active/modules/${priority}/drbd/lang_ext`),
  );
  return hasOwnModule || !textAt('/etc/os-release').includes('platform:el9');
}
