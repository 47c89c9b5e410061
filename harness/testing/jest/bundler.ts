// esbuild starts its service in the folder in which it was loaded (jest.config.ts). That of a test may be gone by then.
import 'esbuild';
