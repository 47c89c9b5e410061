export { addWithRepeats } from './add-repeats.ts';
export type { TraceResult } from './replay.ts';
export { Router } from './router.ts';
export { shapeKeysOf, type ShapeKey } from './shape-key.ts';
export { tracesOf, TraceShapes, type ShapedTrace } from './trace-shapes.ts';
