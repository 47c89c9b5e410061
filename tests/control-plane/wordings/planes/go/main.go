// Command miniplane is a toy control plane. GET /journal dumps its RPC journal.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"net/http"
	"os"
	"sort"
	"strings"
	"sync"
	"time"
)

const (
	cli   = "kubectl"
	api   = "kube-apiserver"
	db    = "etcd"
	kcm   = "kube-controller-manager"
	rsc   = "rs-controller"
	sched = "kube-scheduler"
	node  = "kubelet/worker-0"
	rt    = "dockerd"
)

type owner struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
}

type meta struct {
	Name   string            `json:"name,omitempty"`
	Labels map[string]string `json:"labels,omitempty"`
	Owners []owner           `json:"ownerReferences,omitempty"`
}

type object struct {
	Kind string `json:"kind,omitempty"`
	Meta meta   `json:"metadata"`
	Spec struct {
		Replicas   int             `json:"replicas,omitempty"`
		Node       string          `json:"nodeName,omitempty"`
		Template   *object         `json:"template,omitempty"`
		Containers json.RawMessage `json:"containers,omitempty"`
	} `json:"spec"`
	Status struct {
		Phase string `json:"phase,omitempty"`
	} `json:"status"`
}

func (o object) key() string {
	return "/registry/" + strings.ToLower(o.Kind) + "s/default/" + o.Meta.Name
}
func (o object) replica() bool {
	return len(o.Meta.Owners) > 0 && o.Meta.Owners[0].Kind == "ReplicaSet"
}

type record struct {
	Seq  int       `json:"seq"`
	At   time.Time `json:"at"`
	Src  string    `json:"src"`
	Dst  string    `json:"dst"`
	Type string    `json:"type"` // req, resp or event
	Op   string    `json:"op"`
	Key  string    `json:"key"`
}

var (
	bug     = os.Getenv("BUG")
	mu      sync.Mutex
	journal = []record{}
	kv      sync.Map
	queues  = map[string]chan object{}
)

func emit(src, dst, typ, op string, o object) {
	mu.Lock()
	journal = append(journal, record{len(journal) + 1, time.Now(), src, dst, typ, op, o.key()})
	mu.Unlock()
	time.Sleep(time.Duration(1+rand.Intn(4)) * time.Millisecond)
}

// rpc journals a request and its response, both under the method's name.
func rpc(src, dst, op string, o object, fn func()) {
	emit(src, dst, "req", op, o)
	fn()
	emit(dst, src, "resp", op, o)
}

func send(src, dst, op string, o object) {
	emit(src, dst, "event", op, o)
	queues[dst] <- o
}

func put(txn ...object) {
	rpc(api, db, "Put", txn[0], func() {
		for _, o := range txn {
			kv.Store(o.key(), o)
		}
	})
}

func list(keep func(object) bool) []object {
	out := []object{}
	kv.Range(func(_, v any) bool {
		if o := v.(object); keep(o) {
			out = append(out, o)
		}
		return true
	})
	sort.Slice(out, func(i, j int) bool { return out[i].key() < out[j].key() })
	return out
}

func notify(o object) {
	src := api
	if o.replica() {
		src = db
	}
	switch {
	case o.Kind == "ReplicaSet":
		send(db, kcm, "ReplicaSetChanged", o)
	case o.Kind == "Pod" && o.Spec.Node == "":
		send(src, sched, "PodAdded", o)
	case o.Kind == "Pod":
		send(src, node, "PodBound", o)
	}
}

func stamp(parent object) (p object) {
	if parent.Spec.Template != nil {
		p = *parent.Spec.Template
	}
	p.Kind, p.Status.Phase = "Pod", "Pending"
	p.Meta.Name = fmt.Sprintf("%s-%05x", parent.Meta.Name, rand.Intn(1<<20))
	p.Meta.Owners = []owner{{parent.Kind, parent.Meta.Name}}
	return p
}

func create(who string, o object) {
	txn := []object{o}
	for i := 0; o.Kind == "Deployment" && i < o.Spec.Replicas; i++ {
		txn = append(txn, stamp(o))
	}
	rpc(who, api, "Create"+o.Kind, o, func() { put(txn...) })
	for _, x := range txn {
		notify(x)
	}
}

