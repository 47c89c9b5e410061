// The entry point of the script of a summary page, such as that of the fuzzer.
import { connectCopyButtons } from './copy.ts';
import { restoreTheme } from './theme.ts';

connectCopyButtons();
restoreTheme();
document.documentElement.classList.add('js');
