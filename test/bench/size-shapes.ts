/** Configurations of several shapes, as statements of `crm configure`, for `bench:size` and the tests of growth. */

const times = <Item>(count: number, make: (at: number) => Item | Item[]): Item[] =>
  Array.from({ length: Math.floor(count) }, (_, at) => make(at)).flat() as Item[];

export const resourceNames = (count: number, from = 0): string[] => times(count, (at) => `r${from + at}`);

const primitives = (count: number, more = ''): string[] =>
  resourceNames(count).map(
    (id) => `primitive ${id} ocf:pairbeat:Dummy params state=/run/${id}${more} op monitor interval=60s timeout=60s`,
  );

const words = (count: number, from = 0): string => resourceNames(count, from).join(' ');

/** Each shape has `count` primitives. */
export const shapes = {
  bare: (count) => primitives(count),
  groups: (count) => [
    ...primitives(count),
    ...times(count / 3, (at) => [`group g${at} ${words(3, 3 * at)}`, `location l${at} g${at} 50: node1`]),
  ],
  'long-group': (count) => [...primitives(count), `group all ${words(count)}`],
  constraints: (count) => [
    ...primitives(count),
    ...times(count, (at) => `location l${at} r${at} rule 50: #uname eq node${1 + (at % 2)}`),
    ...times(count / 2, (at) => `colocation c${at} 100: r${2 * at + 1} r${2 * at}`),
  ],
  chain: (count) => [
    ...primitives(count),
    ...times(count - 1, (at) => [
      `colocation c${at} inf: r${at + 1} r${at}`,
      `order o${at} Mandatory: r${at} r${at + 1}`,
    ]),
  ],
  star: (count) => [
    ...primitives(count),
    ...times(count - 1, (at) => [`colocation c${at} inf: r${at + 1} r0`, `order o${at} Mandatory: r0 r${at + 1}`]),
  ],
  sets: (count) => [
    ...primitives(count),
    `order in-pairs Mandatory: ${times(count / 2, (at) => `( ${words(2, 2 * at)} )`).join(' ')}`,
    `colocation together inf: ${words(count)}`,
  ],
  clones: (count) => [...primitives(count), ...times(count, (at) => `clone cl${at} r${at}`)],
  tags: (count) => [
    ...primitives(count),
    `tag all ${words(count)}`,
    'location everything all 10: node2',
    ...times(count / 3, (at) => [`tag t${at} ${words(3, 3 * at)}`, `location l${at} t${at} 50: node1`]),
  ],
} as const satisfies Record<string, (count: number) => string[]>;

export type Shape = keyof typeof shapes;

/** A pair without resources. Both nodes are online, so that the scheduler has to place whatever is added. */
export const emptyPair = `<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
`;

/** The statements for the rest of `emptyPair`, which `load replace` would otherwise remove. */
export const pairStatements = ['node 1: node1', 'node 2: node2', 'property stonith-enabled=false'];
