export { hasSecret, MASK, maskKeepingLength, maskOutput, maskText } from './mask-text.ts';
export { maskData } from './mask-data.ts';
export { isSecretName } from './patterns.ts';
export { setCustomSecrets, type CustomSecrets } from './custom.ts';
