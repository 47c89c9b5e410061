export { checkProject, checkProjectStream, checkTogether } from './check-project.ts';
export { judge, judgeDiagram, runOf, type JudgedRun, type JudgedSpec, type Judgement, type Project } from './judge.ts';
export { judgeSearch } from './searches.ts';
