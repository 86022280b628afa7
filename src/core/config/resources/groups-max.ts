/** A node lists all its groups in every keepalive, and its peer reads no more. In crm mode each resource is a group. */
export const groupsMax = 512;
