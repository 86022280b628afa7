/**
 * The typed, immutable model of a CIB (Cluster Information Base), the XML document that holds the configuration and
 * status of a cluster in crm mode. It follows Pacemaker's schema, versions 2.1 and 3.0.
 *
 * All code that reads or edits a CIB shares these types; xml.ts converts them from and to XML. Values stay the strings
 * that were written (`"INFINITY"`, `"30s"`, `"yes"`), and values.ts parses them. Anything that the model has no field
 * for is kept in `rest` and written back, so reading and writing a CIB loses nothing.
 *
 * Arrays are in document order, which the scheduler uses to break ties.
 */

/** The XML attributes of one element, as written. */
export type Attributes = Readonly<Record<string, string>>;

/**
 * A plain XML element. The model keeps what it does not interpret (ACLs, alerts, bundles, unknown elements) in this
 * form.
 */
export interface RawElement {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children: readonly RawElement[];
  /** The text of a comment, whose `name` is `#comment`. */
  readonly text?: string;
}

/**
 * The parts of an element that its type has no fields for. They are kept so that the element can be written back
 * unchanged.
 */
export interface Rest {
  readonly attributes?: Attributes;
  /** The unknown children. `index` is a child's position among all children. */
  readonly children?: readonly { readonly index: number; readonly element: RawElement }[];
  /** The names of the known children in document order, if that differs from the default order. */
  readonly order?: readonly string[];
  /**
   * The `Rest` of each wrapper element that has no object of its own in the model, such as `operations`, `lrm` or a
   * section, by element name.
   */
  readonly within?: Readonly<Record<string, Rest>>;
}

interface CommonFields {
  readonly description?: string;
  readonly rest?: Rest;
}

export interface Cib {
  /**
   * The attributes of `<cib>`, such as admin_epoch, epoch, num_updates, validate-with, have-quorum and execution-date.
   */
  readonly attributes: Attributes;
  readonly configuration: Configuration;
  readonly status: Status;
  readonly rest?: Rest;
  /** The comments before `<cib>`. `epilog` has those after it. */
  readonly prolog?: readonly string[];
  readonly epilog?: readonly string[];
}

export interface Configuration {
  /** The cluster properties in `<crm_config>`. Usually there is one set, `cib-bootstrap-options`. */
  readonly properties: readonly NvSet[];
  readonly nodes: readonly NodeDefinition[];
  readonly resources: readonly ResourceDefinition[];
  readonly templates: readonly Template[];
  readonly constraints: readonly Constraint[];
  readonly resourceDefaults: readonly NvSet[];
  readonly operationDefaults: readonly NvSet[];
  readonly fencingTopology: readonly FencingLevel[];
  readonly tags: readonly Tag[];
  readonly acls?: RawElement;
  readonly alerts?: RawElement;
  /** Unknown sections, and in `within` the unknown parts of known sections. */
  readonly rest?: Rest;
}

/** An `<nvpair>`. With `idRef`, it is a reference to the pair with that ID. */
export interface NvPair extends CommonFields {
  readonly id?: string;
  readonly idRef?: string;
  readonly name?: string;
  readonly value?: string;
}

/**
 * A set of name-value pairs: `meta_attributes`, `instance_attributes`, `utilization` or `cluster_property_set`. With a
 * rule, it applies only while the rule is true.
 */
export interface NvSet extends CommonFields {
  readonly id?: string;
  /** Makes this set a reference to the set with that ID, anywhere in the configuration. */
  readonly idRef?: string;
  readonly score?: string;
  readonly rule?: Rule;
  readonly pairs: readonly NvPair[];
}

export interface Rule extends CommonFields {
  readonly kind: 'rule';
  readonly id?: string;
  readonly idRef?: string;
  readonly score?: string;
  readonly scoreAttribute?: string;
  readonly booleanOp?: string;
  readonly role?: string;
  readonly expressions: readonly RuleExpression[];
}

export type RuleExpression = Rule | AttributeExpression | DateExpression | ResourceExpression | OperationExpression;

