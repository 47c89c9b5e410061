export { runProgram } from './program.ts';
export { type ControlPlane, type Io } from './io.ts';
