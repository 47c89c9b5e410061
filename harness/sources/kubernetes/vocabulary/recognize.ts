import type { Diagram } from '../../../core/diagram/index.ts';
import { drawingOf } from '../../../core/contract/arrows/drawing.ts';
import { foldName } from '../../../core/contract/patterns/names.ts';
import { findRequest } from '../../../core/contract/patterns/request-line.ts';
import { usualNameOf, wordsOf } from './names.ts';

const KUBERNETES_WORD = /\b(kube\w*|k8s|etcd|pods?|replicasets?|deployments?)\b/;
const TRACED_LABEL =
  /^$|^(Failed|Found|Sync|Connection|List|Container)[A-Z]\w+$|\b(PullImage|[A-Z][a-z]+Container|ContainerDied)\b|^watch [A-Z]+ \S+\//;

/** Each arrow is compared with all others. A longer diagram was generated, and its binding can still name the vocabulary. */
const ARROWS_MAX = 500;

/** Whether the diagram describes Kubernetes in its own words. One that has the trace's names and labels is matched as drawn. */
export function isInKubernetesWords(diagram: Diagram): boolean {
  if (diagram.messages.length > ARROWS_MAX) return false;
  const { lifelines, arrows } = drawingOf(diagram);
  const texts = [...lifelines.map(({ label }) => label), ...arrows.map(({ text }) => text)];
  if (!texts.some((text) => KUBERNETES_WORD.test(wordsOf(text)))) return false;
  const known = lifelines.filter((one) => usualNameOf(one) !== '');
  const hasTracedNames = known.every((one) => one.traced.some(({ name }) => foldName(name) === usualNameOf(one)));
  const hasTracedLabels = arrows.every(({ line, text }) => line === 'dashed' || isTraced(text));
  return known.length > 1 && !(hasTracedNames && hasTracedLabels);
}

const isTraced = (text: string): boolean => TRACED_LABEL.test(text) || findRequest(text) !== null;
