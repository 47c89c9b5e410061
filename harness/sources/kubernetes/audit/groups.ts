/** A kind is its API group and its name: Knative's Service is not that of Kubernetes. */

/** The attribute with the API group of a custom kind. */
export const GROUP = 'k8s.custom.group';

/** The groups of Kubernetes itself have no domain, or one that ends in `k8s.io`. */
const CUSTOM_GROUP = /^(?:\/apis\/)?([^/]+\.[^/]+)(?<!\.k8s\.io)\//;

/** The group in a path or an `apiVersion`, unless it is one of Kubernetes itself. */
export const customGroupIn = (text = ''): string | undefined => CUSTOM_GROUP.exec(text)?.[1];
