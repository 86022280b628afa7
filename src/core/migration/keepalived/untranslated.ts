/**
 * Reports the statements of a keepalived.conf that the import does not translate, so that none is dropped silently. It
 * prints keywords only, because a value may be a secret.
 */
import type { Report } from './report.ts';
import type { Statement } from './statements.ts';

/** Settings of the VRRP protocol and of keepalived's own processes. They mean nothing once keepalived is gone. */
const needless = new RegExp(
  `^(${[
    'authentication|virtual_router_id|router_id|lvs_id|version|native_ipv6|debug|instance|use_pid_dir',
    'mcast_src_ip|vrrp_version|vrrp_mcast_group[46]|vrrp_check_unicast_src|check_unicast_src|unicast_ttl',
    '(vrrp_)?skip_check_adv_addr|(vrrp_)?(lower|higher)_prio_\\w+|(vrrp_)?(garp|gna)_\\w+|old_unicast_checksum',
    'script_security|max_auto_priority|min_auto_priority_delay|(vrrp|checker|bfd)_(priority|no_swap|rt_\\w+)',
    '\\w*process_names?|dynamic_interfaces|linkbeat_\\w+|vmac_\\w+|accept|smtp_helo_name|vrrp_(iptables|ipsets)|nftables\\w*',
  ].join('|')})$`,
);

const codes: readonly (readonly [keyword: RegExp, code: string])[] = [
  [/^virtual_server(_group)?$/, 'keepalived-virtual-server'],
  [/^use_(vmac|ipvlan)\w*$/, 'keepalived-vmac'],
  [/^(vrrp_strict|strict_mode|no_accept)$/, 'keepalived-firewall'],
  [/^static_(ipaddress|routes|rules)$/, 'keepalived-static'],
  [/^(vrrp_)?track_file$/, 'keepalived-track-file'],
  [/^enable_script_security$/, 'keepalived-script-security'],
  [/^dont_track_primary$/, 'keepalived-carrier'],
];

/** Keywords that belong at the top of the file. Inside a block, they show that its closing brace is missing. */
const topLevel = /^(vrrp_(instance|script|sync_group|track_process)|global_defs)$/;

export function reportUntranslated(statements: readonly Statement[], report: Report): void {
  const needlessByFile = new Map<string, string[]>();
  // A misplaced brace can put a setting into `authentication`. Other words there may be parts of the password.
  const misplaced = statements
    .flatMap(({ keyword, block = [] }) => (keyword === 'authentication' ? block : []))
    .filter(({ keyword }) => /^((virtual|track|unicast|notify)_[a-z_]+|notify|priority|nopreempt)$/.test(keyword));
  for (const statement of [...statements, ...misplaced].toSorted((left, right) => left.line - right.line)) {
    const { keyword, file, line } = statement;
    if (keyword === 'virtual_server') reportBalancerScripts(statement, report);
    if (topLevel.test(keyword)) report.refuse('keepalived-syntax', statement, { reason: 'nested' });
    else if (keyword === 'net_namespace') report.refuse('keepalived-namespace', statement);
    else if (/^(vrrp_)?garp_master_refresh$/.test(keyword))
      report.remark('keepalived-announce', statement, { keyword });
    else if (needless.test(keyword)) {
      if (!needlessByFile.has(file)) needlessByFile.set(file, []);
      needlessByFile.get(file)!.push(`${keyword} (line ${line})`);
    } else {
      const code = codes.find(([pattern]) => pattern.test(keyword))?.[1] ?? 'keepalived-no-equivalent';
      report.remark(code, statement, { keyword: /^[A-Za-z][\w-]{0,39}$/.test(keyword) ? keyword : 'This line' });
    }
  }
  // A field of a message is cut at 400 characters.
  const perRemark = 8;
  for (const [file, items] of needlessByFile) {
    for (let at = 0; at < items.length; at += perRemark)
      report.remark('keepalived-needless', undefined, { file, keywords: items.slice(at, at + perRemark).join(', ') });
  }
}

/** Some pairs fail over only because such a script stops keepalived. */
function reportBalancerScripts({ block = [] }: Statement, report: Report): void {
  for (const statement of block.flatMap((inner) => [inner, ...(inner.block ?? [])])) {
    const { keyword } = statement;
    if (/^(notify|quorum)_(up|down)$/.test(keyword))
      report.remark('keepalived-balancer-script', statement, { keyword });
  }
}