func remove(who string, o object) {
	rpc(who, api, "Delete"+o.Kind, o, func() {
		rpc(api, db, "Delete", o, func() { kv.Delete(o.key()) })
	})
}

func syncReplicaSet(rs object) {
	var have []object
	rpc(rsc, api, "ListPods", rs, func() {
		have = list(func(p object) bool { return p.replica() && p.Meta.Owners[0].Name == rs.Meta.Name })
	})
	want := rs.Spec.Replicas
	if bug == "off-by-one" {
		want++
	}
	for i := len(have); i < want; i++ {
		create(rsc, stamp(rs))
	}
	for i := want; i < len(have); i++ {
		remove(rsc, have[i])
	}
}

func schedule(p object) {
	if p.replica() {
		rpc(sched, api, "GetPod", p, func() {})
	}
	p.Spec.Node = "worker-0"
	rpc(sched, api, "BindPod", p, func() {
		if bug == "notify-before-commit" {
			notify(p)
		}
		put(p)
	})
	if bug != "notify-before-commit" {
		notify(p)
	}
}

func syncPod(p object) {
	busy := func() { time.Sleep(15 * time.Millisecond) }
	if p.replica() {
		rpc(node, api, "GetPod", p, func() {})
		rpc(node, rt, "ContainerCreate", p, busy)
		if bug != "never-started" {
			rpc(node, rt, "ContainerStart", p, busy)
		}
	} else {
		rpc(node, rt, "ContainerRun", p, busy)
	}
	p.Status.Phase = "Running"
	rpc(node, api, "UpdatePodStatus", p, func() {
		if bug == "status-cached" {
			kv.Store(p.key(), p)
			return
		}
		put(p)
	})
}

func reply(w http.ResponseWriter, code int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	if err := json.NewEncoder(w).Encode(v); err != nil {
		log.Print(err)
	}
}

func mount(prefix, kind string) {
	base := prefix + "/namespaces/default/" + strings.ToLower(kind) + "s"
	http.HandleFunc("GET "+base, func(w http.ResponseWriter, _ *http.Request) {
		reply(w, 200, map[string]any{"items": list(func(o object) bool { return o.Kind == kind })})
	})
	http.HandleFunc("POST "+base, func(w http.ResponseWriter, r *http.Request) {
		o := object{Kind: kind}
		if json.NewDecoder(r.Body).Decode(&o) != nil || o.Meta.Name == "" || o.Spec.Replicas < 0 {
			http.Error(w, "bad object", 400)
			return
		}
		if _, dup := kv.Load(o.key()); dup {
			http.Error(w, "already exists", 409)
			return
		}
		create(cli, o)
		reply(w, 201, o)
	})
	http.HandleFunc(base+"/{name}", func(w http.ResponseWriter, r *http.Request) {
		v, ok := kv.Load(object{Kind: kind, Meta: meta{Name: r.PathValue("name")}}.key())
		if !ok {
			http.NotFound(w, r)
			return
		}
		o := v.(object)
		switch r.Method {
		case "DELETE":
			remove(cli, o)
		case "PUT", "PATCH":
			var in object
			if json.NewDecoder(r.Body).Decode(&in) != nil || in.Spec.Replicas < 0 {
				http.Error(w, "bad patch", 400)
				return
			}
			o.Spec.Replicas = in.Spec.Replicas
			rpc(cli, api, "Update"+kind, o, func() { put(o) })
			notify(o)
		}
		reply(w, 200, o)
	})
}

func main() {
	for name, fn := range map[string]func(object){
		kcm:   func(o object) { send(kcm, rsc, "SyncReplicaSet", o) },
		rsc:   syncReplicaSet,
		sched: schedule,
		node:  func(o object) { go syncPod(o) },
	} {
		q := make(chan object, 256)
		queues[name] = q
		go func() {
			for o := range q {
				fn(o)
			}
		}()
	}
	mount("/api/v1", "Pod")
	mount("/apis/apps/v1", "ReplicaSet")
	mount("/apis/apps/v1", "Deployment")
	http.HandleFunc("GET /journal", func(w http.ResponseWriter, _ *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		reply(w, 200, journal)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
