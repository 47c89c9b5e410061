export { vocabularyOfLog } from './read.ts';
export { savedInventoryOf, type SavedInventory } from './saved-inventory.ts';
