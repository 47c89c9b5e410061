export { hasSecret, MASK, maskKeepingLength, maskOutput, maskText, replaceSecrets } from './mask-text.ts';
export { maskData, maskSource, type Disclosure } from './mask-data.ts';
export { isHashed, isSecretName, looksGenerated } from './patterns.ts';
export { isCustomSecretName, setCustomSecrets } from './custom.ts';
export { hideFields, hideFieldsKeepingLength, replaceLineSecrets } from './line-fields.ts';
export { ShownFields, type UsedNames } from './shown-fields.ts';
export { Placeholders } from './placeholders.ts';
