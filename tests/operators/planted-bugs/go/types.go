package controller

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/scheme"
	"slices"
)

var SchemeBuilder = (&scheme.Builder{GroupVersion: schema.GroupVersion{Group: "cache.example.com", Version: "v1"}}).Register(&CacheCluster{}, &CacheClusterList{})

type Spec struct {
	Replicas int32 `json:"replicas"`
	Warmup   bool  `json:"warmup,omitempty"`
}
type Status struct {
	Phase      string             `json:"phase,omitempty"`
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}
type CacheCluster struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              Spec   `json:"spec"`
	Status            Status `json:"status,omitempty"`
}
type CacheClusterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []CacheCluster `json:"items"`
}

func (c *CacheCluster) DeepCopyObject() runtime.Object {
	o := *c
	c.ObjectMeta.DeepCopyInto(&o.ObjectMeta)
	o.Status.Conditions = slices.Clone(c.Status.Conditions)
	return &o
}
func (l *CacheClusterList) DeepCopyObject() runtime.Object {
	o := *l
	o.Items = nil
	for i := range l.Items {
		o.Items = append(o.Items, *l.Items[i].DeepCopyObject().(*CacheCluster))
	}
	return &o
}
