/** Extended attributes in the kernel's formats, so that the tests need neither `setfacl` nor `setcap`. */
import { call } from '../../../../../src/readiness/sandbox/calls.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const bytes = (...parts: string[]): Buffer => Buffer.from(parts.join(''), 'hex');
const [version, owner, nobody, group, mask, others] = [
  '02000000',
  '01000600ffffffff',
  '02000400feff0000',
  '04000400ffffffff',
  '10000400ffffffff',
  '20000400ffffffff',
];

export const plainAcl: Buffer = bytes(version, owner, group, others);
export const namedAcl: Buffer = bytes(version, owner, nobody, group, mask, others);
/** `cap_net_bind_service=ep` */
export const bindCapability: Buffer = bytes('01000002', '00040000', '00'.repeat(12));

export const setAttribute = (path: string, name: string, value: Buffer): void =>
  void call('int setxattr(str, str, void *, size_t, int)', path, name, value, value.length, 0);

export function canSetAttributes(): boolean {
  try {
    setAttribute(temporaryDirectory(), 'system.posix_acl_access', namedAcl);
    setAttribute(temporaryDirectory(), 'security.capability', bindCapability);
    return true;
  } catch {
    return false;
  }
}
