export { checkConnection, parseServerUrl } from './connection.ts';
export { readKubeconfig } from './kubeconfig.ts';
export { createTargetSystem } from './system.ts';