/** An `<expression>`, which tests a node attribute. */
export interface AttributeExpression extends CommonFields {
  readonly kind: 'attribute';
  readonly id?: string;
  readonly attribute: string;
  readonly operation: string;
  readonly value?: string;
  readonly type?: string;
  readonly valueSource?: string;
}

/** A `<date_expression>`, which tests the current time. */
export interface DateExpression extends CommonFields {
  readonly kind: 'date';
  readonly id?: string;
  readonly operation?: string;
  readonly start?: string;
  readonly end?: string;
  /**
   * The attributes of the `<duration>` child, including its ID. `dateSpec` has those of `<date_spec>`, such as hours
   * and weekdays.
   */
  readonly duration?: Attributes;
  readonly dateSpec?: Attributes;
}

/** An `<rsc_expression>`, which selects resources by agent. It is valid only in defaults. */
export interface ResourceExpression extends CommonFields {
  readonly kind: 'resource';
  readonly id?: string;
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
}

/** An `<op_expression>`, which selects operations. It is valid only in operation defaults. */
export interface OperationExpression extends CommonFields {
  readonly kind: 'operation';
  readonly id?: string;
  readonly name?: string;
  readonly interval?: string;
}

export interface NodeDefinition extends CommonFields {
  readonly id: string;
  readonly uname: string;
  readonly type?: string;
  readonly score?: string;
  /** The permanent node attributes (`instance_attributes`). */
  readonly attributes: readonly NvSet[];
  readonly utilization: readonly NvSet[];
}

export interface Operation extends CommonFields {
  readonly id?: string;
  readonly idRef?: string;
  readonly name: string;
  readonly interval?: string;
  /** All other XML attributes of `<op>`, such as timeout, role, on-fail, start-delay and enabled. */
  readonly attributes: Attributes;
  readonly meta: readonly NvSet[];
  readonly params: readonly NvSet[];
}

interface ResourceParts extends CommonFields {
  readonly id: string;
  readonly meta: readonly NvSet[];
  readonly params: readonly NvSet[];
  readonly utilization: readonly NvSet[];
}

export interface Primitive extends ResourceParts {
  readonly kind: 'primitive';
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
  /** The ID of a template, which then supplies class, provider and type. */
  readonly template?: string;
  readonly operations: readonly Operation[];
  /** The `id-ref` of `<operations>`, which refers to the operations of another resource. */
  readonly operationsIdRef?: string;
  /** The `id` of `<operations>`, by which other resources can refer to it. */
  readonly operationsId?: string;
}

export interface Group extends ResourceParts {
  readonly kind: 'group';
  readonly members: readonly Primitive[];
}

export interface Clone extends ResourceParts {
  readonly kind: 'clone';
  /** Whether the element is `<master>`, the obsolete form of a promotable clone. */
  readonly legacyMaster: boolean;
  readonly child: Primitive | Group;
}

/** A `<bundle>`. Pairbeat keeps it in the configuration and warns about it, but does not run it. */
export interface Bundle {
  readonly kind: 'bundle';
  readonly id: string;
  readonly element: RawElement;
}

export type ResourceDefinition = Primitive | Group | Clone | Bundle;

export interface Template extends ResourceParts {
  readonly kind: 'template';
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
  readonly operations: readonly Operation[];
  readonly operationsIdRef?: string;
  readonly operationsId?: string;
}

export type Constraint = LocationConstraint | ColocationConstraint | OrderConstraint | TicketConstraint;

/** A `<resource_set>` in a constraint. */
export interface ResourceSet extends CommonFields {
  readonly id?: string;
  readonly idRef?: string;
  readonly members: readonly string[];
  readonly sequential?: string;
  readonly requireAll?: string;
  readonly ordering?: string;
  readonly action?: string;
  readonly role?: string;
  readonly score?: string;
  readonly kind?: string;
}

export interface LocationConstraint extends CommonFields {
  readonly kind: 'location';
  readonly id: string;
  readonly resource?: string;
  readonly resourcePattern?: string;
  readonly sets: readonly ResourceSet[];
  readonly role?: string;
  readonly node?: string;
  readonly score?: string;
  readonly rules: readonly Rule[];
  readonly resourceDiscovery?: string;
  /** The rules in `<lifetime>`. The constraint applies only while they are true. */
  readonly lifetime?: readonly Rule[];
}

