/** Builds CIBs that are large, or that become large when they are expanded. */

export const times = (count: number, make: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => make(at)).join('');

export const cibWith = (resources: string, constraints = '', sections = ''): string =>
  `<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>${resources}</resources><constraints>${constraints}</constraints>${sections}</configuration><status/></cib>`;

export const primitive = (id: string, content = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${content}</primitive>`;
export const primitives = (count: number, prefix = 'r'): string => times(count, (at) => primitive(`${prefix}${at}`));

export const pair = (name: string, value: string | number): string =>
  `<nvpair id="p-${name}" name="${name}" value="${value}"/>`;
export const longPairs = (count: number, length: number, prefix = 'note'): string =>
  times(count, (at) => pair(`${prefix}${at}`, 'x'.repeat(length)));
export const meta = (content: string, id = 'meta'): string =>
  `<meta_attributes id="${id}">${content}</meta_attributes>`;

export const members = (element: string, count: number, prefix = 'r'): string =>
  times(count, (at) => `<${element} id="${prefix}${at}"/>`);
export const tagOf = (count: number): string => `<tags><tag id="all">${members('obj_ref', count)}</tag></tags>`;

/** Returns locations whose rules each refer several times to the rule before. */
export const doublingRules = (count: number, resource = 'r0', references = 2): string =>
  times(count, (at) => {
    const first = '<expression id="named" attribute="#uname" operation="defined"/>';
    const content = at === 0 ? first : `<rule id-ref="rule${at - 1}"/>`.repeat(references);
    return `<rsc_location id="l${at}" rsc="${resource}"><rule id="rule${at}" score="1">${content}</rule></rsc_location>`;
  });
