package controller

import (
	"context"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"os"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"time"
)

const finalizer = "cache.example.com/cleanup"

var bug = os.Getenv("BUG")

type Reconciler struct {
	client.Client
	Live     client.Reader
	Recorder record.EventRecorder
}

func child(c *CacheCluster, suffix string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Name: c.Name + suffix, Namespace: c.Namespace, Labels: map[string]string{"app.kubernetes.io/instance": c.Name}}
}
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (res ctrl.Result, err error) {
	c := &CacheCluster{}
	if err = r.Get(ctx, req.NamespacedName, c); err != nil {
		return res, client.IgnoreNotFound(err)
	}
	if !c.DeletionTimestamp.IsZero() {
		return res, r.finalize(ctx, c)
	}
	if controllerutil.AddFinalizer(c, finalizer) {
		if err = r.Update(ctx, c); err != nil {
			return
		}
	}
	if c.Status.Phase == "" {
		if err = r.phase(ctx, c, "Provisioning"); err != nil {
			return
		}
	}
	labels := child(c, "").Labels
	secret := &corev1.Secret{ObjectMeta: child(c, "-auth"), Data: map[string][]byte{"password": []byte("PLUMWALRUS-" + c.Name)}}
	cm := &corev1.ConfigMap{ObjectMeta: child(c, "-config"), Data: map[string]string{"valkey.conf": "maxmemory 64mb"}}
	svc := &corev1.Service{ObjectMeta: child(c, ""), Spec: corev1.ServiceSpec{ClusterIP: "None", Selector: labels, Ports: []corev1.ServicePort{{Port: 6379}}}}
	sts := &appsv1.StatefulSet{ObjectMeta: child(c, ""), Spec: appsv1.StatefulSetSpec{Replicas: &c.Spec.Replicas, ServiceName: svc.Name, Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: corev1.PodSpec{
			Containers: []corev1.Container{{Name: "valkey", Image: "valkey:8", VolumeMounts: []corev1.VolumeMount{{Name: "auth", MountPath: "/auth"}, {Name: "config", MountPath: "/config"}}}},
			Volumes: []corev1.Volume{{Name: "auth", VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: secret.Name}}},
				{Name: "config", VolumeSource: corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: cm.Name}}}}}}}}}
	children := []client.Object{secret, cm, svc, sts}
	if bug == "secret-late" {
		children = []client.Object{cm, svc, sts, secret}
	}
	for _, o := range children {
		if err = r.Get(ctx, client.ObjectKeyFromObject(o), o); apierrors.IsNotFound(err) {
			err = r.create(ctx, c, o)
		}
		if err != nil {
			return
		}
	}
	if sts.Status.ReadyReplicas < c.Spec.Replicas {
		return ctrl.Result{RequeueAfter: 5 * time.Second}, nil
	}
	if bug == "ready-early" {
		if err = r.phase(ctx, c, "Ready"); err != nil {
			return
		}
	}
	if c.Spec.Warmup {
		var jobs batchv1.JobList
		if err = r.Live.List(ctx, &jobs, client.InNamespace(c.Namespace), client.MatchingLabels(labels)); err != nil {
			return
		}
		if len(jobs.Items) == 0 {
			job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{GenerateName: c.Name + "-warmup-", Namespace: c.Namespace, Labels: labels}}
			job.Spec.Template.Spec = corev1.PodSpec{RestartPolicy: "Never", Containers: []corev1.Container{{Name: "warmup", Image: "valkey:8"}}}
			if err = r.create(ctx, c, job); err != nil {
				return
			}
		}
	}
	return res, r.phase(ctx, c, "Ready")
}
func (r *Reconciler) create(ctx context.Context, c *CacheCluster, o client.Object) error {
	if err := ctrl.SetControllerReference(c, o, r.Scheme()); err != nil {
		return err
	}
	return r.Create(ctx, o)
}
func (r *Reconciler) phase(ctx context.Context, c *CacheCluster, p string) error {
	if c.Status.Phase == p {
		return nil
	}
	c.Status.Phase = p
	s := metav1.ConditionFalse
	if p == "Ready" {
		s = metav1.ConditionTrue
	}
	meta.SetStatusCondition(&c.Status.Conditions, metav1.Condition{Type: "Ready", Status: s, Reason: p})
	if err := r.Status().Update(ctx, c); err != nil {
		return err
	}
	r.Recorder.Event(c, "Normal", p, "Cluster is "+p)
	return nil
}
func (r *Reconciler) finalize(ctx context.Context, c *CacheCluster) error {
	if !controllerutil.ContainsFinalizer(c, finalizer) {
		return nil
	}
	if err := r.phase(ctx, c, "Terminating"); err != nil {
		return err
	}
	if bug == "finalizer-early" {
		controllerutil.RemoveFinalizer(c, finalizer)
		if err := r.Update(ctx, c); err != nil {
			return err
		}
	}
	for _, o := range []client.Object{&corev1.Service{ObjectMeta: child(c, "")}, &appsv1.StatefulSet{ObjectMeta: child(c, "")}} {
		if err := client.IgnoreNotFound(r.Delete(ctx, o)); err != nil {
			return err
		}
	}
	if controllerutil.RemoveFinalizer(c, finalizer) {
		return r.Update(ctx, c)
	}
	return nil
}
func (r *Reconciler) SetupWithManager(m ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(m).For(&CacheCluster{}).Owns(&corev1.Secret{}).Owns(&corev1.ConfigMap{}).Owns(&corev1.Service{}).Owns(&appsv1.StatefulSet{}).Owns(&batchv1.Job{}).WithOptions(controller.Options{MaxConcurrentReconciles: 3}).Complete(r)
}
