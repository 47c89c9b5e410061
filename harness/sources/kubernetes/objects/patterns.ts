/** Recognizes the kinds of event in the text of an `Exchange`. */

export const WRITE = /^\w+>apiserver (POST|PUT|PATCH|DELETE) /;
export const DELETION = /^(?!kubelet>)\w+>apiserver DELETE /;
export const POD_CREATION = / POST \S+\/pods /;
export const START = / (StartContainer|docker run) /;
export const CRASH = /^\w+>kubelet (ContainerDied|FoundExited)/;

/** A user's request, or the adoption or release of a pod, which moves it to another family. */
export const isFromOutside = (text: string): boolean =>
  WRITE.test(text) && /^user>|^replicasetcontroller>\w+ PATCH \S+\/pods\//.test(text);
