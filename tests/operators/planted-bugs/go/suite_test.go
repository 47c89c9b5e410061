package controller

import (
	"context"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"testing"
	"time"
)

var testEnv *envtest.Environment
var k8sClient client.Client
var ctx, cancel = context.WithCancel(context.Background())

func TestControllers(t *testing.T) { RegisterFailHandler(Fail); RunSpecs(t, "Controller Suite") }

var _ = BeforeSuite(func() {
	ctrl.SetLogger(zap.New(zap.WriteTo(GinkgoWriter)))
	SetDefaultEventuallyTimeout(30 * time.Second)
	SetDefaultEventuallyPollingInterval(250 * time.Millisecond)
	Expect(SchemeBuilder.AddToScheme(scheme.Scheme)).To(Succeed())
	testEnv = &envtest.Environment{CRDDirectoryPaths: []string{"crd"}, ControlPlaneStartTimeout: 2 * time.Minute, UseExistingCluster: new(bool)}
	testEnv.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	testEnv.ControlPlane.GetAPIServer().Configure().Set("audit-policy-file", "audit-policy.yaml").Set("audit-log-path", "audit.log")
	cfg, err := testEnv.Start()
	Expect(err).NotTo(HaveOccurred())
	k8sClient, err = client.New(cfg, client.Options{})
	Expect(err).NotTo(HaveOccurred())
	managerConfig := rest.CopyConfig(cfg)
	managerConfig.UserAgent = "cache-operator"
	mgr, err := ctrl.NewManager(managerConfig, ctrl.Options{Metrics: metrics.Options{BindAddress: "0"}})
	Expect(err).NotTo(HaveOccurred())
	Expect((&Reconciler{mgr.GetClient(), mgr.GetAPIReader(), mgr.GetEventRecorderFor("cache-operator")}).SetupWithManager(mgr)).To(Succeed())
	go func() { defer GinkgoRecover(); Expect(mgr.Start(ctx)).To(Succeed()) }()
})
var _ = AfterSuite(func() { cancel(); Expect(testEnv.Stop()).To(Succeed()) })
var _ = It("provisions and deletes clusters", func() {
	var all []*CacheCluster
	for i, n := range []string{"sessions", "sessions-eu", "catalog"} {
		c := &CacheCluster{ObjectMeta: metav1.ObjectMeta{Name: n, Namespace: "default"}, Spec: Spec{int32(i + 1), i != 1}}
		Expect(k8sClient.Create(ctx, c)).To(Succeed())
		all = append(all, c)
	}
	key := client.ObjectKeyFromObject
	for _, c := range all { // envtest has no StatefulSet controller
		s := &appsv1.StatefulSet{}
		Eventually(func() error { return k8sClient.Get(ctx, key(c), s) }).Should(Succeed())
		s.Status.Replicas, s.Status.ReadyReplicas = c.Spec.Replicas, c.Spec.Replicas
		Expect(k8sClient.Status().Update(ctx, s)).To(Succeed())
	}
	for _, c := range all {
		Eventually(func() string { _ = k8sClient.Get(ctx, key(c), c); return c.Status.Phase }).Should(Equal("Ready"))
	}
	for _, c := range all {
		Expect(k8sClient.Delete(ctx, c)).To(Succeed())
	}
	for _, c := range all {
		Eventually(func() bool {
			return apierrors.IsNotFound(k8sClient.Get(ctx, key(c), c)) && apierrors.IsNotFound(k8sClient.Get(ctx, key(c), &appsv1.StatefulSet{}))
		}).Should(BeTrue())
	}
})