export interface ColocationConstraint extends CommonFields {
  readonly kind: 'colocation';
  readonly id: string;
  readonly score?: string;
  readonly scoreAttribute?: string;
  /** The attribute `score-attribute-mangle`. It has no effect, and is only written back. */
  readonly scoreAttributeMangle?: string;
  /** The resource that is placed relative to the primary (`rsc`). */
  readonly dependent?: string;
  readonly dependentRole?: string;
  /** `rsc-instance`, the number of one clone instance. The other `...Instance` fields have the same meaning. */
  readonly dependentInstance?: string;
  /** The resource that is placed first (`with-rsc`). */
  readonly primary?: string;
  readonly primaryRole?: string;
  readonly primaryInstance?: string;
  readonly nodeAttribute?: string;
  /** Whether the dependent's own preferences may move a primary that is already running. */
  readonly influence?: string;
  readonly sets: readonly ResourceSet[];
  readonly lifetime?: readonly Rule[];
}

export interface OrderConstraint extends CommonFields {
  readonly kind: 'order';
  readonly id: string;
  /** The XML attribute `kind`: Mandatory, Optional or Serialize. The field `kind` is taken by the constraint's type. */
  readonly orderKind?: string;
  readonly score?: string;
  readonly symmetrical?: string;
  readonly requireAll?: string;
  readonly first?: string;
  readonly firstAction?: string;
  readonly firstInstance?: string;
  readonly then?: string;
  readonly thenAction?: string;
  readonly thenInstance?: string;
  readonly sets: readonly ResourceSet[];
  readonly lifetime?: readonly Rule[];
}

export interface TicketConstraint extends CommonFields {
  readonly kind: 'ticket';
  readonly id: string;
  readonly ticket: string;
  readonly lossPolicy?: string;
  readonly resource?: string;
  readonly role?: string;
  readonly sets: readonly ResourceSet[];
}

export interface FencingLevel extends CommonFields {
  readonly id?: string;
  readonly index: string;
  /** The IDs of the fence devices, separated by commas. */
  readonly devices: string;
  readonly target?: string;
  readonly targetPattern?: string;
  readonly targetAttribute?: string;
  readonly targetValue?: string;
}

export interface Tag extends CommonFields {
  readonly id: string;
  readonly references: readonly string[];
}

export interface Status {
  readonly nodes: readonly NodeState[];
  readonly tickets: readonly TicketState[];
  readonly rest?: Rest;
}

/** A `<node_state>`. Its XML attributes, such as in_ccm, crmd, join and expected, are in `attributes` as written. */
export interface NodeState {
  readonly id: string;
  readonly uname?: string;
  readonly attributes: Attributes;
  /** The transient node attributes, such as fail counts, promotion scores and ping results. */
  readonly transientAttributes: readonly NvSet[];
  /** The transient utilization. Unlike that of the node's definition, it is lost when the node restarts. */
  readonly transientUtilization: readonly NvSet[];
  readonly history: readonly ResourceHistory[];
  readonly rest?: Rest;
}

/** An `<lrm_resource>`: the operation history of one resource on one node. */
export interface ResourceHistory {
  readonly id: string;
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
  /** All XML attributes as written, such as container and shutdown-lock. */
  readonly attributes: Attributes;
  readonly operations: readonly RecordedOperation[];
  readonly rest?: Rest;
}

/**
 * An `<lrm_rsc_op>`: the result of one operation. `attributes` has operation, interval, rc-code, op-status, call-id,
 * op-digest and the others as written.
 */
export interface RecordedOperation {
  readonly id: string;
  readonly attributes: Attributes;
  readonly rest?: Rest;
}

/** A `<ticket_state>`. */
export interface TicketState {
  readonly id: string;
  /** All XML attributes as written, such as granted, standby and last-granted. */
  readonly attributes: Attributes;
  readonly rest?: Rest;
}
